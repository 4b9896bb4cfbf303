// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import io.synod.Dependent;
import io.synod.ErrorPolicy;
import io.synod.ErrorReports;
import io.synod.ListenerStatus;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;

/**
 * Delivers the records of a topic to a handler when it is polled. Open one with {@link Topic#consumer}. For a thread
 * that polls for you, see {@link TopicListener}.
 * <pre>{@code
 * try (TopicConsumer consumer = topic.consumer(ConsumerOptions.group("billing"), Codec.utf8(), this::bill))
 * {
 *     while (isRunning)
 *     {
 *         consumer.poll(100, Duration.ofSeconds(1));
 *     }
 * }
 * }</pre>
 * <b>Guarantees.</b> A group receives each record at least once, and the records of a partition in order. A record
 * counts as processed when its handler has returned. If a consumer dies, the next owner of its partitions repeats the
 * records since the last commit. If a consumer joins or closes, no record is repeated. If a consumer's process stalls
 * for longer than its lease, the consumer finishes the record that it was handling, but the cluster rejects its
 * commits.
 * <p>
 * <b>Added partitions</b> are assigned within 5 seconds, and start at their first record.
 * <p>
 * <b>Threads.</b> One thread at a time polls, and runs the handler. Any thread may call the other methods.
 */
public final class TopicConsumer implements AutoCloseable
{
    /** Limits each sleep, because nothing wakes the polling thread when it is time to retry a partition's claim. */
    private static final long MAX_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A close waits this long for dead letters to be acknowledged, so that the next owner does not send them again. */
    private static final long DEAD_LETTERS_MS = 1000;

    private final Topic topic;
    private final Readers<?> readers;
    /** Null if the consumer has no group. */
    private final GroupMember member;
    /** Held while the consumer works, but not while it sleeps. */
    private final ReentrantLock lock = new ReentrantLock();
    private boolean isReleased;
    /** Cancels the registration that makes the client close this consumer. */
    private volatile Runnable detach = () -> {};

    private TopicConsumer(final Topic topic, final Readers<?> readers, final GroupMember member)
    {
        this.topic = topic;
        this.readers = readers;
        this.member = member;
    }

    /** Opens a consumer. Closing the client will close the consumer first. {@code member} is null without a group. */
    static TopicConsumer open(final Topic topic, final Readers<?> readers, final GroupMember member)
    {
        final TopicConsumer consumer = new TopicConsumer(topic, readers, member);
        consumer.detach = topic.groupsLog().closeFirst(new Dependent()
        {
            @Override
            public void beginClose()
            {
                consumer.beginClose();
            }

            @Override
            public void finishClose(final long deadlineNs)
            {
                consumer.finishClose(deadlineNs);
            }
        });
        return consumer;
    }

    /**
     * Delivers the next records to the handler, waiting if none is available. Partitions move between consumers only at
     * the start of a poll, so choose a limit that the handler finishes in a few seconds. If the handler throws, the
     * exception reaches the caller, and a later poll delivers the same record again. Set an {@link ErrorPolicy} to
     * handle failed records differently. A failover or an unreachable cluster does not cause an exception.
     *
     * @param limit   the maximum number of records to deliver, at least 1.
     * @param timeout how long to wait for the first record; zero does not wait.
     * @return the number of records delivered; 0 if the timeout expired.
     * @throws InterruptedException if this thread is interrupted. The consumer stays usable.
     * @throws PartitionException if the next record of a partition was deleted or cannot be decoded, or its offset is
     *         not valid for the partition. Nothing is skipped, and later polls still deliver the other partitions.
     * @throws SynodException if the consumer or its client is closed, the topic was dropped, the cluster was restored,
     *         or the credentials lack a right. A consumer in a group needs {@code read} and {@code append}.
     */
    public int poll(final int limit, final Duration timeout) throws InterruptedException
    {
        if (limit < 1)
        {
            throw new IllegalArgumentException("limit=" + limit + " must be >= 1");
        }
        if (lock.isHeldByCurrentThread())
        {
            throw new SynodException(Reason.MISUSE, "a handler must not poll its own consumer");
        }
        final long timeoutNs = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        final long startNs = System.nanoTime();
        while (true)
        {
            final long leftNs;
            final long sleepNs;
            final List<Subscription> subscriptions;
            lock.lockInterruptibly();
            try
            {
                final int delivered = pollOnce(limit);
                leftNs = timeoutNs - (System.nanoTime() - startNs);
                if (delivered > 0 || leftNs <= 0)
                {
                    return delivered;
                }
                subscriptions = readers.subscriptions();
                sleepNs = Math.min(readers.waitNs(), MAX_SLEEP_NS);
            }
            finally
            {
                unlock();
            }
            readers.await(subscriptions, Math.min(leftNs, sleepNs));
        }
    }

    private int pollOnce(final int limit)
    {
        readers.onPoll();
        if (readers.isStopped())
        {
            throw new SynodException(Reason.CLOSED, "the consumer was closed");
        }
        try
        {
            topic.known().refreshIfDue();
            topic.known().requireComplete();
            readers.settle();
            if (member == null)
            {
                readers.assignAdded();
            }
            else
            {
                member.work();
            }
            return readers.poll(limit);
        }
        catch (final SynodException ex)
        {
            throw readers.hasCallbackFailed() ? ex : topic.explained(ex);
        }
    }

