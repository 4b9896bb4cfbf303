// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Runs each case of "As in Kafka" in docs/reference/limits.md against a real Kafka broker and against Synod. Both must
 * give the result that the page has.
 */
@Tag("kafka-apps")
@Tag("slow")
@Tag("once")
class AsInKafkaTest
{
    private static final Path PAGE = Path.of("../../docs/reference/limits.md");
    private static final List<Case> CASES = List.of(
        new Case("`acks=0`", RecordCases::unacknowledged),
        new Case("A producer without idempotence", RecordCases::resent),
        new Case("A consumer that is slower", RecordCases::missedTombstone),
        new Case("A consumer that retention overtakes", RecordCases::overtaken),
        new Case("`compact,delete`", RecordCases::expiredKey),
        new Case("Added partitions", RecordCases::addedPartition),
        new Case("A consumer that outlives its topic", RecordCases::recreated),
        new Case("With version 1", TransactionCases::delayedBatch),
        new Case("Of two open transactions", TransactionCases::rivalOffsets),
        new Case("A search by time", TransactionCases::searchByTime),
        new Case("Spring", TransactionCases::springTimeout),
        new Case("A consumer that ignores leader epochs", RecordCases::restored));

    @FunctionalInterface
    private interface Experiment
    {
        String run(Trial trial) throws Exception;
    }

    /** {@code title} is the beginning of the case's row on the page. */
    private record Case(String title, Experiment experiment)
    {
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void kafkaAndSynodGiveTheResultsInTheManual(@TempDir final Path directory) throws Exception
    {
        assumeTrue(Boolean.getBoolean("synod.long"), "waits for retention and timeouts: only in long form");
        final List<String> page = Files.readAllLines(PAGE);
        try (Subject kafka = new Subject.Kafka(directory); Subject synod = new Subject.Synod(directory))
        {
            assertAll(CASES.stream().map(each -> () -> compare(each, kafka, synod, page)));
        }
    }

    private static void compare(final Case tried, final Subject kafka, final Subject synod, final List<String> page)
        throws Exception
    {
        final String name = "case" + CASES.indexOf(tried);
        final String result = tried.experiment.run(new Trial(kafka, name));
        System.out.println("Kafka: " + tried.title + ": " + result);
        assertEquals(result, tried.experiment.run(new Trial(synod, name)), tried.title);
        assertTrue(page.stream().anyMatch(row -> row.startsWith("| " + tried.title) && row.endsWith(result + " |")),
            "the page lacks the result of " + tried.title + ": " + result);
    }
}
