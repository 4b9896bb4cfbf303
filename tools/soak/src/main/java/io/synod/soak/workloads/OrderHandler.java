// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import io.synod.Codec;
import io.synod.topics.Assignment;
import io.synod.topics.AssignmentListener;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.PartitionException;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;

/** Handles each order once, by storing its position together with its results. */
interface OrderHandler
{
    /** Reads the stored position of a partition, and seeks there. */
    void seek(Assignment assignment) throws Exception;

    /**
     * Handles consecutive orders of one partition.
     *
     * @param last the last of the orders.
     * @return false if the stored position has changed, so that nothing was written.
     */
    boolean handle(List<String> ids, TopicRecord<String> last) throws Exception;

    /**
     * Consumes the orders until a record cannot be handled. The caller, a task with the group's name, then starts again
     * at the stored positions.
     */
    default void consume(final Application application, final String group) throws Exception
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
                        seek(assignment);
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
            if (!handle(batch.stream().map(TopicRecord::value).toList(), batch.get(batch.size() - 1)))
            {
                return false;
            }
        }
        // Larger batches use less CPU on a slow machine.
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
            // The error names the sequence at which to resume. The next result then replaces the stored position.
            task.stop(ex);
            consumer.assignment(ex.partition()).ifPresent(assignment -> assignment.seek(ex.resumeSequence()));
        }
    }
}
