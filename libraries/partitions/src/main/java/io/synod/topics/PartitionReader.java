// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import org.agrona.LangUtil;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Attempts;
import io.synod.ErrorReports;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.topics.PartitionFeed.Command;
import io.synod.topics.format.RecordFormat;

/**
 * Delivers the records of one assignment in order, and applies the error policy. The offset moves past a record only
 * when its handler has returned, the record was skipped, or its dead letter is acknowledged. The reader never blocks,
 * except in the handler.
 */
final class PartitionReader<T>
{
    private final Topic topic;
    private final Assignment assignment;
    private final Delivery<T> delivery;
    private final Readers<T> readers;
    private final NanoClock clock;
    private final ErrorReports reports;
    private final PartitionFeed feed;
    private final Attempts attempts;
    private final UnsafeBuffer buffer = new UnsafeBuffer();
    /** The records up to this sequence were in a batch that failed, and are delivered one at a time. */
    private long singlyThrough;
    /** Whether the last poll threw a record's failure to its caller. If so, the next poll retries the record. */
    private boolean hasThrown;

    PartitionReader(
        final Topic topic, final Assignment assignment, final ConsumerOptions options, final Delivery<T> delivery,
        final ErrorReports reports, final Readers<T> readers)
    {
        this.topic = topic;
        this.assignment = assignment;
        this.delivery = delivery;
        this.readers = readers;
        this.reports = reports;
        clock = topic.known().clock();
        feed = new PartitionFeed(topic, assignment, options.startWhenOvertaken(), reports, readers::wake);
        attempts = new Attempts(options.errorPolicy(),
            new Attempts.Origin(topic.name(), OptionalInt.of(assignment.partition()), options.group()), reports);
        assignment.reportCommitsTo(attempts);
    }

    Assignment assignment()
    {
        return assignment;
    }

    /** The decompressed bytes that the next polls will free. A paused or failing partition frees none. */
    long deliverableBytes()
    {
        return feed.expandedBytes() > 0 && mayDeliver() && !attempts.isFailing() ? feed.expandedBytes() : 0;
    }

    /** Returns the number of records whose handler has returned. Without {@code mayFetch}, it reads no new ones. */
    int poll(final int limit, final boolean mayFetch)
    {
        if (assignment.isMoved() || !feed.isOpen())
        {
            attempts.clear();
            singlyThrough = 0;
            feed.restart();
        }
        if ((assignment.takeResume() || hasThrown) && attempts.isStopped())
        {
            attempts.clear();
        }
        hasThrown = false;
        try
        {
            return mayDeliver() && !attempts.isConfined() ? fetchAndDeliver(limit, mayFetch) : 0;
        }
        finally
        {
            assignment.setFailure(attempts.failure());
        }
    }

    private boolean mayDeliver()
    {
        return readers.isDelivering(assignment.partition()) && !assignment.isMoved() && assignment.isHeld();
    }

    private int fetchAndDeliver(final int limit, final boolean mayFetch)
    {
        if (mayFetch && feed.commands().isEmpty())
        {
            fetch(limit);
        }
        int delivered = 0;
        while (!feed.commands().isEmpty() && delivered < limit && mayDeliver())
        {
            final Attempts.Step step = attempts.isFailing() ? applyErrorPolicy() : Attempts.Step.DELIVER;
            if (step == Attempts.Step.WAIT || step == Attempts.Step.STOP)
            {
                break;
            }
            if (step == Attempts.Step.DELIVER)
            {
                delivered += deliver(attempts.isFailing() || feed.commands().peek().sequence() <= singlyThrough ?
                    1 : Math.min(delivery.maxBatch(), limit - delivered));
            }
            readers.onProgress();
        }
        if (attempts.isStopped() && !attempts.isConfined())
        {
            hasThrown = true;
            readers.onCallbackFailed();
            LangUtil.rethrowUnchecked(attempts.stopCause());
        }
        return delivered;
    }

    private void fetch(final int limit)
    {
        try
        {
            feed.fetch(limit);
        }
        catch (final PartitionException ex)
        {
            attempts.onUnreadable(ex.sequence(), ex);
        }
    }

    private Attempts.Step applyErrorPolicy()
    {
        final boolean wasSending = attempts.sending().isPresent();
        final Attempts.Step step = attempts.next(clock.nanoTime());
        if (step == Attempts.Step.SKIP || step == Attempts.Step.DEAD_LETTER)
        {
            // Count before advancing, so that no commit includes the new offset without the count.
            assignment.countUnprocessed(step == Attempts.Step.SKIP ? 1 : 0, step == Attempts.Step.SKIP ? 0 : 1, 0);
            advancePast(1);
        }
        if (!wasSending && attempts.sending().isPresent())
        {
            final Future<?> unused = attempts.sending().get().thenRun(readers::wake);
        }
        return step;
    }

