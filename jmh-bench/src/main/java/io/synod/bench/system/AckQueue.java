// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;

import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * Passes acknowledgements from a library's threads to the thread of a {@link Client}. That thread sleeps while it has
 * nothing to do: with fewer cores than threads, polling would take CPU time from the library's threads and from the
 * members' JIT compilers.
 */
public final class AckQueue
{
    private static final Long LOST = -1L;

    private final ManyToOneConcurrentArrayQueue<Long> ended;
    private final int limit;
    private int inFlight;
    private volatile Thread sleeper;

    /** A queue for up to {@code limit} commands in flight, which must be a power of two. */
    public AckQueue(final int limit)
    {
        this.limit = limit;
        ended = new ManyToOneConcurrentArrayQueue<>(limit);
    }

    /**
     * Counts a command that is about to be sent, or returns false if too many are in flight. Each counted command must
     * later be reported as {@link #acked} or {@link #lost}. Call it on the client's thread.
     */
    public boolean begin()
    {
        if (inFlight == limit)
        {
            return false;
        }
        inFlight++;
        return true;
    }

    /** On any thread: a majority has the command with this number. */
    public void acked(final long number)
    {
        add(number);
    }

    /** On any thread: a command has failed, or its outcome is unknown. */
    public void lost()
    {
        add(LOST);
    }

    private void add(final Long number)
    {
        ended.add(number);
        final Thread waiting = sleeper;
        if (waiting != null)
        {
            LockSupport.unpark(waiting);
        }
    }

    /** Reports the command as acked when its response arrives, or as lost if that is an error. */
    public void follow(final long number, final CompletionStage<?> answer)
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

    /** On the client's thread: sleeps if commands are in flight and none has completed. */
    public boolean await(final long atMostNs)
    {
        if (inFlight > 0 && ended.isEmpty())
        {
            sleeper = Thread.currentThread();
            if (ended.isEmpty())
            {
                LockSupport.parkNanos(this, atMostNs);
            }
            sleeper = null;
        }
        return !ended.isEmpty();
    }

    /** On the client's thread: reports the acknowledged commands. */
    public int poll(final Client.Acks acks)
    {
        return ended.drain(number ->
        {
            inFlight--;
            if (number >= 0)
            {
                acks.onAck(number);
            }
        });
    }
}
