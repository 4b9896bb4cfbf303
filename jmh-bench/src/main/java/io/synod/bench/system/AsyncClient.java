// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;

import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * The base of benchmark clients whose library delivers acknowledgements on its own threads. The client's thread sleeps
 * while it has nothing to do. With fewer cores than threads, polling would take CPU time from the library and from the
 * members' JIT compilers.
 */
public abstract class AsyncClient implements Client
{
    private static final Long LOST = -1L;

    private final ManyToOneConcurrentArrayQueue<Long> completed;
    private final int limit;
    private int inFlight;
    private volatile Thread sleeper;

    /** Creates a client with up to {@code limit} commands in flight. The limit must be a power of two. */
    protected AsyncClient(final int limit)
    {
        this.limit = limit;
        completed = new ManyToOneConcurrentArrayQueue<>(limit);
    }

    /**
     * Counts a command that is about to be sent, or returns false if too many are in flight. Each counted command must
     * later be reported as {@link #acked} or {@link #lost}. Call it on the client's thread.
     */
    protected final boolean begin()
    {
        if (inFlight == limit)
        {
            return false;
        }
        inFlight++;
        return true;
    }

    /** Reports that a majority has the command with this number. Any thread may call this. */
    protected final void acked(final long number)
    {
        add(number);
    }

    /** Reports that a command has failed, or that its outcome is unknown. Any thread may call this. */
    protected final void lost()
    {
        add(LOST);
    }

    private void add(final Long number)
    {
        completed.add(number);
        final Thread waiting = sleeper;
        if (waiting != null)
        {
            LockSupport.unpark(waiting);
        }
    }

    /** Reports the command as acknowledged when {@code answer} completes normally, or as lost if it fails. */
    protected final void follow(final long number, final CompletionStage<?> answer)
    {
        answer.whenComplete((ignored, error) ->
        {
            if (error == null)
            {
                acked(number);
            }
            else
            {
                lost();
            }
        });
    }

    /** Sleeps if commands are in flight and none has completed. */
    @Override
    public final boolean awaitAck(final long atMostNs)
    {
        if (inFlight > 0 && completed.isEmpty())
        {
            sleeper = Thread.currentThread();
            if (completed.isEmpty())
            {
                LockSupport.parkNanos(this, atMostNs);
            }
            sleeper = null;
        }
        return !completed.isEmpty();
    }

    @Override
    public int poll(final Acks acks)
    {
        return completed.drain(number ->
        {
            inFlight--;
            if (number >= 0)
            {
                acks.onAck(number);
            }
        });
    }
}