    private void advancePast(final int count)
    {
        Command last = null;
        for (int index = 0; index < count; index++)
        {
            last = feed.commands().remove();
        }
        if (!assignment.isMoved())
        {
            assignment.advancePast(last.sequence(), last.timeNs());
        }
    }

    private int deliver(final int maxCount)
    {
        final Command first = feed.commands().peek();
        assignment.advanceTo(first.sequence());
        List<TopicRecord<T>> batch = List.of();
        try
        {
            batch = maxCount == 1 ? List.of(decode(first)) : decodeUpTo(maxCount);
            delivery.handler().accept(batch);
        }
        catch (final Delivery.Aborted ex)
        {
            throw (SynodException)ex.getCause();
        }
        catch (final Throwable ex)
        {
            onFailure(first, batch, ex);
            return 0;
        }
        if (attempts.isFailing())
        {
            attempts.clear();
        }
        advancePast(batch.size());
        return batch.size();
    }

    /** Handles a failed delivery. The batch is empty if its first record could not be decoded. */
    private void onFailure(final Command first, final List<TopicRecord<T>> batch, final Throwable thrown)
    {
        if (batch.size() > 1 && !Attempts.isFatal(thrown))
        {
            singlyThrough = batch.get(batch.size() - 1).sequence();
            reports.onRetry();
            reports.log(Level.WARNING, "the batch of records " + first.sequence() + " to " + singlyThrough + " of " +
                "partition " + assignment.partition() + " of " + topic + " has failed, so they are delivered again, " +
                "one at a time", thrown);
        }
        else
        {
            attempts.onFailure(new Attempts.Failed(
                first.sequence(), first.timeNs(), first.bytes(), thrown, batch.isEmpty()), clock.nanoTime());
        }
    }

    /** Decodes a batch. A record that cannot be decoded ends the batch, and is the first of the next one. */
    private List<TopicRecord<T>> decodeUpTo(final int maxCount)
    {
        final List<TopicRecord<T>> batch = new ArrayList<>(Math.min(maxCount, feed.commands().size()));
        try
        {
            feed.commands().stream().limit(maxCount).forEachOrdered(command -> batch.add(decode(command)));
        }
        catch (final PartitionException ex)
        {
            if (batch.isEmpty())
            {
                throw ex;
            }
        }
        return Collections.unmodifiableList(batch);
    }

    private TopicRecord<T> decode(final Command command)
    {
        final int partition = assignment.partition();
        try
        {
            buffer.wrap(command.bytes());
            final RecordFormat parts = RecordFormat.decode(buffer, 0, command.bytes().length);
            final T value = parts.value() == null ? null :
                Objects.requireNonNull(delivery.codec().decode(parts.value()), "the codec returned null");
            return new TopicRecord<>(partition, assignment.logId(), command.sequence(), command.timeNs(), parts, value);
        }
        catch (final Exception ex)
        {
            if (ex instanceof InterruptedException)
            {
                Thread.currentThread().interrupt();
            }
            throw PartitionException.undecodable(topic, new RecordId(partition, command.sequence()), ex);
        }
    }

    /** The pending send of a dead letter, if any. The future never fails. */
    Optional<CompletableFuture<?>> deadLetter()
    {
        return attempts.sending();
    }

    /** Moves past a record whose dead letter is acknowledged, even while the consumer is not delivering. */
    void settle()
    {
        if (attempts.sending().filter(CompletableFuture::isDone).isPresent())
        {
            applyErrorPolicy();
            assignment.setFailure(attempts.failure());
        }
    }

    /** The subscription to wait for; null if its records would not be delivered now. */
    Subscription awaited()
    {
        return mayDeliver() && !attempts.isStopped() ? feed.awaited() : null;
    }

    /** How long the consumer may sleep, unless it is woken or the subscription has a record. */
    long waitNs()
    {
        if (assignment.isMoved() || (feed.isReady() && mayDeliver() && !attempts.isStopped()))
        {
            return 0;
        }
        return feed.commands().isEmpty() || !mayDeliver() ? Long.MAX_VALUE :
            attempts.isFailing() ? attempts.waitNs(clock.nanoTime()) : 0;
    }

    void close()
    {
        feed.close();
    }
}
