// SPDX-License-Identifier: Apache-2.0
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.node.SynodClient;
import io.synod.topics.NumberedProducer;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topics;

/**
 * Wrote what is new in logs-0.2.0.zip, with release 0.2.0, after LogsWriter. The member also had the option zone=east.
 * The numbers 1 to 10 are in snapshots, and 11 to 20 only in the journals.
 */
public final class ProducersWriter
{
    public static void main(final String[] args) throws Exception
    {
        try (SynodClient client = SynodClient.builder(args[0]).connect())
        {
            final Topics topics = Topics.on(client.logs());
            topics.create("customers", 1).get();
            topics.increasePartitions("customers", 2).get();
            topics.alter("customers", options -> options.withRetentionMaxBytes(1L << 30)).get();
            client.logs().create("ledger", LogOptions.defaults()).get();
            final List<OrderedLog> logs = List.of(client, client.log("ledger"));
            for (final int first : new int[] {1, 11})
            {
                for (final OrderedLog log : logs)
                {
                    try (LogProducer producer = log.openProducer("importer").get())
                    {
                        for (int i = first; i < first + 10; i++)
                        {
                            producer.append(i, Integer.toString(i).getBytes(StandardCharsets.UTF_8)).get();
                        }
                    }
                }
                try (NumberedProducer<String> producer =
                    topics.open("customers").get().openProducer("importer", Codec.utf8()))
                {
                    for (int i = first; i < first + 10; i++)
                    {
                        producer.send(i, ProducerRecord.of("key" + i, i % 5 == 0 ? null : Integer.toString(i))
                            .withTimestamp(Instant.ofEpochMilli(i))).get();
                    }
                }
                if (first == 1)
                {
                    System.out.println(client.admin().takeSnapshot(0, Duration.ofSeconds(30)));
                    for (final LogInfo log : client.logs().list("").get())
                    {
                        if (log.name().matches("ledger|customers/.*"))
                        {
                            System.out.println(client.admin(log.name()).takeSnapshot(0, Duration.ofSeconds(30)));
                        }
                    }
                }
            }
        }
    }
}
