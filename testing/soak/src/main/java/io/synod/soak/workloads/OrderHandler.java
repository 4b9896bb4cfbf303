// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.synod.Codec;
import io.synod.LogPosition;
import io.synod.topics.Assignment;
import io.synod.topics.AssignmentListener;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.PartitionException;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;

/**
 * Consumes the orders topic, and handles each order exactly once. To do so, it stores the results together with its
 * position in the orders' partition, in one atomic write.
 */
final class OrderHandler
{
    /** Stores results and a position atomically. */
    interface ResultWriter
    {
        /** Returns false, and writes nothing, if the position stored for {@code log} is not {@code expected}. */
        boolean write(List<String> ids, String log, LogPosition expected, LogPosition next) throws Exception;
    }

    private final Function<String, Future<LogPosition>> reader;
    private final ResultWriter writer;
    private final Map<Integer, LogPosition> stored = new HashMap<>();

    /** Given a partition's log name, {@code reader} returns the stored position. */
    OrderHandler(final Function<String, Future<LogPosition>> reader, final ResultWriter writer)
    {
        this.reader = reader;
        this.writer = writer;
    }

    /**
     * Consumes the orders until the writer finds an unexpected stored position. The calling task then starts again at
     * the stored positions. The task's name must equal {@code group}.
     */
    void consume(final Application application, final String group) throws Exception
    {
        final AssignmentListener seeker = new AssignmentListener()
        {
            @Override
            public void onAssigned(final List<Assignment> assignments)
            {
                try
                {
                    for (final Assignment assignment : assignments)
                    {
                        final LogPosition position =
                            Application.await(reader.apply(Orders.logOf(assignment.partition())));
                        stored.put(assignment.partition(), position);
                        assignment.seek(position);
                    }
                }
                catch (final Exception ex)
                {
                    throw new IllegalStateException("cannot seek", ex);
                }
            }
        };
        final List<TopicRecord<String>> orders = new ArrayList<>();
        try (TopicConsumer consumer = Orders.open(application.client(Orders.CONSUMER), Orders.TOPIC).consumer(
            ConsumerOptions.group(group).withManualCommit().withListener(seeker), Codec.utf8(), orders::add))
        {
            while (handleAll(orders))
            {
                orders.clear();
                poll(consumer, application.task(group));
            }
        }
    }

    private boolean handleAll(final List<TopicRecord<String>> orders) throws Exception
    {
        for (final List<TopicRecord<String>> batch :
            orders.stream().collect(Collectors.groupingBy(TopicRecord::partition)).values())
        {
            final TopicRecord<String> last = batch.get(batch.size() - 1);
            final LogPosition next = last.logPosition();
            final LogPosition expected = stored.put(last.partition(), next);
            final List<String> ids = batch.stream().map(TopicRecord::value).toList();
            if (!writer.write(ids, Orders.logOf(last.partition()), expected, next))
            {
                return false;
            }
        }
        // Let orders accumulate. Larger batches use less CPU, which matters on a slow machine.
        Thread.sleep(700);
        return true;
    }

    private static void poll(final TopicConsumer consumer, final Task task) throws InterruptedException
    {
        try
        {
            consumer.poll(200, Duration.ofSeconds(1));
        }
        catch (final PartitionException ex)
        {
            // The error names the sequence at which to resume. The next write replaces the stored position.
            task.stop(ex);
            consumer.assignment(ex.partition()).ifPresent(assignment -> assignment.seek(ex.resumeSequence()));
        }
    }
}
