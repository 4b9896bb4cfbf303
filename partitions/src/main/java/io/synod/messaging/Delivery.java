// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import org.agrona.DirectBuffer;

import io.synod.messaging.codec.FieldReader;
import io.synod.messaging.codec.MalformedException;

/**
 * A decoded {@link Envelope#DELIVER} that carries one command of an atomic append to its target log. A target's state
 * machine and its readers both use this class to detect duplicates and gaps, so they skip the same commands.
 */
@SuppressWarnings("ArrayRecordComponent")
record Delivery(int senderId, String sender, long acknowledged, long number, byte[] command)
{
    /** Decodes an envelope; null if it is not a well-formed delivery of a single command. */
    static Delivery read(final DirectBuffer buffer, final int offset, final int length)
    {
        try
        {
            final FieldReader in = Envelope.open(buffer, offset, length);
            FieldReader.require(in.readByte() == Envelope.DELIVER, "not a delivery");
            final Batch batch = Batch.read(in);
            return batch.messages().size() != 1 ? null : new Delivery(
                batch.senderId(), batch.sender(), batch.acknowledged(), batch.firstNumber(), batch.messages().get(0));
        }
        catch (final MalformedException ex)
        {
            return null;
        }
    }

    /**
     * Returns whether this command directly follows the last one received. Commands that the sender records as
     * acknowledged count as received. That number exceeds {@code last} only if the first commands went to an earlier
     * log of the same name, which was dropped.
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
