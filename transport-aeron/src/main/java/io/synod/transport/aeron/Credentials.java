// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.nio.file.Path;

import io.synod.annotation.Internal;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.SecretText;

/** Reads the credentials that a configuration names: a key file, a secret, or neither. */
@Internal
public final class Credentials
{
    private Credentials()
    {
    }

    /** Returns null if there are none. Throws {@link io.synod.protocol.ConfigException} if they are invalid. */
    public static Keys read(final TransportConfig config)
    {
        if (!config.keys().isEmpty())
        {
            return KeyFile.read(Path.of(config.keys()));
        }
        return config.secret().isEmpty() ? null : SecretText.parse(config.secret());
    }

    /** Returns their identity and rights. Without credentials, a process has all rights. */
    public static Party party(final TransportConfig config)
    {
        return config.hasCredentials() ? read(config).party() : Party.MEMBER;
    }

    /** Names their source for a message, without revealing a secret. */
    public static String source(final TransportConfig config)
    {
        return config.keys().isEmpty() ? "the secret" : config.keys();
    }
}
