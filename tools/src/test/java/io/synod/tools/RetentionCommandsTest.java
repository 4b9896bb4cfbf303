// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;
import io.synod.topics.Producer;
import io.synod.topics.RecordId;
import io.synod.topics.Topics;

import static io.synod.testkit.JavaProcess.isDone;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Records are deleted from idle logs and from full disks, on a cluster in this JVM. Full disks need root. */
@Tag("slow")
@Tag("once")
final class RetentionCommandsTest
{
    private static final int MEMBERS = 3;
    private static final int SEGMENT_LENGTH = 1 << 20;
    private static final String SECRET = "a record that must expire";
    private static final String LONG_VALUE = "x".repeat(100_000);

    @TempDir
    private static Path directory;

    private static final List<Path> MOUNTED = new ArrayList<>();
    private static final SynodNode[] NODES = new SynodNode[MEMBERS];
    private static String members;
    private static SynodClient client;

    /** The main log has a state machine, and the partitions have none. */
    private static final class Stateless implements ReplicatedStateMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // Nothing to remember.
        }

        @Override
        public boolean needsTrialRestore()
        {
            return false;
        }

        @Override
        public Snapshot snapshot()
        {
            return out -> out.write(1);
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            in.readAllBytes();
        }
    }

    @BeforeAll
    static void start() throws IOException
    {
        members = FreePorts.members(MEMBERS);
        for (int id = 0; id < MEMBERS; id++)
        {
            Files.createDirectory(disk(id));
            if (isDone("mount", "-t", "tmpfs", "-o", "size=40m", "tmpfs", disk(id).toString()))
            {
                MOUNTED.add(disk(id));
            }
            launch(id);
        }
        client = SynodClient.builder(members).connect();
    }

    private static void launch(final int id)
    {
        NODES[id] = Steady.of(SynodNode.builder(id, members, disk(id).resolve("data"))::option)
            .option("namedLogs", "true")
            .option("segmentLength", "1m").option("limits.maxCommandLength", "128k")
            .option("limits.maxBatchLength", "132k").retainAge(Duration.ofSeconds(1))
            .stateMachine(new Stateless()).start();
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(client);
        CloseHelper.closeAll(NODES);
        MOUNTED.forEach(disk -> assertTrue(isDone("umount", "-l", disk.toString())));
    }

    private static Path disk(final int id)
    {
        return directory.resolve("member" + id);
    }

    private static Run synod(final String command)
    {
        return Processes.synod((command + " --timeout 100s --members " + members).split(" "));
    }

    private static String succeed(final String command)
    {
        final Run run = synod(command);
        assertEquals(0, run.exitCode(), command + ": " + run);
        return run.out();
    }

    private static Producer<String> producer(final String topic)
    {
        return Topics.on(client.logs()).open(topic).join().producer(Codec.utf8());
    }

    private static boolean isOnADisk(final String text)
    {
        try (Stream<Path> files = IntStream.range(0, MEMBERS).boxed().flatMap(id -> filesIn(disk(id))))
        {
            for (final Path file : files.toList())
            {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text))
                {
                    return true;
                }
            }
            return false;
        }
        catch (final NoSuchFileException renamed)
        {
            return true;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Unlike {@link Files#walk}, this tolerates files that vanish. Reading a lock file would release its lock. */
    private static Stream<Path> filesIn(final Path path)
    {
        final String[] names = path.toFile().list();
        return names == null ? Stream.of(path).filter(file -> !file.endsWith("lock")) :
            Stream.of(names).flatMap(name -> filesIn(path.resolve(name)));
    }

    @Test
    void expiredRecordsLeaveIdleLogsAndTheirDisks() throws Exception
    {
        succeed("topic create events --partitions 1 --retention-age 1h");
        final Producer<String> events = producer("events");
        events.send("key", SECRET).get(100, TimeUnit.SECONDS);
        succeed("topic consume events --group behind --limit 1");
        for (int i = 0; i < 30; i++)
        {
            events.send("key", SECRET + LONG_VALUE).get(100, TimeUnit.SECONDS);
        }
        assertTrue(isOnADisk(SECRET));
        client.append(SECRET.getBytes(StandardCharsets.UTF_8)).get(100, TimeUnit.SECONDS);

        succeed("topic alter events --retention-age 1s");
        NODES[2].close();
        launch(2);

        Processes.await("no file has an expired record", () -> !isOnADisk(SECRET));
        succeed("backup " + directory.resolve("backup"));
        final Run behind = synod("topic consume events --group behind --limit 1");
        assertTrue(behind.err().contains("retention has deleted records 2"), behind.toString());
        succeed("topic alter events --retention-age 1h");
        final CompletableFuture<String> first =
            CompletableFuture.supplyAsync(() -> succeed("topic consume events --limit 1"));
        events.send("key", "new").get(100, TimeUnit.SECONDS);
        assertEquals("0 32 key new", first.get(120, TimeUnit.SECONDS).strip().replaceAll("\\s+", " "));
    }

    @Test
    void oneAlterFreesDisksThatATopicHasFilled() throws Exception
    {
        assumeTrue(MOUNTED.size() == MEMBERS, "needs root");
        succeed("topic create flood --partitions 1");
        client.logs().create("other", LogOptions.defaults()).join();
        final Producer<String> flood = producer("flood");
        final List<CompletableFuture<RecordId>> sent = new ArrayList<>();
        while (MOUNTED.stream().allMatch(disk -> disk.toFile().getUsableSpace() > 3 * SEGMENT_LENGTH))
        {
            sent.add(flood.send("key", LONG_VALUE));
            sent.get(Math.max(0, sent.size() - 3)).get(100, TimeUnit.SECONDS);
        }
        Processes.await("every member has the records",
            () -> MOUNTED.stream().allMatch(disk -> disk.toFile().getUsableSpace() < 12 * SEGMENT_LENGTH));
        MOUNTED.forEach(RetentionCommandsTest::takeEveryByte);
        for (int i = 0; i < 40; i++)
        {
            sent.add(flood.send("key", LONG_VALUE));
        }
        // The catalog's journal must grow for these.
        for (int days = 1; days <= 100; days++)
        {
            final Duration age = Duration.ofDays(days);
            client.logs().alter("other", options -> options.withRetentionAge(age)).get(100, TimeUnit.SECONDS);
        }
        MOUNTED.forEach(RetentionCommandsTest::takeEveryByte);
        assertFalse(sent.get(sent.size() - 1).isDone());

        succeed("topic alter flood --retention-max-bytes 16m");

        for (int i = 0; i < sent.size(); i++)
        {
            assertEquals(i + 1, sent.get(i).get(100, TimeUnit.SECONDS).sequence());
        }
        Processes.await("every disk has free space",
            () -> MOUNTED.stream().allMatch(disk -> disk.toFile().getUsableSpace() > 4 * SEGMENT_LENGTH));
        Stream.of(NODES).forEach(node -> assertNull(node.fault()));
        final long oldest = Long.parseLong(succeed("topic consume flood --limit 1").strip().split("\\s+", -1)[1]);
        final long keptBytes = (sent.size() + 1 - oldest) * LONG_VALUE.length();
        assertTrue(keptBytes > 13 << 20 && keptBytes < 18 << 20, keptBytes + " bytes are kept");
        succeed("topic drop flood");
    }

    private static void takeEveryByte(final Path disk)
    {
        assertFalse(isDone("dd", "if=/dev/zero", "bs=4k", "oflag=append", "conv=notrunc", "of=" + disk + "/ballast"));
    }
}
