// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.nio.ByteBuffer;
import java.security.SecureRandom;

/** Authentic handshake datagrams with any content, for tests in other packages. */
public final class Letters
{
    private static final SecureRandom RANDOM = new SecureRandom();

    private Letters()
    {
    }

    /** Seals content with the newest secret, in the name of the owner of the credentials. */
    public static ByteBuffer seal(final Keys keys, final byte[] content)
    {
        return SealedDatagram.seal(keys, keys.secretId(0), keys.party(), RANDOM, ByteBuffer.wrap(content));
    }

    /** The content of an authentic datagram. */
    public static byte[] open(final Keys keys, final ByteBuffer datagram)
    {
        final ByteBuffer content = SealedDatagram.open(keys, datagram.duplicate()).content();
        final byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        return bytes;
    }
}
