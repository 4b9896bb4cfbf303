// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.kafka;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.synod.bench.load.RunFailure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class KafkaToolsTest
{
    private static final String PRODUCED =
        "300 records sent, 60.0 records/sec (0.01 MB/sec), 3.0 ms avg latency, 9.0 ms max latency.\t" +
        "1000 records sent, 125.500000 records/sec (0.01 MB/sec), 3.00 ms avg latency, 9.00 ms max latency, " +
        "2 ms 50th, 5 ms 95th, 8 ms 99th, 9 ms 99.9th.\t";
    private static final String CONSUMED =
        "2026-01-01 10:00:00:000, 2026-01-01 10:00:04:000, 0.0954, 0.0238, 1000, 250.0000, 3500, 500, 0.1907, " +
        "2000.0000\t\tconsumer-metrics:incoming-byte-rate:{client-id=perf-consumer-client}   : 7.000\t" +
        "consumer-metrics:incoming-byte-total:{client-id=perf-consumer-client}  : 110000.000\t";

    @Test
    void theRatesAreThoseOfTheWholeRunWithoutTheTimeToJoinTheGroup()
    {
        assertEquals(125.5, KafkaTools.produced(1000, PRODUCED));
        assertEquals(new KafkaTools.Read(2000, 110_000), KafkaTools.consumed(1000, CONSUMED));
    }

    @Test
    void aToolThatEndsEarlyFailsTheRun()
    {
        assertThrows(RunFailure.class, () -> KafkaTools.produced(1001, PRODUCED));
        assertThrows(RunFailure.class, () -> KafkaTools.produced(300, PRODUCED.split("\t")[0]));
        assertThrows(RunFailure.class, () -> KafkaTools.consumed(1001, CONSUMED));
    }

    @Test
    void theTablesHaveMediansRatiosAndRanges()
    {
        final KafkaToolResults results = new KafkaToolResults(
            List.of("kafka-gateway", "kafka"), List.of(KafkaToolLoad.LARGE), List.of(
            sample("kafka-gateway", 1, 10_000), sample("kafka-gateway", 2, 30_040), sample("kafka-gateway", 3, 90_000),
            sample("kafka", 2, 20_000)));

        assertTrue(results.medians().contains("| Produced per second | 1 KiB | 30,000 | 20,000 | 1.50 |\n"));
        assertTrue(results.medians().contains("| Fetched, MiB | 1 KiB | | | |\n"));
        assertTrue(results.ranges().contains("| 1 KiB | 10,000 to 90,000 | 20,000 to 20,000 |\n"));
    }

    private static KafkaToolResults.Sample sample(final String contender, final int round, final double produced)
    {
        return new KafkaToolResults.Sample(contender, KafkaToolLoad.LARGE, round, 0,
            Map.of(KafkaToolResults.Figure.PRODUCED, produced, KafkaToolResults.Figure.FETCHED, Double.NaN));
    }
}
