// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.List;

import org.agrona.DirectBuffer;

import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.MalformedException;

/**
 * An envelope with one command of an atomic append. A target's state machine and its readers both use this class to
 * detect duplicates and gaps, so they skip the same commands.
 */
@SuppressWarnings("ArrayRecordComponent")
record Delivery(int senderId, String sender, long acknowledged, long number, byte[] command)
{
    /** Returns null if the envelope is anything else. */
    static Delivery read(final DirectBuffer buffer, final int offset, final int length)
    {
        try
        {
            final FieldReader in = Envelope.open(buffer, offset, length);
            FieldReader.require(in.readByte() == Envelope.DELIVER, "not a delivery");
            return new Delivery(
                in.readInt(), in.readText(), in.readLong(), in.readLong(), only(in.readAll(FieldReader::readBytes)));
        }
        catch (final MalformedException ex)
        {
            return null;
        }
    }

    private static byte[] only(final List<byte[]> messages)
    {
        FieldReader.require(messages.size() == 1, "not a single command");
        return messages.get(0);
    }

    /**
     * Returns whether this command directly follows the last one received. The acknowledged number exceeds {@code last}
     * only if a dropped log of the same name received the first commands.
     */
    boolean isNextAfter(final long last)
    {
        return number == Math.max(last, acknowledged) + 1;
    }

    /** The number of the last command received, including this one. */
    long advance(final long last)
    {
        return isNextAfter(last) ? number : Math.max(last, acknowledged);
    }
}
