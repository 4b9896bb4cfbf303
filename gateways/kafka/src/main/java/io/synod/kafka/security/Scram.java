// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.security;

import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.sasl.SaslException;

import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.apache.kafka.common.security.token.delegation.internals.DelegationTokenCredentialCallback;

import io.synod.transport.keys.SaslLogin;

/** SCRAM (RFC 5802), as Kafka implements it. The password is known from the user name, so nothing is stored. */
final class Scram implements Mechanism
{
    private final ScramMechanism kind;
    private final Function<String, Optional<SaslLogin>> logins;
    private ScramSaslServer server;
    private SaslLogin claimed;

    Scram(final ScramMechanism kind, final Function<String, Optional<SaslLogin>> logins)
    {
        this.kind = kind;
        this.logins = logins;
    }

    @Override
    public byte[] respond(final byte[] token) throws SaslException
    {
        try
        {
            server = server == null ? new ScramSaslServer(kind, Map.of(), this::lookUp) : server;
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new SaslException("this JDK lacks the algorithms of " + kind.mechanismName(), ex);
        }
        return server.evaluateResponse(token);
    }

    private void lookUp(final Callback[] callbacks) throws SaslException, UnsupportedCallbackException
    {
        for (final Callback callback : callbacks)
        {
            if (callback instanceof NameCallback name)
            {
                claimed = logins.apply(name.getDefaultName()).orElseThrow(() -> new SaslException("unknown user"));
            }
            else if (callback instanceof ScramCredentialCallback credential &&
                !(callback instanceof DelegationTokenCredentialCallback))
            {
                credential.scramCredential(saltedPassword());
            }
            else
            {
                throw new UnsupportedCallbackException(callback);
            }
        }
    }

    /** The password has 256 random bits, so more than the fewest iterations that clients accept would add nothing. */
    private ScramCredential saltedPassword() throws SaslException
    {
        try
        {
            return new ScramFormatter(kind).generateCredential(claimed.password(), kind.minIterations());
        }
        catch (final NoSuchAlgorithmException ex)
        {
            throw new SaslException(ex.getMessage(), ex);
        }
    }

    @Override
    public Optional<SaslLogin> authenticated()
    {
        return Optional.ofNullable(claimed).filter(login -> server.isComplete());
    }
}
