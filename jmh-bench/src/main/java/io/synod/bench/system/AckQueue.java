// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;

import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/**
 * Brings acknowledgements that a library tells on threads of its own to the thread of a {@link Client}. That thread
 * sleeps while there are none and it has nothing to offer: where there are fewer processors than threads, one that only
 * asks keeps the library's threads, and the compilers of all members, from theirs.
 */
public final class AckQueue
{
    private static final Long LOST = -1L;

    private final ManyToOneConcurrentArrayQueue<Long> ended;
    private final int limit;
    private int inFlight;
    private volatile Thread sleeper;

    /** For up to {@code limit} commands under way, a power of two. */
    public AckQueue(final int limit)
    {
        this.limit = limit;
        ended = new ManyToOneConcurrentArrayQueue<>(limit);
    }

    /**
     * Counts a command that is to be sent, or returns false if too many are under way. Each one that is counted must be
     * reported as {@link #acked} or {@link #lost} later. On the client's thread.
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

    /** On any thread: a command has failed, or nobody knows. */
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

    /** Reports the command as acked when its answer comes, or as lost if that is an error. */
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

    /** On the client's thread, which sleeps if none has ended and some are under way. */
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

    /** On the client's thread. */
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
