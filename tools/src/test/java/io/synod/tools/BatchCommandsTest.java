// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.protocol.ConfigException;
import io.synod.testing.LocalCluster;
import io.synod.tools.Processes.Run;
import io.synod.tools.backup.RestorePoints;
import io.synod.tools.backup.StoredBackup;
import io.synod.topics.Producer;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands that meet a topic's stored batches. */
@Tag("slow")
@Tag("once")
@Timeout(300)
class BatchCommandsTest
{
    @TempDir
    private static Path directory;
    private static LocalCluster cluster;

    /** The partition gets two batches of 20 records, an empty command, a batch, and another empty command. */
    @BeforeAll
    static void start() throws Exception
    {
        cluster = LocalCluster.builder(1).namedLogs().start();
        expect(0, "topic create orders --partitions 1 --batches true");
        final Topic topic = Topics.on(cluster.node(0).logs()).open("orders").get();
        final Producer<String> producer = topic.producer(Codec.utf8()).withCompression("gzip");
        for (final int first : List.of(1, 21, 42))
        {
            producer.sendAll(IntStream.range(first, first + 20)
                .mapToObj(number -> ProducerRecord.of("k", "order" + number)).toList()).get();
            if (first > 1)
            {
                topic.partitionLog(0).append(new byte[0]).get();
            }
        }
        Processes.await("the published end", () -> cluster.node(0).localMember().replica(topic.partitionLog(0).logId())
            .filter(replica -> replica.decidedSequence() == 62).isPresent());
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static String expect(final int exitCode, final String command, final String... texts)
    {
        final Run run = Processes.synod((command + " --timeout 100s --members " + cluster.members()).split(" "));
        final String output = (run.out() + run.err()).replaceAll(" +", " ");
        assertTrue(run.exitCode() == exitCode && Stream.of(texts).allMatch(output::contains), command + ": " + run);
        return output;
    }

    private static void assertTail(final String options, final int first, final int last)
    {
        assertEquals(IntStream.rangeClosed(first, last)
            .mapToObj(number -> number + (number == 41 || number == 62 ? " " : " order" + number)).toList(),
            expect(0, "tail --log orders/0" + options).lines()
            .map(line -> line.replaceFirst(" \\S+ (.*(?=order))?", " ")).toList());
    }

    @Test
    void tailPrintsOneRecordForEachCommand()
    {
        assertTail("", 1, 62);
        assertTail(" --from 20 --limit 3", 20, 22);
        assertTail(" --name audit --move --limit 5", 1, 5);
        assertTail(" --name audit --move --limit 5", 6, 10);
    }

    @Test
    void aRestoreCannotEndInsideABatch() throws Exception
    {
        final Path backup = directory.resolve("monday");
        expect(0, "backup " + backup);
        final String problem = "is inside the batch of records 21 to 40, which can be restored only as a whole: use 20";
        expect(2, "log restore " + backup + " orders/0 --as copy --through 39", problem);

        final RestorePoints points = new RestorePoints(StoredBackup.open(backup));
        assertTrue(assertThrows(ConfigException.class,
            () -> points.shorten(List.of(new RestorePoints.Point("orders/0", 21)))).getMessage().contains(problem));
        for (final long through : List.of(20L, 40L, 41L))
        {
            assertEquals(1, points.shorten(List.of(new RestorePoints.Point("orders/0", through))).size());
        }
    }

    @Test
    void theSettingCanBeSeenAndChanged()
    {
        expect(0, "topic create plain --partitions 1");
        expect(1, "topic create plain --partitions 1 --batches true", "batches is false");
        expect(0, "topic alter plain --batches true", "batches false -> true");
        Processes.awaitOutput(0, "batches  true", "topic", "describe", "plain", "--members", cluster.members());
    }
}
