// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.synod.annotation.Internal;
import io.synod.failure.Reason;

/**
 * Reads the commands of the log in order. It is not thread-safe: use it from one thread at a time. It may be polled as
 * rarely as the application likes. For a thread that polls for you, see {@link Listener}.
 */
public interface Subscription extends AutoCloseable
{
    /**
     * Delivers the next commands to the handler, without waiting. This method ignores interrupts, and leaves the
     * thread's interrupt status set. If the handler throws, the exception reaches the caller, and a later poll delivers
     * the same command again.
     *
     * @param limit the maximum number of commands to deliver.
     * @return the number of commands delivered; 0 if there are no new ones.
     * @throws LogTruncatedException if the next command is no longer in the log. Every later call throws it too, so
     *         nothing is skipped silently.
     * @throws IllegalStateException if the cluster was replaced by a new one, for example by a restore from a backup,
     *     so that commands could be missed; subscribe again. It is also thrown if the subscription's name belongs to
     *     another client.
     */
    int poll(int limit);

    /**
     * Like {@link #poll(int)}, but sleeps until there is a command.
     *
     * @param limit   the maximum number of commands to deliver, at least 1.
     * @param timeout how long to wait for the first command.
     * @return the number of commands delivered; 0 if the timeout expired.
     * @throws InterruptedException if this thread is interrupted. The subscription stays usable.
     * @throws SynodException as for {@link #poll(int)}; also if the subscription or its log is closed before or during
     *         the wait, or if a fault has stopped the node.
     */
    default int poll(final int limit, final Duration timeout) throws InterruptedException
    {
        if (limit < 1)
        {
            throw new IllegalArgumentException("limit=" + limit + " must be >= 1");
        }
        final long timeoutNs = TimeUnit.NANOSECONDS.convert(timeout);
        final long startNs = System.nanoTime();
        // Nodes and clients override this method, so that an arriving command wakes the thread.
        while (!Thread.interrupted())
        {
            final int delivered = poll(limit);
            if (delivered == 0 && isClosed())
            {
                throw new SynodException(Reason.CLOSED, "the subscription or its log was closed");
            }
            if (delivered > 0 || System.nanoTime() - startNs >= timeoutNs)
            {
                return delivered;
            }
            TimeUnit.MILLISECONDS.sleep(1);
        }
        throw new InterruptedException("interrupted while waiting for command " + nextSequence());
    }

    /**
     * Sleeps until one of several subscriptions may have a command. Poll all of them afterwards, on the same thread.
     * This method can return early: when a subscription has timed work to do, on an interrupt, or after {@link
     * LockSupport#unpark}. Some subscriptions cannot wake the thread, such as named subscriptions and a node's
     * subscriptions to the main log. If the list contains one, the wait is at most a millisecond.
     *
     * @param timeout the longest wait.
     */
    static void awaitAny(final List<? extends Subscription> subscriptions, final Duration timeout)
    {
        final long nowNs = System.nanoTime();
        long waitNs = TimeUnit.NANOSECONDS.convert(timeout);
        for (int i = 0; i < subscriptions.size(); i++)
        {
            waitNs = Math.min(waitNs, subscriptions.get(i).beginWait(nowNs));
        }
        LockSupport.parkNanos(subscriptions, waitNs);
        for (int i = 0; i < subscriptions.size(); i++)
        {
            subscriptions.get(i).endWait();
        }
    }

    /**
     * Arranges for this thread to be unparked when a command arrives. Returns how many nanoseconds it may park.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default long beginWait(final long nowNs)
    {
        return TimeUnit.MILLISECONDS.toNanos(1);
    }

    /**
     * Undoes {@link #beginWait}.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default void endWait()
    {
        // The default wait arranges nothing.
    }

    /**
     * Lets a blocking poll return 0 early if the position has advanced over commands that a filter has dropped. Call
     * this before the first poll.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default void returnOnSkip()
    {
        // Only a filter advances the position without a command.
    }

    /**
     * As {@link #returnOnSkip}, and a blocking poll also returns when {@link #isServed} has changed. Returns false if
     * this subscription cannot promise both, so that the caller must look from time to time.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default boolean returnOnChange()
    {
        returnOnSkip();
        return false;
    }

    /** Returns whether this subscription or its log was closed. Any thread may call this method. */
    default boolean isClosed()
    {
        return false;
    }

    /**
     * Returns whether a member was serving this subscription at the last poll.
     *
     * @return false while the subscription is looking for its start or for a member, and once it has been without a
     *         leader for five seconds, because it may then be missing commands.
     */
    default boolean isServed()
    {
        return true;
    }

    /**
     * Returns why this subscription has been unable to read for several seconds; empty if it reads, or has nothing to
     * read. Any thread may call this method.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default Optional<SynodException> stall()
    {
        return Optional.empty();
    }

    /**
     * Saves the position of a named subscription now, and waits until the cluster has stored it. After that, no command
     * whose handler has returned is delivered again under this name. If the handler calls this method, the current
     * command is not included.
     *
     * @return false if the position was not saved within the timeout, for example because there is no leader, or if the
     *         subscription is closed or has not yet looked up its position.
     * @throws InterruptedException if this thread is interrupted.
     * @throws UnsupportedOperationException if the subscription has no name.
     * @throws IllegalStateException if the name belongs to another client.
     */
    boolean savePosition(Duration timeout) throws InterruptedException;

    /** Returns the sequence of the next command to be delivered, which is at least 1. */
    long nextSequence();

    /**
     * Returns the position after the commands that this subscription has delivered, or that its filter has dropped.
     * Store it with their effects, and resume with {@link Start#position(LogPosition)}. In the handler, the current
     * command is not included.
     *
     * @param log the log or view that opened this subscription.
     */
    default LogPosition position(final OrderedLog log)
    {
        final ReadMark mark = new ReadMark();
        advance(mark);
        return mark.position(log);
    }

    /**
     * Advances a mark to this subscription's position.
     *
     * @hidden
     */
    @SuppressWarnings("InvalidBlockTag")
    @Internal
    default void advance(final ReadMark mark)
    {
        mark.advance(nextSequence(), LogPosition.UNKNOWN_TIME);
    }

    /**
     * Closes the subscription. Any thread may call this method; it waits for a running {@link #poll} to return. If the
     * handler calls it, the subscription closes at the end of that poll.
     */
    @Override
    void close();
}
