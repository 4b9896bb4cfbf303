// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.store.Store;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.PartitionException;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.Topics;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.PartitionErrors;
import io.synod.transactions.PartitionedStore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Backs up a cluster with named logs while it loses one member after the other, and restores the results. */
@Tag("once")
@Tag("slow")
final class BackupAllLogsTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(100);

    @TempDir
    private Path directory;
    private LocalCluster cluster;
    private SynodClient client;

    private static String synod(final int exitCode, final String words)
    {
        final Run run = Processes.synod(words.split(" "));
        assertEquals(exitCode, run.exitCode(), run.out() + run.err());
        return run.out() + run.err();
    }

    private static void assertHolds(final String text, final String... parts)
    {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part), "no '" + part + "' in:\n" + text));
    }

    private String backUp(final int exitCode, final String words)
    {
        return synod(exitCode, "backup --timeout 100s --members " + cluster.members() + " " + words);
    }

    /** The command waits for its whole timeout, so that is short at first, and grows if the machine is too slow. */
    private String backUpDespiteFault(final int exitCode, final String expected, final String words)
    {
        for (int seconds = 1; ; seconds *= 3)
        {
            final Run run = Processes.synod(
                ("backup --timeout " + seconds + "s --members " + cluster.members() + " " + words).split(" "));
            final String output = run.out() + run.err();
            if (output.contains(expected) || seconds > 20)
            {
                assertEquals(exitCode, run.exitCode(), output);
                assertHolds(output, expected);
                return output;
            }
        }
    }

    @Test
    void everyLogThatCanBeCopiedIsCopied() throws Exception
    {
        final Path stream = directory.resolve("stream");
        final Path nightly = directory.resolve("nightly");
        try (LocalCluster started = Steady.of(LocalCluster.builder(3)::option).namedLogs().start())
        {
            cluster = started;
            client = cluster.newClient();
            final int host = fill();
            streamTo(stream);
            final int other = (host + 1) % 3;
            final long startMs = System.currentTimeMillis();
            assertHolds(backUp(0, "--from " + other + " " + nightly), "has no usable replica: lone");
            // This member may also have recorded the streamed backup.
            Processes.await("the backup is not recorded", () -> backupTime(other) >= startMs);
            final long recorded = backupTime(other);

            cluster.stop(host);
            client.append(new byte[1]).join();
            assertHolds(backUpDespiteFault(5, "the main log and 4 named logs", "--replace --from " + other + " " +
                nightly), "log 'lone' is missing: no replica responds", "nightly.incomplete is incomplete");
            assertHolds(synod(0, "restore --check " + nightly), "lone: ends at 1");
            assertEquals(recorded, backupTime(other));

            cluster.stop((host + 2) % 3);
            assertHolds(backUpDespiteFault(5, "the main log and 4 named logs", "--replace " + nightly),
                "the catalog has no leader", "log 't/0' has no leader: recently acknowledged commands may be missing",
                "there is no consistent cut");
            assertHolds(synod(5, "topic restore " + nightly + ".incomplete t --as u --members " + cluster.members()),
                "add --allow-incomplete");
        }
        restoreIncomplete(directory.resolve("nightly.incomplete"));
        restoreEarlier(stream);
    }

    /** Returns the member that has the only replica of a log. */
    private int fill() throws Exception
    {
        client.append(new byte[1]).join();
        client.append(new byte[1]).join();
        final PartitionedStore bank = PartitionedStore.create(client.logs(), "bank", LogOptions.defaults(), "m").join();
        bank.withTimeout(PATIENCE).transact(tx ->
        {
            tx.put("a", "1");
            tx.put("z", "1");
            return null;
        });
        final Topic topic = Topics.on(client.logs()).create("t", 1).get();
        send(topic, "a", "mistake");
        assertEquals(List.of("a", "mistake"), consume(topic, 2));
        try (Store groups = Store.on(client.log("t/groups")))
        {
            groups.put(new GroupKeys("g").errors(0), PartitionErrors.NONE.plus(0, 2, 0).encode()).get();
        }
        final LogInfo lone = client.logs()
            .create("lone", LogOptions.defaults().withReplicas(1).withRetentionAge(Duration.ofDays(1))).join();
        client.log("lone").append(new byte[1]).join();
        return lone.replicas().get(0);
    }

    private long backupTime(final int member)
    {
        return cluster.node(member).setup().dataDirectory().resolve("backup").toFile().lastModified();
    }

    private void streamTo(final Path file) throws IOException, InterruptedException
    {
        try (Processes processes = new Processes(directory))
        {
            final Process backup =
                processes.pipe("stream.log", "backup", "--timeout", "100s", "--members", cluster.members(), "-");
            Files.copy(backup.getInputStream(), file);
            assertEquals(0, processes.awaitExit(backup, "stream.log"), processes.log("stream.log"));
            assertHolds(processes.log("stream.log"), "standard output: the main log and 5 named logs");
        }
    }

    private void restoreIncomplete(final Path backup) throws Exception
    {
        final String members = Processes.addresses(1).get(0);
        final Path data = directory.resolve("incomplete");
        final String restore = "restore " + backup + " --id 0 --members " + members + " --dir " + data;
        assertHolds(synod(5, "restore --check " + backup), "undamaged, but incomplete", "log 'lone' is missing",
            "the catalog has no leader");
        assertHolds(synod(5, restore), "add --allow-incomplete");
        assertFalse(Files.exists(data));
        assertHolds(synod(0, restore + " --allow-incomplete"), "warning: log 'lone' is missing",
            "group g of topic t has passed 2 dead letters");
        try (SynodNode node = SynodNode.builder(0, members, data).namedLogs().start())
        {
            assertEquals(Optional.empty(), node.logs().find("lone").join());
            assertEquals(3, node.log("t/0").append(new byte[1]).join());
        }
    }

    private void restoreEarlier(final Path backup) throws Exception
    {
        final String members = Processes.addresses(1).get(0);
        final Path data = directory.resolve("earlier");
        assertHolds(synod(0, "restore --check " + backup), "is sound", "t/0: ends at 2; --through can be from 1 to 2");
        assertHolds(synod(0, "restore " + backup + " --id 0 --members " + members + " --dir " + data +
            " --through 1 --through t/0=1 --retain-all"), "synod group reset t GROUP --to-unread");
        assertHolds(synod(0, "restore " + backup + " --id 0 --members " + members + " --dir " + data + "-expiring"),
            "have expired in lone.", "To keep them, restore with --retain-all");
        try (SynodNode node = SynodNode.builder(0, members, data).namedLogs().start())
        {
            assertEquals(2, node.append(new byte[1]).join());
            assertEquals(Optional.empty(), node.logs().find("lone").join().orElseThrow().options().retentionAge());
            assertEquals(2, node.log("lone").append(new byte[1]).join());
            final Topic topic = Topics.on(node.logs()).open("t").get();
            send(topic, "b", "c");
            assertEquals(Reason.INVALID_POSITION,
                assertThrows(PartitionException.class, () -> consume(topic, 1)).reason());
            synod(0, "group reset t g --to-unread --timeout 100s --members " + members);
            assertEquals(List.of("b", "c"), consume(topic, 2));
        }
    }

    private static void send(final Topic topic, final String... values) throws Exception
    {
        for (final String value : values)
        {
            topic.producer(Codec.utf8()).send(null, value).get();
        }
    }

    private static List<String> consume(final Topic topic, final int count) throws InterruptedException
    {
        final List<String> read = new ArrayList<>();
        try (TopicConsumer consumer =
            topic.consumer(ConsumerOptions.group("g"), Codec.utf8(), record -> read.add(record.value())))
        {
            while (read.size() < count)
            {
                assertEquals(1, consumer.poll(1, PATIENCE));
            }
        }
        return read;
    }
}
