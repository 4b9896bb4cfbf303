// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.MalformedException;

/**
 * The fields of the command {@link Envelope#DELIVER}. The state machine and the readers of an atomic append's target
 * both use this class to detect duplicates and gaps, so they skip the same commands.
 */
record Batch(int senderId, String sender, long acknowledged, long firstNumber, List<byte[]> messages)
{
    static Batch read(final FieldReader in)
    {
        return new Batch(in.readInt(), in.readText(), in.readLong(), in.readLong(), in.readAll(FieldReader::readBytes));
    }

    /** Decodes an envelope of an atomic append; null if it is not a well-formed delivery of a single command. */
    static Batch readSingle(final DirectBuffer buffer, final int offset, final int length)
    {
        try
        {
            final FieldReader in = Envelope.open(buffer, offset, length);
            FieldReader.require(in.readByte() == Envelope.DELIVER, "not a delivery");
            final Batch batch = read(in);
            return batch.messages.size() == 1 ? batch : null;
        }
        catch (final MalformedException ex)
        {
            return null;
        }
    }

    /**
     * Returns whether the first message directly follows the last one received. Messages that the sender records as
     * acknowledged count as received. {@code acknowledged} exceeds {@code last} only if the sender's earlier messages
     * went to a dropped log that had the target's name.
     */
    boolean isNextAfter(final long last)
    {
        return firstNumber == Math.max(last, acknowledged) + 1;
    }

    /** The number of the last message received, including this batch, which must have a single message. */
    long advance(final long last)
    {
        return isNextAfter(last) ? firstNumber : Math.max(last, acknowledged);
    }
}
