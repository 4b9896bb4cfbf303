// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.retention.Survivor;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.topics.format.RecordFormat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("once")
@Tag("slow")
@Timeout(300)
class CompactedClusterTest
{
    private static final String LOG = "table";
    private static final int KEYS = 100;
    /** The cleaned file is long enough to be attached to the snapshots. */
    private static final int VALUE_LENGTH = 2000;

    @TempDir
    Path temporary;

    private final Random random = new Random(79);
    private final Map<ByteBuffer, ByteBuffer> latest = new HashMap<>();
    private LocalCluster cluster;
    private int logId;

    @Test
    void anIdlePartitionIsCleanedAndTruncatedAndALaggingReplicaGetsItsFiles() throws Exception
    {
        try (LocalCluster started = Steady.of(LocalCluster.builder(3)::option).namedLogs().start())
        {
            cluster = started;
            final NamedLogs logs = cluster.newClient().logs();
            logId = logs.create(LOG, FakeHost.options()).get().id();
            final OrderedLog log = logs.log(LOG);
            write(log);
            await(
                () -> cluster.node(2).localMember().replica(logId)
                .filter(replica -> replica.decidedSequence() > 0).isPresent());
            cluster.stop(2);
            long last = write(log);

            logs.alter(LOG, options -> options.withProperty("topic.config.max.compaction.lag.ms", "100")).get();
            awaitTruncated(0, last);
            awaitTruncated(1, last);
            final String replaced = ISO_8859_1.decode(latest.values().iterator().next().slice(1000, 32)).toString();
            await(() -> isOnDisk(0, replaced));

            // The second cleaning replaces the file of the first, which the older snapshot must then release.
            last = write(log);
            for (int member = 0; member < 2; member++)
            {
                awaitTruncated(member, last);
                final File snapshots = directory(member).resolve("snapshots").toFile();
                await(() -> snapshots.list((parent, name) -> name.endsWith(".file")).length == 1);
            }
            await(() -> !isOnDisk(0, replaced) && !isOnDisk(1, replaced));
            final CompactedPage page = CompactedPage.decode(
                log.query(CompactedPage.query(1, 0, CompactedPage.MAX_BYTES), Consistency.LINEARIZABLE).get());
            assertEquals(latest, valuesIn(page));

            Files.createDirectories(directory(2).resolve("scratch/stale"));
            cluster.restart(2);
            awaitTruncated(2, last);
            assertFalse(Files.exists(directory(2).resolve("scratch/stale")));
            cluster.restart(0);
            awaitTruncated(0, last);

            IntStream.range(0, cluster.size()).forEach(cluster::stop);
            for (int member = 0; member < cluster.size(); member++)
            {
                assertStored(member);
            }
        }
    }

    private Path directory(final int member)
    {
        return cluster.directory(member).resolve("logs/" + logId);
    }

    /** Searches all files of a member's named logs. Random bytes stay as they are in compressed files. */
    private boolean isOnDisk(final int member, final String bytes)
    {
        try (Stream<Path> files = Files.walk(directory(member).getParent()))
        {
            for (final Path file : files.filter(Files::isRegularFile).toList())
            {
                if (Files.readString(file, ISO_8859_1).contains(bytes))
                {
                    return true;
                }
            }
            return false;
        }
        catch (final IOException | UncheckedIOException deletedMeanwhile)
        {
            return isOnDisk(member, bytes);
        }
    }

    /** Gives each key a new value, and returns the last sequence. */
    private long write(final OrderedLog log) throws Exception
    {
        final List<byte[]> commands = new ArrayList<>();
        for (int key = 0; key < KEYS; key++)
        {
            final byte[] value = new byte[VALUE_LENGTH];
            random.nextBytes(value);
            commands.add(new RecordFormat(new byte[]{(byte)key}, List.of(), OptionalLong.empty(), value).encode());
            latest.put(ByteBuffer.wrap(new byte[]{(byte)key}), ByteBuffer.wrap(value));
        }
        return log.appendAll(commands).get() + KEYS - 1;
    }

    private static Map<ByteBuffer, ByteBuffer> valuesIn(final CompactedPage page)
    {
        return page.records().stream().map(part -> History.decode(part.bytes()).orElseThrow()).collect(Collectors.toMap(
            record -> ByteBuffer.wrap(record.key()), record -> ByteBuffer.wrap(record.value()), (old, later) -> later));
    }

    /** A query may go to any member, so this reads the directory of a stopped one. */
    private void assertStored(final int member) throws IOException
    {
        assertFalse(Files.exists(directory(member).resolve("scratch")));
        try (CompactedMachine machine = CompactedMachine.offline(temporary, FakeHost.options(), 1);
            Survivor stored = Survivor.open(directory(member)))
        {
            stored.replay(machine);
            assertEquals(latest, valuesIn(machine.page(1, 0, CompactedPage.MAX_BYTES)));
        }
    }

    private void awaitTruncated(final int member, final long last) throws Exception
    {
        await(() ->
            cluster.node(member).localMember().replica(logId)
            .filter(replica -> replica.firstSequence() > last).isPresent());
    }

    private static void await(final Callable<Boolean> condition) throws Exception
    {
        final long startNs = System.nanoTime();
        while (!condition.call())
        {
            assertTrue(System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(120));
            new SleepingMillisIdleStrategy(20).idle();
        }
    }
}
