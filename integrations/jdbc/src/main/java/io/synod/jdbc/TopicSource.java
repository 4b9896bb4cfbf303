// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;

import io.synod.Codec;
import io.synod.LogPosition;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.topics.Assignment;
import io.synod.topics.AssignmentListener;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.PartitionException;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;
import io.synod.topics.compaction.Compaction;

/** Reads those partitions of a topic that the consumer group assigns to this instance of the sink. */
final class TopicSource<T> extends Source<TopicRecord<T>> implements AssignmentListener
{
    /** A sequence that no partition will reach. A partition is paused by seeking to it. */
    private static final long NEVER = 1L << 60;
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private volatile Topic topic;
    private final ConsumerOptions options;
    private final Codec<T> codec;
    private final Map<Integer, Assignment> assignments = new HashMap<>();
    /** The offsets that have not been committed to the group yet. */
    private final Map<Integer, Long> unreported = new HashMap<>();
    /** The sequence after the last item of each partition, or where it was last positioned. */
    private final Map<Integer, Long> nextSequences = new HashMap<>();
    private long reportedAtNs = System.nanoTime();
    private Receiver<TopicRecord<T>> receiver;
    private TopicConsumer consumer;

    TopicSource(final Topic topic, final ConsumerOptions options, final Codec<T> codec)
    {
        this.topic = topic;
        this.options = options;
        this.codec = codec;
    }

    @Override
    int partitions()
    {
        return topic.partitions();
    }

    /** Asks the topic for the log, which throws for an unknown partition but finds one that was just added. */
    @Override
    void requirePartition(final int partition)
    {
        topic.partitionLog(partition);
    }

    @Override
    OrderedLog log(final int partition)
    {
        return topic.partitionLog(partition);
    }

    @Override
    boolean isCompacted()
    {
        return Compaction.isOn(topic.info().options());
    }

    @Override
    void open(final Receiver<TopicRecord<T>> newReceiver) throws InterruptedException
    {
        receiver = newReceiver;
        assignments.clear();
        unreported.clear();
        consumer = topic.consumer(options.withManualCommit().withListener(this), counting(codec), record ->
            add(record.partition(), new Item<>(record.sequence(), record.logPosition().timeNs(), record, null)));
    }

    private void add(final int partition, final Item<TopicRecord<T>> item)
    {
        nextSequences.put(partition, item.sequence() + 1);
        receiver.onItem(partition, item);
    }

    /**
     * Moves the offsets past the commands that the consumer has skipped, such as markers and compacted records.
     * No record may ever follow them, and they would count as lag, and as lost records once retention deletes them.
     */
    private void passSkipped()
    {
        assignments.forEach((partition, assignment) ->
        {
            final LogPosition position = assignment.position();
            if (position.nextSequence() > Math.max(1, nextSequences.get(partition)))
            {
                add(partition, new Item<>(position.nextSequence() - 1, position.timeNs(), null, null));
            }
        });
    }

    @Override
    void reopen(final NamedLogs logs) throws InterruptedException
    {
        final Topic restored = await(Topics.on(logs).open(topic.name()));
        if (restored.partitions() < topic.partitions())
        {
            throw new SynodException(Reason.NO_SUCH_LOG, "the " + topic + " of the new cluster has " +
                restored.partitions() + " partitions instead of " + topic.partitions());
        }
        topic = restored;
    }

    @Override
    public void onAssigned(final List<Assignment> gained)
    {
        for (final Assignment assignment : gained)
        {
            assignments.put(assignment.partition(), assignment);
            pause(assignment.partition());
            receiver.onAssigned(assignment.partition());
        }
    }

    @Override
    public void onRevoked(final List<Assignment> lost)
    {
        report();
        for (final Assignment assignment : lost)
        {
            assignments.remove(assignment.partition());
            receiver.onRevoked(assignment.partition());
        }
    }

    @Override
    int poll(final int limit, final Duration timeout) throws InterruptedException
    {
        if (System.nanoTime() - reportedAtNs >= REPORT_INTERVAL_NS)
        {
            report();
            passSkipped();
        }
        try
        {
            return consumer.poll(limit, timeout);
        }
        catch (final PartitionException ex)
        {
            onFailure(ex.partition(), ex);
            return 0;
        }
    }

    private void onFailure(final int partition, final PartitionException failure)
    {
        if (failure.reason() == Reason.TRUNCATED && failure.resumeSequence() == Offset.OLDEST)
        {
            receiver.onTombstonesRemoved(partition, failure.sequence());
        }
        else if (failure.reason() == Reason.TRUNCATED)
        {
            receiver.onTruncated(partition, failure.resumeSequence());
        }
        else if (failure.reason() == Reason.INVALID_POSITION && failure.getCause() instanceof PositionException invalid)
        {
            // Report no offsets to the group, because those of the other partitions are probably invalid too.
            unreported.clear();
            receiver.onInvalid(partition, invalid);
        }
        else
        {
            final Offset after = Positions.before(log(partition), failure.resumeSequence());
            receiver.onItem(partition, new Item<>(failure.sequence(), after.lastTimeNs(), null, failure));
            seek(partition, after.position());
        }
    }

    /** Commits the offsets to the group. They serve only to show the lag, so a failed commit does no harm. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private void report()
    {
        try
        {
            unreported.forEach((partition, nextSequence) -> assignments.get(partition).commit(nextSequence));
        }
        catch (final SynodException ex)
        {
            SinkTask.LOGGER.log(System.Logger.Level.DEBUG, "cannot report offsets to the group", ex);
        }
        unreported.clear();
        reportedAtNs = System.nanoTime();
    }

    @Override
    void seek(final int partition, final long sequence)
    {
        assignments.get(partition).seek(sequence);
        nextSequences.put(partition, sequence);
    }

    @Override
    void seek(final int partition, final LogPosition position)
    {
        assignments.get(partition).seek(position);
        nextSequences.put(partition, position.nextSequence());
    }

    @Override
    void pause(final int partition)
    {
        seek(partition, NEVER);
    }

    @Override
    void onOffset(final int partition, final long nextSequence)
    {
        unreported.put(partition, nextSequence);
    }

    @Override
    void close()
    {
        final TopicConsumer ended = consumer;
        consumer = null;
        CloseHelper.close(ended);
    }
}
