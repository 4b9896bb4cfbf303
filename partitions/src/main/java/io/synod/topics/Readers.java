// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;

import io.synod.Codec;
import io.synod.CommandHandler;
import io.synod.LogPosition;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.client.aeron.RemoteSubscription;
import io.synod.failure.Reason;
import io.synod.messaging.AtomicAppender;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.RecordFormat;

/** The partitions that a consumer reads, and the calls to its application. The polling thread drives it. */
final class Readers<T>
{
    /** No log gets this long, so a seek to such a sequence is meant to pause the partition. */
    private static final long PAUSE = 1L << 56;

    private final Topic topic;
    private final Codec<T> codec;
    private final Consumer<TopicRecord<T>> onRecord;
    private final AssignmentListener listener;
    private final List<Reader> readers = new ArrayList<>();
    /** Gained, but {@link AssignmentListener#onAssigned} has not yet returned for them. */
    private final List<Assignment> unannounced = new ArrayList<>();
    private final AtomicLong progress = new AtomicLong();
    private volatile List<Assignment> assignments = List.of();
    private volatile Thread sleeper;
    private volatile boolean isWoken;
    private volatile boolean isStopped;
    /** Stays true until the next poll if the callback throws. */
    private boolean isInCallback;
    private int turn;
    private int delivered;

    Readers(
        final Topic topic, final Codec<T> codec, final Consumer<TopicRecord<T>> onRecord,
        final AssignmentListener listener)
    {
        this.topic = topic;
        this.codec = codec;
        this.onRecord = onRecord;
        this.listener = listener;
    }

    /** In the order of their partitions. Any thread may call this. */
    List<Assignment> assignments()
    {
        return assignments;
    }

    /** Changes with each poll and each record. Any thread may call this. */
    long progress()
    {
        return progress.getOpaque();
    }

    void assign(final List<Assignment> gained)
    {
        unannounced.addAll(gained);
        assignments = Stream.concat(assignments.stream(), gained.stream())
            .sorted(Comparator.comparingInt(Assignment::partition)).toList();
    }

    /** For a consumer without a group: starts the partitions that were added since it was opened. */
    void assignAdded()
    {
        final List<OrderedLog> logs = topic.known().logs();
        if (logs.size() > assignments.size())
        {
            assign(IntStream.range(assignments.size(), logs.size()).mapToObj(each -> new Assignment(
                each, logs.get(each).logId(), GroupOffset.first(logs.get(each).logId()), null, null, 0)).toList());
        }
    }

    void revoke(final List<Assignment> lost)
    {
        final Set<Assignment> ending = Set.copyOf(lost);
        final List<Assignment> announced = lost.stream().filter(each -> !unannounced.contains(each)).toList();
        try
        {
            if (!announced.isEmpty())
            {
                final boolean hasFailed = isInCallback;
                isInCallback = true;
                listener.onRevoked(announced);
                isInCallback = hasFailed;
            }
        }
        finally
        {
            lost.forEach(Assignment::onRevoked);
            unannounced.removeAll(ending);
            assignments = assignments.stream().filter(each -> !ending.contains(each)).toList();
            final List<Reader> ended = readers.stream().filter(reader -> ending.contains(reader.assignment)).toList();
            readers.removeAll(ended);
            ended.forEach(Reader::unsubscribe);
        }
    }

    /** Begins a poll: a later {@link #wake} prevents the next sleep. */
    void onPoll()
    {
        isInCallback = false;
        progress.setOpaque(progress.getPlain() + 1);
        if (isWoken)
        {
            isWoken = false;
        }
    }

    /** Delivers records. Each poll starts with the partition after the last one read, so that none starves. */
    int poll(final int limit)
    {
        if (!unannounced.isEmpty() && !isStopped)
        {
            isInCallback = true;
            listener.onAssigned(List.copyOf(unannounced));
            isInCallback = false;
            unannounced.forEach(assignment -> readers.add(new Reader(assignment)));
            unannounced.clear();
        }
        delivered = 0;
        for (int left = readers.size(); left > 0 && delivered < limit && !isStopped; left--)
        {
            turn = (turn + 1) % readers.size();
            readers.get(turn).poll(limit - delivered);
        }
        return delivered;
    }

    /** The subscriptions to wait for. */
    List<Subscription> subscriptions()
    {
        final List<Subscription> open = new ArrayList<>(readers.size());
        for (final Reader reader : readers)
        {
            if (reader.subscription != null)
            {
                open.add(reader.subscription);
            }
        }
        return open;
    }

