// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.messaging.AtomicAppender;
import io.synod.node.SynodClient;
import io.synod.soak.ledger.Guarantee;
import io.synod.soak.ledger.RecoveryReport;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Producer;
import io.synod.topics.TopicListener;
import io.synod.topics.Topics;

/**
 * Copies each order into another topic exactly once, with {@code Topic.transform}.
 */
public final class Copies implements Workload
{
    public static final String GROUP = "copier";

    private static final String APPENDER = "copying/appender";
    private static final String COPIES = "copying/copies";
    private static final Grant GRANT = new Grant("copier",
        "--grant append,read=" + APPENDER + " --grant produce=" + COPIES + " --grant consume=" + COPIES);

    @Override
    public List<Grant> grants()
    {
        return List.of(Orders.CONSUMER, GRANT);
    }

    @Override
    public void create(final Application application, final NamedLogs logs) throws Exception
    {
        final AtomicAppender appender = AtomicAppender.open(logs, APPENDER).get(2, TimeUnit.MINUTES);
        Topics.on(logs).create(COPIES, 1, appender.targetOptions(LogOptions.defaults())).get(2, TimeUnit.MINUTES);
    }

    @Override
    public List<String> logs()
    {
        return List.of(Orders.TOPIC + "/", APPENDER, COPIES + "/");
    }

    @Override
    public void start(final Application application)
    {
        Event.EXPECT.report(COPIES, Orders.TOPIC, Guarantee.EXACTLY_ONCE);
        application.run(GROUP, () ->
        {
            final SynodClient client = application.client(GRANT);
            final AtomicAppender appender = Application.await(AtomicAppender.open(client.logs(), APPENDER));
            final Producer<String> copies = Orders.open(client, COPIES).producer(Codec.utf8());
            try (TopicListener listener = Orders.open(application.client(Orders.CONSUMER), Orders.TOPIC).transform(
                ConsumerOptions.group(GROUP), Codec.utf8(), appender,
                order -> List.of(copies.encode(order.key(), order.value(), Map.of()))))
            {
                listener.completion().get();
            }
        });
    }

    @Override
    public void correct(final SynodClient auditor, final RecoveryReport report) throws Exception
    {
        Processor.announceRepeats(auditor, COPIES, report);
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        return Map.of(COPIES, Orders.readAll(auditor, COPIES));
    }
}
