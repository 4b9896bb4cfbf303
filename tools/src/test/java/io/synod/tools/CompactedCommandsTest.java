// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testing.LocalCluster;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands that create, alter, describe and fill a compacted topic. */
@Tag("slow")
@Tag("once")
@Timeout(300)
class CompactedCommandsTest
{
    private static LocalCluster cluster;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = LocalCluster.builder(1).namedLogs().start();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static void expect(final int exitCode, final String command, final String... texts)
    {
        final Run run = Processes.synod((command + " --timeout 100s --members " + cluster.members()).split(" "));
        final String output = (run.out() + run.err()).replaceAll(" +", " ");
        assertTrue(run.exitCode() == exitCode && Stream.of(texts).allMatch(output::contains), command + ": " + run);
    }

    @Test
    void aCompactedTopicIsCreatedAlteredAndFilled(@TempDir final Path directory) throws IOException
    {
        final String create = "topic create stock --partitions 1 --compact --retention-age 7d";
        expect(0, create, "compacted, 7 days");
        expect(0, create);
        expect(0, "topic alter stock --compaction cleanup.policy=compact --compaction delete.retention.ms=5",
            "retention-age 7 days -> none", "delete.retention.ms default -> 5");
        final String cap = "topic alter stock --retention-max-bytes 1g";
        expect(1, cap, "would delete the only record of a key");
        expect(0, cap + " --compaction cleanup.policy=compact,delete", "retention-max-bytes none -> 1.0 GiB");
        expect(0, "topic alter stock --compaction cleanup.policy=compact", "retention-max-bytes 1.0 GiB -> none");
        expect(2, "topic alter stock --compaction segment.ms=soon", "segment.ms=soon is not valid");

        final String produce = "topic produce stock --file " + Files.writeString(directory.resolve("in"), "fig:none\n");
        expect(2, produce, "each record needs a key");
        expect(0, produce + " --separator : --null-value none");
        expect(0, "topic consume stock --limit 1", "fig \\N");
        Processes.awaitOutput(
            0, "are not compacted yet\n", "topic", "describe", "stock", "--members", cluster.members());
    }

    @Test
    void anExistingTopicMustBeConverted()
    {
        expect(0, "topic create plain --partitions 1");
        expect(1, "topic create plain --partitions 1 --compaction cleanup.policy=compact", "synod topic compact");
        expect(1, "topic alter plain --compact", "synod topic compact plain");
        expect(2, "topic create other --partitions 1 --compaction cleanup.policy=delete", "only stops the compaction");
    }
}
