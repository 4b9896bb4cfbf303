// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.util.concurrent.CompletableFuture;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.testkit.PartialLog;

/** A state machine in this thread, which answers at once. Nobody holds back queries here, and no timer goes off. */
public final class DirectLog extends PartialLog
{
    private final ReplicatedStateMachine machine;
    private long sequence;

    /** A command or a query, as a machine gets it. */
    public record Message(long sequence, long timeNs, long sessionId, DirectBuffer buffer, int offset, int length)
        implements ReplicatedStateMachine.Command, ReplicatedStateMachine.Query
    {
        public static Message of(final long sequence, final DirectBuffer buffer)
        {
            return new Message(sequence, sequence, 1, buffer, 0, buffer.capacity());
        }
    }

    public DirectLog(final ReplicatedStateMachine machine)
    {
        this.machine = machine;
        machine.onStart(new ReplicatedStateMachine.Timers()
        {
            @Override
            public void schedule(final long timerId, final long deadlineNs)
            {
                // Time stands still here.
            }

            @Override
            public void cancel(final long timerId)
            {
                // There is none.
            }
        });
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command)
    {
        final CompletableFuture<byte[]> answer = new CompletableFuture<>();
        sequence++;
        final DirectBuffer own = new UnsafeBuffer(command);
        final StateLimit limit = machine.limit();
        final DirectBuffer refusal = limit == null ? null : limit.refusalOf(own, 0, command.length);
        machine.onCommand(Message.of(sequence, refusal == null ? own : refusal),
            (buffer, offset, length) -> complete(answer, buffer, offset, length));
        return answer;
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
    {
        final CompletableFuture<byte[]> answer = new CompletableFuture<>();
        machine.onQuery(Message.of(sequence, new UnsafeBuffer(query)),
            (buffer, offset, length) -> complete(answer, buffer, offset, length));
        return answer;
    }

    private static boolean complete(
        final CompletableFuture<byte[]> answer, final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return answer.complete(bytes);
    }

    @Override
    public void close()
    {
        // There is nothing to close.
    }
}