    /** Sleeps until a subscription may have a record, or until {@link #wake}. It may return early. */
    void await(final List<Subscription> subscriptions, final long maxNs)
    {
        sleeper = Thread.currentThread();
        try
        {
            if (!isWoken)
            {
                RemoteSubscription.awaitAny(subscriptions, maxNs);
            }
        }
        finally
        {
            sleeper = null;
        }
    }

    /** Any thread may call this. */
    void wake()
    {
        isWoken = true;
        LockSupport.unpark(sleeper);
    }

    /** Delivers no record after the current one. Any thread may call this. */
    void stop()
    {
        isStopped = true;
        wake();
    }

    /** Whether the exception of the last poll came from the application. */
    boolean hasCallbackFailed()
    {
        return isInCallback;
    }

    boolean isStopped()
    {
        return isStopped;
    }

    private final class Reader implements CommandHandler
    {
        private final Assignment assignment;
        private Subscription subscription;

        Reader(final Assignment assignment)
        {
            this.assignment = assignment;
        }

        void poll(final int limit)
        {
            if (assignment.isMoved())
            {
                subscribe(assignment.offset());
            }
            try
            {
                if (subscription.poll(limit) == 0)
                {
                    onIdle();
                }
            }
            catch (final LogTruncatedException ex)
            {
                if (isInCallback)
                {
                    throw ex;
                }
                onTruncated(ex);
            }
            catch (final PositionException ex)
            {
                if (isInCallback)
                {
                    throw ex;
                }
                onInvalid(ex);
            }
        }

        private void onInvalid(final PositionException invalid)
        {
            final GroupOffset offset = assignment.offset();
            if (!offset.mayBeAhead() || offset.isForeignTo(topic.partitionLog(assignment.partition()).logId()))
            {
                throw PartitionException.invalidOffset(topic, assignment, invalid);
            }
            System.getLogger("io.synod").log(System.Logger.Level.WARNING, "a consumer of " + topic + " waits for " +
                "record " + offset.sequence() + " of partition " + assignment.partition() + ", which is beyond its " +
                "end, and will skip the records before it");
            subscribe(offset, false);
        }

        private void subscribe(final GroupOffset offset)
        {
            subscribe(offset, !offset.mayBeAhead() || offset.sequence() < PAUSE);
        }

        private void subscribe(final GroupOffset offset, final boolean isChecked)
        {
            unsubscribe();
            final OrderedLog log = topic.partitionLog(assignment.partition());
            final boolean isTarget = AtomicAppender.isTarget(topic.known().info().options());
            final CommandHandler handler = isTarget ? AtomicAppender.unwrap(log, this) : this;
            subscription =
                isChecked ? log.subscribe(offset.position(), handler) : log.subscribe(offset.sequence(), handler);
            assignment.onSubscribed();
        }

        void unsubscribe()
        {
            final Subscription ended = subscription;
            subscription = null;
            if (ended != null)
            {
                ended.close();
            }
        }

        private void onIdle()
        {
            if (subscription.isClosed())
            {
                throw new SynodException(Reason.CLOSED, "the client or node of " + topic + " was closed");
            }
        }

        private void onTruncated(final LogTruncatedException truncation)
        {
            if (assignment.nextSequence() != GroupKeys.BEGINNING)
            {
                throw PartitionException.truncated(topic, assignment.partition(), truncation);
            }
            subscribe(GroupOffset.of(LogPosition.UNKNOWN_LOG, truncation.firstSequence()));
            wake();
        }

        @Override
        public void onCommand(
            final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
            final int length)
        {
            // After any of these, the subscription is replaced or closed, so it does not matter that it moves on.
            if (isStopped || assignment.isMoved() || !assignment.isHeld())
            {
                wake();
                return;
            }
            assignment.advanceTo(sequence);
            final TopicRecord<T> record = decode(sequence, timeNs, buffer, offset, length);
            isInCallback = true;
            onRecord.accept(record);
            isInCallback = false;
            if (!assignment.isMoved())
            {
                assignment.advancePast(sequence, timeNs);
            }
            delivered++;
            progress.setOpaque(progress.getPlain() + 1);
        }

        private TopicRecord<T> decode(
            final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
        {
            try
            {
                final RecordFormat parts = RecordFormat.decode(buffer, offset, length);
                final T value = parts.value() == null ? null :
                    Objects.requireNonNull(codec.decode(parts.value()), "the codec returned null");
                final int logId = topic.partitionLog(assignment.partition()).logId();
                return new TopicRecord<>(assignment.partition(), logId, sequence, timeNs, parts, value);
            }
            catch (final Exception ex)
            {
                if (ex instanceof InterruptedException)
                {
                    Thread.currentThread().interrupt();
                }
                throw PartitionException.undecodable(topic, new RecordId(assignment.partition(), sequence), ex);
            }
        }
    }
}
