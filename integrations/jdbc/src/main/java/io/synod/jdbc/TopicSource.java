// SPDX-License-Identifier: Apache-2.0
package io.synod.jdbc;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.synod.Codec;
import io.synod.OrderedLog;
import io.synod.failure.Reason;
import io.synod.topics.Assignment;
import io.synod.topics.AssignmentListener;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.PartitionException;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;

/** The partitions of a topic that its consumer group assigns to this instance. */
final class TopicSource<T> extends Source<TopicRecord<T>> implements AssignmentListener
{
    /** A partition is paused by reading from a sequence that it will never reach. */
    private static final long NEVER = 1L << 60;
    private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final Topic topic;
    private final ConsumerOptions options;
    private final Codec<T> codec;
    private final Map<Integer, Assignment> assignments = new HashMap<>();
    /** Offsets that the group has not been given yet. */
    private final Map<Integer, Long> unreported = new HashMap<>();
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

    @Override
    OrderedLog log(final int partition)
    {
        return topic.partitionLog(partition);
    }

    @Override
    void open(final Receiver<TopicRecord<T>> newReceiver) throws InterruptedException
    {
        receiver = newReceiver;
        consumer = topic.consumer(options.withManualCommit().withListener(this), counting(codec), record ->
        {
            final long timeNs = ChronoUnit.NANOS.between(Instant.EPOCH, record.time());
            receiver.onItem(record.partition(), new Item<>(record.sequence(), timeNs, record, null));
        });
    }

    @Override
    public void onAssigned(final List<Assignment> gained)
    {
        for (final Assignment assignment : gained)
        {
            assignments.put(assignment.partition(), assignment);
            assignment.seek(NEVER);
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
        }
        try
        {
            return consumer.poll(limit, timeout);
        }
        catch (final PartitionException ex)
        {
            if (ex.reason() == Reason.TRUNCATED)
            {
                receiver.onTruncated(ex.partition(), ex.resumeSequence());
            }
            else
            {
                receiver.onItem(ex.partition(), new Item<>(ex.sequence(), Offset.NO_TIME, null, ex));
                seek(ex.partition(), ex.resumeSequence());
            }
            return 0;
        }
    }

    /** The group's offsets only show the lag, so a failed commit does no harm. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private void report()
    {
        unreported.forEach((partition, nextSequence) -> assignments.get(partition).commit(nextSequence));
        unreported.clear();
        reportedAtNs = System.nanoTime();
    }

    @Override
    void seek(final int partition, final long sequence)
    {
        assignments.get(partition).seek(sequence);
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
        if (consumer != null)
        {
            consumer.close();
        }
    }
}
