// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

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

    /** Returns false if the stored position has changed, so that nothing was written. */
    boolean handle(TopicRecord<String> order) throws Exception;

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
        final Deque<TopicRecord<String>> orders = new ArrayDeque<>();
        try (TopicConsumer consumer = Orders.open(application.client(Orders.CONSUMER), Orders.TOPIC).consumer(
            ConsumerOptions.group(group).withManualCommit().withListener(seeker), Codec.utf8(), orders::add))
        {
            while (orders.isEmpty() || handle(orders.remove()))
            {
                if (orders.isEmpty())
                {
                    poll(consumer, application.task(group));
                }
            }
        }
    }

    private static void poll(final TopicConsumer consumer, final Task task) throws InterruptedException
    {
        try
        {
            consumer.poll(10, Duration.ofSeconds(1));
        }
        catch (final PartitionException ex)
        {
            // The error says where to continue. The next result then replaces the stored position.
            task.stop(ex);
            consumer.assignment(ex.partition()).ifPresent(assignment -> assignment.seek(ex.resumeSequence()));
        }
    }
}
