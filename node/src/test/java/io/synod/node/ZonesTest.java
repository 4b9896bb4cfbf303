// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.logs.LogDirectories;
import io.synod.protocol.ConfigException;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Five real nodes in the zones 2-2-1. {@code -Dsynod.zones.logs=300} sets the number of logs, and then each zone fails
 * in turn.
 */
@Tag("slow")
@Tag("once")
final class ZonesTest
{
    private static final int LOGS = Integer.getInteger("synod.zones.logs", 10);
    private static final List<String> ZONES = List.of("a", "a", "b", "b", "c");
    private static final Duration PATIENCE = Duration.ofSeconds(60 + LOGS);

    private final String members = TestCluster.membersOn(TestCluster.freePorts(ZONES.size()));
    private final SynodNode[] nodes = new SynodNode[ZONES.size()];
    private final List<String> names = IntStream.range(0, LOGS).mapToObj(i -> "log-" + i).toList();
    private SynodClient client;
    private long rounds;

    @TempDir
    private Path directory;

    private NodeBuilder builder(final int id)
    {
        return Steady.of(SynodNode.builder(id, members, directory.resolve("member" + id))::option).namedLogs()
            .option("durability", "WRITTEN").option("segmentLength", "4m");
    }

    @AfterEach
    void stop()
    {
        CloseHelper.close(client);
        CloseHelper.closeAll(nodes);
    }

    private static <T> T get(final CompletableFuture<T> future)
    {
        return future.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    private static void await(final String what, final BooleanSupplier condition)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(50);
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), what);
            idle.idle();
        }
    }

    private static IntStream idsIn(final String zone)
    {
        return IntStream.range(0, ZONES.size()).filter(id -> ZONES.get(id).equals(zone));
    }

    private static boolean isSpread(final LogInfo log)
    {
        return log.state() == LogInfo.State.LIVE && log.replicas().size() == 3 &&
            log.replicas().stream().map(ZONES::get).distinct().count() == 3;
    }

    /** A log that had lost an acknowledged command would give a lower sequence. */
    private void appendToAll()
    {
        rounds++;
        names.stream().map(name -> client.log(name).appendAsync(new byte[8])).toList()
            .forEach(sequence -> assertEquals(rounds, get(sequence)));
    }

    private LogOptions storedOptions(final int node, final LogInfo log)
    {
        return assertDoesNotThrow(() -> new LogDirectories(directory.resolve("member" + node)).read(log.id()))
            .options();
    }

    @Test
    void logsMoveWhenZonesAreSetAndThenSurviveTheLossOfAZone()
    {
        Arrays.setAll(nodes, id -> builder(id).start());
        client = SynodClient.builder(members).connect();
        names.stream().map(name -> client.logs().create(name, LogOptions.defaults())).toList().forEach(ZonesTest::get);
        appendToAll();
        assertFalse(get(client.logs().list("")).stream().allMatch(ZonesTest::isSpread));

        for (int id = 0; id < nodes.length; id++)
        {
            nodes[id].close();
            nodes[id] = builder(id).zone(ZONES.get(id)).priority(id == 4 ? 0 : 1).start();
        }
        await("each log is in three zones", () -> get(client.logs().list("")).stream().allMatch(ZonesTest::isSpread));
        await("the preferred member leads", () -> nodes[4].metrics().lines()
            .anyMatch(line -> line.matches("synod_named_leaders(\\{.*})? " + LOGS)));

        for (final String zone : LOGS > 10 ? List.of("a", "b", "c") : List.of("a"))
        {
            idsIn(zone).forEach(id -> nodes[id].close());
            appendToAll();
            final LogInfo altered =
                get(client.logs().alter("log-0", options -> options.withRetentionBytes(rounds << 30)));
            idsIn(zone).forEach(id -> nodes[id] = builder(id).zone(zone).start());
            await("all plans have the new options", () -> altered.replicas().stream()
                .allMatch(id -> storedOptions(id, altered).equals(altered.options())));
            appendToAll();
        }
    }

    @Test
    void anInvalidZoneIsRejectedBeforeAnythingStarts()
    {
        final String message =
            assertThrows(ConfigException.class, () -> builder(0).zone("eu west").start()).getMessage();

        assertTrue(message.contains("zone") && message.contains("ASCII letters"), message);
    }
}
