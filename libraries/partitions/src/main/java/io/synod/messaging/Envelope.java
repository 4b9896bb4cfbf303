// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.nio.ByteOrder;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * The format of the commands and queries that messaging adds to a log. Each starts with {@link #MAGIC} and its kind.
 * <pre>
 *   DELIVER      sender's id, sender's name, acknowledged number, first number, messages -&gt; last number received
 *   ACKNOWLEDGE  sender's id, (target, last number received)*
 *   PAUSE        token                                                                   -&gt; 1 if it has paused
 *   RELEASE      token                                                                   -&gt; 1 if it was still paused
 *   RECEIVED     sender's id, sender's name; a query                                     -&gt; last number received
 *   ARRIVED      sender's id, number; a query of a {@link TargetMachine}, which waits    -&gt; last number received
 *   IS_VALID     sequence; a query of a {@link TargetMachine}                            -&gt; 0 if readers skip it
 *   RENUMBER     target, last number to discard, number after which the other messages continue; from a recovery
 *   INJECT       sender's name, a message without a number; from a recovery
 * </pre>
 * A reply is the magic number, {@link #RESULT} and a number; or the magic number, {@link #REFUSED} and a text.
 */
final class Envelope
{
    static final long MAGIC = 0x734d646f6e7953f5L;
    static final int DELIVER = 1;
    static final int ACKNOWLEDGE = 2;
    static final int PAUSE = 3;
    static final int RELEASE = 4;
    static final int RECEIVED = 5;
    static final int RESULT = 6;
    /** The reply to a rejected request. It also replaces a request that the client may not make. */
    static final int REFUSED = 7;
    static final int ARRIVED = 8;
    static final int IS_VALID = 9;
    static final int RENUMBER = 10;
    static final int INJECT = 11;

    private Envelope()
    {
    }

    static boolean isEnvelope(final DirectBuffer buffer, final int offset, final int length)
    {
        return length > Long.BYTES && buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN) == MAGIC;
    }

    static FieldWriter begin(final int kind)
    {
        return new FieldWriter().writeLong(MAGIC).writeByte(kind);
    }

    /** Returns a reader that is positioned at the kind. */
    static FieldReader open(final DirectBuffer buffer, final int offset, final int length)
    {
        return new FieldReader(buffer, offset + Long.BYTES, length - Long.BYTES);
    }

    static void send(final FieldWriter out, final ReplicatedStateMachine.Reply reply)
    {
        reply.reply(out.buffer(), 0, out.length());
    }

    static long resultOf(final byte[] reply)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(reply);
        if (!isEnvelope(buffer, 0, reply.length))
        {
            throw new SynodException(Reason.NO_STATE_MACHINE, "its state machine is not hosted by Messaging");
        }
        final FieldReader in = open(buffer, 0, reply.length);
        if (in.readByte() != RESULT)
        {
            throw new SynodException(Reason.REJECTED, in.readText());
        }
        return in.readLong();
    }
}
