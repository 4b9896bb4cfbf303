// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** A stateful Kafka Streams application with {@code exactly_once_v2}, and the default timeouts. */
@Tag("kafka-apps")
@Tag("slow")
@Tag("once")
class StreamsTest
{
    @TempDir
    Path directory;

    @Test
    void aNewInstanceContinuesFromTheCompactedChangelog() throws Exception
    {
        final List<WordCount> instances = new ArrayList<>();
        try (EmbeddedKafka kafka = EmbeddedKafka.start(); WordTally tally =
            new WordTally(kafka.bootstrapServers(), () -> instances.forEach(each -> each.failure.getNow(null))))
        {
            try (WordCount first = new WordCount(kafka.bootstrapServers(), directory + "/first"))
            {
                instances.add(first);
                // Two commits, so that the changelog has values to remove.
                for (int round = 0; round < 2; round++)
                {
                    tally.sendWords(200);
                    tally.awaitExactCounts();
                }
            }
            tally.compactChangelog();
            try (WordCount second = new WordCount(kafka.bootstrapServers(), directory + "/second"))
            {
                instances.add(second);
                tally.sendWords(200);
                tally.awaitExactCounts();
            }
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.HOURS)
    void theCountsAreExactWhileMembersAndInstancesAreKilledAndPaused() throws Exception
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "waits for the clients' default timeouts: only in long form");
        try (FaultRounds cluster = new FaultRounds(directory, WordCount.class, WordCount.ID);
            WordTally tally = new WordTally(cluster.servers, cluster::requireNoFailure))
        {
            cluster.run(tally::awaitProgress);
            tally.awaitExactCounts();
            cluster.stopInstances();

            tally.compactChangelog();
            cluster.startInstanceWithoutState();
            tally.sendWords(200);
            tally.awaitExactCounts();
            System.out.println(tally.total() + " words are counted exactly");
        }
    }
}
