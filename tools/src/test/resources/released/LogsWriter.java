// SPDX-License-Identifier: Apache-2.0
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.node.SynodClient;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.EncodedRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.transactions.PartitionedStore;

/**
 * Wrote each logs-RELEASE.zip, with that release. The member ran with the options of ReleasedLogsTest. Afterwards,
 * 'synod backup' wrote the directory 'backup', and the member was killed, which left the directory 'data'.
 */
public final class LogsWriter
{
    public static void main(final String[] args) throws Exception
    {
        try (SynodClient client = SynodClient.builder(args[0]).connect())
        {
            final Topics topics = Topics.on(client.logs());
            final Topic orders = topics.create("orders", 3).get();
            final PartitionedStore bank =
                PartitionedStore.create(client.logs(), "bank", LogOptions.defaults(), "m").get();
            final AtomicAppender mover = AtomicAppender.open(client.logs(), "mover").get();
            final Topic invoices = topics.create("invoices", 2, mover.targetOptions(LogOptions.defaults())).get();
            client.logs().create("copies", mover.targetOptions(LogOptions.defaults())).get();
            for (int i = 0; i < 60; i++)
            {
                final String number = Integer.toString(i);
                orders.producer(Codec.utf8()).send("key" + i % 7, number, Map.of("header", number)).get();
                bank.transact(tx ->
                {
                    List.of("a", "n", "z").forEach(prefix -> tx.put(prefix + number, number));
                    return null;
                });
                final EncodedRecord invoice = invoices.producer(Codec.utf8()).encode("key" + i % 7, number, Map.of());
                mover.append(new AtomicBatch().add(invoice.log(), invoice.command())
                    .add("copies", number.getBytes(StandardCharsets.UTF_8)).moveOffset("source", i, i + 1)).get();
                if (i == 19)
                {
                    // What comes before is in snapshots, and what follows only in the journals.
                    consume(orders, "audit");
                    consume(orders, "billing");
                    for (final LogInfo log : client.logs().list("").get())
                    {
                        System.out.println(log.name() + ": " +
                            client.admin(log.name()).takeSnapshot(0, Duration.ofSeconds(30)));
                    }
                }
                if (i == 39)
                {
                    consume(orders, "billing");
                    bank.split("t").get();
                }
            }
        }
    }

    private static void consume(final Topic topic, final String group) throws Exception
    {
        final AtomicInteger count = new AtomicInteger();
        try (TopicConsumer consumer = topic.consumer(
            ConsumerOptions.group(group), Codec.utf8(), record -> count.incrementAndGet()))
        {
            while (count.get() < 20)
            {
                consumer.poll(20, Duration.ofSeconds(1));
            }
            consumer.commit().get();
        }
    }
}
