// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.protocol.InvariantViolation;

/** The result of offering a frame: {@link #SENT}, or the reason why it was not sent. */
@Internal
public enum SendResult
{
    /** The frame was written to the stream. */
    SENT,

    /** There is no receiver, or it has not answered yet. */
    NOT_CONNECTED,

    /** The receiver is too slow. */
    BACK_PRESSURED,

    /** The stream was rotating to its next term buffer, and a second attempt failed too. */
    ADMIN_ACTION,

    /** The stream was lost or closed; a new stream is opened. */
    CLOSED;

    public static final int COUNT = values().length;

    static SendResult offer(
        final ExclusivePublication publication,
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        long position = publication.offer(head, 0, headLength, body, bodyOffset, bodyLength, null);
        if (position == Publication.ADMIN_ACTION)
        {
            position = publication.offer(head, 0, headLength, body, bodyOffset, bodyLength, null);
        }
        return position > 0 ? SENT : of(position);
    }

    private static SendResult of(final long position)
    {
        if (position == Publication.BACK_PRESSURED)
        {
            return BACK_PRESSURED;
        }
        if (position == Publication.NOT_CONNECTED)
        {
            return NOT_CONNECTED;
        }
        return position == Publication.ADMIN_ACTION ? ADMIN_ACTION : CLOSED;
    }

    static void checkLength(final int length, final int limit, final String option, final int termLength)
    {
        if (length > limit)
        {
            throw new InvariantViolation("a frame of " + length + " bytes is longer than " + limit +
                ", the limit of transport." + option + "=" + termLength + " (an eighth of it)");
        }
    }
}
