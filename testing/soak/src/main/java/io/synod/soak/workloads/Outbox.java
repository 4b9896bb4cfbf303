// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.workloads;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Future;

import io.synod.Codec;
import io.synod.node.SynodClient;
import io.synod.topics.NumberedProducer;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Runs a numbered producer that repeatedly simulates a crash. The producer closes with a record in flight, is opened
 * again under the same name, and resends its last records.
 */
final class Outbox implements Workload
{
    private static final String TOPIC = "outbox";
    private static final int ROUND = 4;
    private static final Grant GRANT = new Grant("outbox",
        "--grant produce=" + TOPIC + " --grant consume=" + TOPIC);

    @Override
    public List<Grant> grants()
    {
        return List.of(GRANT);
    }

    @Override
    public List<String> creationCommands()
    {
        return List.of("topic create " + TOPIC + " --partitions 2");
    }

    @Override
    public List<String> logs()
    {
        return List.of(TOPIC + "/");
    }

    @Override
    public void start(final Application application)
    {
        application.run(TOPIC, new Relay(application)::run);
    }

    @Override
    public Map<String, List<String>> audit(final Application application, final SynodClient auditor) throws Exception
    {
        return Map.of(TOPIC, Orders.readAll(auditor, TOPIC));
    }

    /** The producer's loop. */
    private static final class Relay
    {
        private final Application application;
        private long lastNumber;

        Relay(final Application application)
        {
            this.application = application;
        }

        /**
         * Sends records until a permanent error, such as the one that follows a restore from a backup. The next call
         * resends nothing, because the ledger expects the records that a restore has lost to stay lost.
         */
        void run() throws Exception
        {
            final Topic topic = Orders.open(application.client(GRANT), TOPIC);
            final NavigableMap<Long, String> recent = new TreeMap<>();
            while (true)
            {
                try (NumberedProducer<String> producer =
                    topic.openProducer(Application.setting("instance"), Codec.utf8()))
                {
                    sendRound(topic, producer, recent);
                }
                catch (final Exception ex)
                {
                    Task.retryAfter(TOPIC, ex);
                    Thread.sleep(1000);
                }
            }
        }

        private void sendRound(
            final Topic topic, final NumberedProducer<String> producer, final NavigableMap<Long, String> recent)
            throws Exception
        {
            for (final Map.Entry<Long, String> each : recent.entrySet())
            {
                await(each.getValue(), send(producer, each.getKey(), each.getValue()));
            }
            recent.clear();
            for (int count = 1; count <= ROUND; count++)
            {
                Thread.sleep(700);
                final String id = application.newId();
                recent.put(++lastNumber, id);
                Event.SENT.report(TOPIC, id, TOPIC + "/" + topic.partitionOf(id.getBytes(UTF_8)));
                final Future<?> sent = send(producer, lastNumber, id);
                if (count < ROUND)
                {
                    await(id, sent);
                }
            }
        }

        private static Future<?> send(final NumberedProducer<String> producer, final long number, final String id)
            throws InterruptedException
        {
            return producer.send(number, ProducerRecord.of(id, id));
        }

        private static void await(final String id, final Future<?> sent) throws Exception
        {
            Application.await(sent);
            Event.ACKNOWLEDGED.report(TOPIC, id);
        }
    }
}
