// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.ArrayDeque;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.server.MachineAnswers;

/**
 * The replies to commands that wait for the {@link AnswerGate}. They cannot wait in the outbox, because the applier
 * would then stall before it could take the sample that opens the gate. This allocates, but only right after startup or
 * a snapshot transfer, and while states differ.
 */
final class WithheldAnswers
{
    private static final int MAX_BYTES = 4 << 20;
    private static final int OVERHEAD = 128;

    private record Withheld(long sessionId, long requestId, long sequence, DirectBuffer answer)
    {
    }

    private final ArrayDeque<Withheld> withheld = new ArrayDeque<>(0);
    private long bytes;

    boolean isEmpty()
    {
        return withheld.isEmpty();
    }

    /** Copies a reply, or drops it if too many wait. A client that needs a dropped reply asks for it again. */
    void add(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        if (bytes < MAX_BYTES)
        {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            withheld.add(new Withheld(sessionId, requestId, sequence, new UnsafeBuffer(copy)));
            bytes += OVERHEAD + length;
        }
    }

    /** Sends the replies in order, until a client's queue is full. Returns their number. */
    int send(final MachineAnswers answers)
    {
        int sent = 0;
        for (Withheld next = withheld.peek(); next != null && answers.onResult(next.sessionId, next.requestId,
            next.sequence, next.answer, 0, next.answer.capacity()); next = withheld.peek())
        {
            withheld.remove();
            sent++;
        }
        bytes = withheld.isEmpty() ? 0 : bytes;
        return sent;
    }
}
