// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.List;
import java.util.Map;

import io.synod.Codec;
import io.synod.node.SynodClient;
import io.synod.topics.TopicListener;

/** A consumer group whose handler sometimes fails. Each order must be handled, or be in the dead-letter topic. */
final class DeadLetters implements Workload
{
    static final String GROUP = "inspection";

    private static final String TOPIC = "rejects";
    private static final Grant GRANT = new Grant("inspector",
        "--grant produce=" + TOPIC + " --grant consume=" + TOPIC + ":" + GROUP);

    @Override
    public List<Grant> grants()
    {
        return List.of(Orders.CONSUMER, GRANT);
    }

    @Override
    public List<String> creationCommands()
    {
        return List.of("topic create " + TOPIC + " --partitions 1");
    }

    @Override
    public List<String> logs()
    {
        return List.of(Orders.TOPIC + "/", TOPIC + "/");
    }

    @Override
    public void start(final Application application)
    {
        application.consume(GROUP, Orders.TOPIC, () ->
        {
            // The first listener stops only the partition that has failed, and reports the failure only as text. If
            // that failure was unexpected, run a second listener, which stops entirely and throws an exception for the
            // operator.
            for (final boolean isConfined : List.of(true, false))
            {
                new Inspector(Orders.open(application.client(GRANT), TOPIC), isConfined)
                    .consume(Orders.open(application.client(Orders.CONSUMER), Orders.TOPIC));
            }
        });
        application.run(TOPIC, () ->
        {
            try (TopicListener listener = Orders.open(application.client(GRANT), TOPIC).listen(
                GROUP, Codec.utf8(), letter -> Event.DELIVERED.report(GROUP, letter.value())))
            {
                listener.completion().get();
            }
        });
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor)
    {
        return Map.of();
    }
}
