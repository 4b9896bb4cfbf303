// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;

import com.sun.management.ThreadMXBean;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.Entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Encoding and decoding what flows all the time allocate nothing: not a byte in a million messages, once warm. */
@Tag("slow")
class ClientAllocationTest
{
    private static final int MESSAGES_PER_ROUND = 7;
    private static final int MILLIONS = 10;
    private static final int ROUNDS = 1_000_000 / MESSAGES_PER_ROUND + 1;
    private static final int LONG_LENGTH = 3000;

    private final UnsafeBuffer emptyCommands = new UnsafeBuffer(new byte[2 * Integer.BYTES]);
    private final ThreadMXBean threads = (ThreadMXBean)ManagementFactory.getThreadMXBean();
    private final RangeInboxes inbox = new RangeInboxes();
    private final Adapters adapters = new Adapters(inbox);
    private final Outboxes[] outboxes = { through(term()), through(term()) };
    private final DirectBuffer[] commands = { new UnsafeBuffer(new byte[LONG_LENGTH]), term() };
    private final AppendRequest request = new AppendRequest();
    private final AckRuns runs = ClientMessage.runs(AckRuns.MAX_RUNS);
    private final MemberState state = ClientMessage.state();
    private final Entry batch = ClientMessage.batch();

    private static UnsafeBuffer term()
    {
        return new UnsafeBuffer(ByteBuffer.allocateDirect(2 * LONG_LENGTH));
    }

    private Outboxes through(final UnsafeBuffer term)
    {
        return ClientFrames.encoders(ClientFrames.IDENTITY, (head, headLength, body, bodyOffset, bodyLength) ->
        {
            term.putBytes(32, head, 0, headLength);
            term.putBytes(32 + headLength, body, bodyOffset, bodyLength);
            return adapters.onFrame(term, 32, headLength + bodyLength);
        });
    }

    /** Two links take turns, so that what is kept of one's memory does not fit the other's. */
    private boolean isRoundTaken(final int link)
    {
        final Outboxes to = outboxes[link];
        return to.requests().sendAppend(request(42, commands[link], 300, 1)) &&
            to.requests().sendAppend(request(43, commands[link], LONG_LENGTH, 1)) &&
            to.requests().sendAppend(request(44, emptyCommands, 2 * Integer.BYTES, 2)) &&
            to.requests().sendKeepAlive(ClientMessage.SESSION, 41, AckMode.DIRECT) &&
            to.answers().sendAcks(runs) &&
            to.answers().sendMemberState(state) &&
            to.commands().sendCommands(3, batch, 0, batch.length()) &&
            to.commands().sendCommands(3, batch, 24, 40);
    }

    private AppendRequest request(final long requestId, final DirectBuffer list, final int length, final int count)
    {
        return request.begin(ClientMessage.SESSION, requestId, AppendRequest.PLAIN).commands(list, 0, length, count);
    }

    private long allocatedInRounds()
    {
        final long threadId = Thread.currentThread().getId();
        final long before = threads.getThreadAllocatedBytes(threadId);
        for (int i = 0; i < ROUNDS; i++)
        {
            assertTrue(isRoundTaken(i & 1));
        }
        return threads.getThreadAllocatedBytes(threadId) - before;
    }

    @Test
    void millionMessagesAllocateNothing()
    {
        // Until its last recompilation the JVM allocates a little for itself, on this thread too. What messages
        // allocate, they allocate in every million.
        long least = Long.MAX_VALUE;
        for (int i = 0; i < MILLIONS && least > 0; i++)
        {
            least = Math.min(least, allocatedInRounds());
        }

        assertEquals(0, least, "bytes allocated");
        assertTrue(inbox.calls() >= (long)MESSAGES_PER_ROUND * ROUNDS);
    }
}
