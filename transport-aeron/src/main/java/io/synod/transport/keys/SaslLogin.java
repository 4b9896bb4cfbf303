// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

import io.synod.protocol.ConfigException;

/**
 * A client's credentials as a user name and a password, for protocols that authenticate with SASL. The user name
 * contains the grants, and the password is derived from the client's key. So members store no users, and a login stays
 * valid until the credentials that it came from are revoked or their secret is retired. The password does not reveal
 * the client's key.
 *
 * <pre>
 *   user:     name . base64url( secretId: 4 bytes | the party's text after its name )
 *   password: base64url( HKDF(the party's key, "sasl password") )
 * </pre>
 */
public final class SaslLogin
{
    public static final int MAX_USER_LENGTH = 2 * Party.MAX_LENGTH;

    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private final Party party;
    private final String user;
    private final String password;

    private SaslLogin(final Party party, final int secretId, final byte[] key)
    {
        final byte[] grants = party.toString().substring(party.name().length() + 1).getBytes(StandardCharsets.US_ASCII);
        this.party = party;
        user = party.name() + '.' + BASE64.encodeToString(
            ByteBuffer.allocate(Integer.BYTES + grants.length).putInt(secretId).put(grants).array());
        password = BASE64.encodeToString(Hkdf.derive(key, "sasl password"));
    }

    /**
     * Returns the login of a client, for its newest secret.
     *
     * @throws ConfigException if the keys have no grant for named logs, or if they are the cluster's keys. A login for
     *     those would be impossible to revoke.
     */
    public static SaslLogin of(final Keys client)
    {
        if (client.party().isMember())
        {
            throw new ConfigException("the cluster's key file has no user name and password: create a client's " +
                "credentials with 'synod keys client NAME --grant ...', and use those");
        }
        client.party().requireNamedLogs();
        return new SaslLogin(client.party(), client.secretId(0), client.keyOf(client.secretId(0), client.party()));
    }

    /**
     * Finds the login for an untrusted user name. This does not authenticate anyone: check the password next.
     *
     * @return empty if the name is malformed, its secret is unknown, or its client was withdrawn or restricted.
     */
    public static Optional<SaslLogin> find(final String user, final Keys cluster)
    {
        final int dot = user.lastIndexOf('.');
        final byte[] bytes =
            dot < 1 || user.length() > MAX_USER_LENGTH ? new byte[0] : Keys.decodeBase64(user.substring(dot + 1));
        if (bytes.length <= Integer.BYTES)
        {
            return Optional.empty();
        }
        final int secretId = ByteBuffer.wrap(bytes).getInt();
        final String grants =
            new String(Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length), StandardCharsets.US_ASCII);
        final Party party = Party.decode((user.substring(0, dot) + ' ' + grants).getBytes(StandardCharsets.US_ASCII));
        final byte[] key = party == null ? null : cluster.keyOf(secretId, party);
        return Optional.ofNullable(key).map(found -> new SaslLogin(party, secretId, found))
            .filter(login -> login.user.equals(user));
    }

    public Party party()
    {
        return party;
    }

    /** The user name. It has only ASCII letters, digits and {@code . _ @ -}, so it needs no quotes or escapes. */
    public String user()
    {
        return user;
    }

    public String password()
    {
        return password;
    }

    /** Compares in constant time. */
    public boolean hasPassword(final String given)
    {
        return MessageDigest.isEqual(password.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
    }

    /** Omits the password. */
    @Override
    public String toString()
    {
        return "login of " + party;
    }
}