    /** Releases the lock, but first finishes a close that a callback or another thread has begun. */
    private void unlock()
    {
        unlock(Long.MAX_VALUE);
    }

    private void unlock(final long commitTimeoutNs)
    {
        try
        {
            if (readers.isStopped() && !isReleased)
            {
                isReleased = true;
                release(commitTimeoutNs);
            }
        }
        finally
        {
            lock.unlock();
        }
    }

    private void release(final long commitTimeoutNs)
    {
        try
        {
            readers.deadLetters().completeOnTimeout(null, DEAD_LETTERS_MS, TimeUnit.MILLISECONDS).join();
            readers.settle();
            if (member == null)
            {
                readers.revoke(readers.assignments());
            }
            else
            {
                final List<Assignment> held = readers.assignments();
                member.close(commitTimeoutNs);
                CompletableFuture.allOf(
                    held.stream().map(Assignment::commitsReported).toArray(CompletableFuture[]::new))
                    .completeOnTimeout(null, DEAD_LETTERS_MS, TimeUnit.MILLISECONDS).join();
            }
        }
        finally
        {
            detach.run();
        }
    }

    void beginClose()
    {
        if (!readers.isStopped())
        {
            readers.stop();
            if (member != null)
            {
                member.commitEarly();
            }
        }
    }

    /** Like {@link #close}, but gives up on a handler and on the last commit at the deadline, and never throws. */
    void finishClose(final long deadlineNs)
    {
        boolean isInterrupted = Thread.interrupted();
        try
        {
            if (!lock.isHeldByCurrentThread() && lock.tryLock(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS))
            {
                unlock(deadlineNs - System.nanoTime());
            }
        }
        catch (final InterruptedException ex)
        {
            isInterrupted = true;
        }
        catch (final RuntimeException | Error ex)
        {
            reports().log(Level.ERROR, "a consumer of " + topic + " has failed while it was closed", ex);
        }
        if (isInterrupted)
        {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Commits each partition's offset, which covers all records whose handler has returned.
     *
     * @return a future that fails with {@link Reason#LOCK_LOST} if the consumer no longer owns one of its partitions.
     *         The offsets of the others are stored.
     * @throws SynodException if the consumer has no group.
     */
    public CompletableFuture<Void> commit()
    {
        if (member == null)
        {
            throw Offsets.noGroup();
        }
        final CompletableFuture<Void> committed = member.commit();
        return readers.isStopped() && readers.assignments().isEmpty() ?
            CompletableFuture.failedFuture(new SynodException(Reason.CLOSED, "the consumer was closed")) : committed;
    }

    /** Returns the partitions that the consumer had at its last poll, in ascending order. */
    public List<Assignment> assignments()
    {
        return readers.assignments();
    }

    /** Returns the assignment of a partition; empty if the consumer did not have it at its last poll. */
    public Optional<Assignment> assignment(final int partition)
    {
        return assignments().stream().filter(each -> each.partition() == partition).findFirst();
    }

    /**
     * Delivers no further record of a partition until {@link #resume}. A handler that is running finishes. The consumer
     * keeps the partition, and stays in its group. A partition may be paused before it is assigned: the pause applies
     * whenever this consumer has the partition. Other consumers are not affected.
     *
     * @throws IllegalArgumentException if there is no such partition.
     */
    public void pause(final int partition)
    {
        readers.pause(topic.checked(partition));
    }

    /**
     * Continues a partition that is paused, or that a {@linkplain ErrorPolicy#confinedToPartition failure} has stopped.
     * The failed record is delivered again, with new retries.
     *
     * @throws IllegalArgumentException if there is no such partition.
     */
    public void resume(final int partition)
    {
        readers.resume(topic.checked(partition));
    }

    /**
     * Returns the consumer's health, and the counts of its {@link ErrorPolicy}. The state is never {@code FAILED},
     * because {@link #poll} throws instead. It does not block.
     */
    public ListenerStatus status()
    {
        return reports().status(isClosed(), null, failuresOf(assignments()));
    }

    static List<ListenerStatus.Failure> failuresOf(final List<Assignment> assignments)
    {
        return assignments.stream().flatMap(each -> each.failure().stream()).toList();
    }

    ErrorReports reports()
    {
        return readers.reports();
    }

    /** Returns the topic. */
    public Topic topic()
    {
        return topic;
    }

    boolean hasCallbackFailed()
    {
        return readers.hasCallbackFailed();
    }

    /** Requests a close, which the polling thread completes. */
    void stop()
    {
        readers.stop();
    }

    /** A non-blocking {@link #close} for simulations. Call it between polls. Fails if the last commit fails. */
    @Internal
    public CompletableFuture<Void> closeAsync()
    {
        readers.stop();
        isReleased = true;
        return readers.deadLetters().thenRun(readers::settle).thenCompose(settled -> member.closeAsync());
    }

    /** Returns whether the consumer or its client was closed. */
    public boolean isClosed()
    {
        return readers.isStopped();
    }

    /**
     * Stops after the current record, commits unless commits are manual, and hands the partitions to the other
     * consumers. It waits until a running handler returns, and then at most 7 seconds for the cluster. If a callback
     * calls this method, the consumer closes at the end of that poll. Closing the client closes its consumers first,
     * but waits at most 4 seconds for their handlers.
     */
    @Override
    public void close()
    {
        readers.stop();
        if (!lock.isHeldByCurrentThread())
        {
            lock.lock();
            unlock();
        }
    }
}
