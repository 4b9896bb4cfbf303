// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import io.synod.transport.StateDigests;

/**
 * Encodes state digests as a message between the applier and replica threads. The message has the sequence of the last
 * command, followed by one digest for each of the consecutive commands up to that sequence.
 */
final class DigestMessage
{
    static final int MAX_LENGTH = 8 + 8 * StateDigests.MAX_DIGESTS;

    private DigestMessage()
    {
    }

    /** Writes a message at the start of the buffer, and returns its length. */
    static int write(
        final MutableDirectBuffer buffer, final long lastSequence, final int count, final StateDigests.Digests digests)
    {
        buffer.putLong(0, lastSequence);
        for (int i = 0; i < count; i++)
        {
            buffer.putLong(8 + 8 * i, digests.digest(i));
        }
        return 8 + 8 * count;
    }

    static long lastSequence(final DirectBuffer buffer, final int index)
    {
        return buffer.getLong(index);
    }

    /** Copies the digests into an array, and returns their number. */
    static int read(final DirectBuffer buffer, final int index, final int length, final long[] into)
    {
        final int count = (length - 8) / 8;
        for (int i = 0; i < count; i++)
        {
            into[i] = buffer.getLong(index + 8 + 8 * i);
        }
        return count;
    }
}
