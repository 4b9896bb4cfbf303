// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.processes.MachineFactory;
import io.synod.processes.ProcessCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Upgrades a service on real processes under load, and kills its leader meanwhile. */
@Tag("slow")
class RolloutTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    private Path directory;

    private final AtomicLong booked = new AtomicLong();
    private final AtomicLong lastEvent = new AtomicLong();
    private final AtomicBoolean isDone = new AtomicBoolean();

    /** A member runs version 2 if a file exists when it starts. */
    private static MachineFactory codeAfter(final String deployed)
    {
        return () -> Files.exists(Path.of(deployed)) ? Ledgers.V2.create() : Ledgers.V1.create();
    }

    @Test
    void noRequestFailsAndNoMemberStops() throws Exception
    {
        final Path deployed = directory.resolve("deployed");
        try (ProcessCluster cluster = ProcessCluster.of(codeAfter(deployed.toString()))
            .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC").start())
        {
            final SynodClient log = cluster.newClient();
            final ServiceClient<Ledgers.V1> older = ServiceClient.of(Ledgers.V1.class, log).withTimeout(PATIENCE);
            final Ledgers.V2 newer = ServiceClient.of(Ledgers.V2.class, log).withTimeout(PATIENCE).blocking();
            final EventStream events = older.listen(null, Ledgers.V1.Booked.class,
                event -> assertEquals(lastEvent.incrementAndGet(), event.value().number()));
            final CompletableFuture<Void> load = CompletableFuture.runAsync(() ->
            {
                while (!isDone.get())
                {
                    older.blocking().book(new Ledgers.V1.Entry("old", 1, Ledgers.V1.Kind.CASH));
                    newer.book(new Ledgers.V2.Entry(null, "new", 1, Ledgers.V2.Kind.CASH));
                    final long count = booked.addAndGet(2);
                    assertEquals(count, newer.count());
                }
            }, task -> new Thread(task).start());

            Files.createFile(deployed);
            final Set<Integer> upgraded = new HashSet<>();
            while (upgraded.size() < cluster.size())
            {
                awaitProgress(load);
                assertEquals(Reason.UNSUPPORTED, assertThrows(SynodException.class, newer::turnover).reason());
                final int leader = cluster.awaitLeader();
                final int member = upgraded.size() == 1 && !upgraded.contains(leader) ? leader :
                    IntStream.range(0, cluster.size()).filter(id -> !upgraded.contains(id)).boxed()
                        .min(Comparator.comparing(id -> id == leader)).orElseThrow();
                cluster.kill(member);
                cluster.start(member);
                cluster.awaitMembers();
                upgraded.add(member);
            }
            await(() -> isActive(newer), load);
            awaitProgress(load);
            isDone.set(true);
            load.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            await(() -> lastEvent.get() == booked.get(), events.completion());
            assertEquals("tip", newer.book(new Ledgers.V2.Entry("tip", "new", 1, Ledgers.V2.Kind.CARD)).memo());
            cluster.awaitMembers();
        }
    }

    private static boolean isActive(final Ledgers.V2 ledger)
    {
        try
        {
            return ledger.turnover() >= 2000;
        }
        catch (final SynodException ex)
        {
            assertEquals(Reason.UNSUPPORTED, ex.reason());
            return false;
        }
    }

    private void awaitProgress(final CompletableFuture<Void> load) throws Exception
    {
        final long before = booked.get();
        await(() -> booked.get() >= before + 100, load);
    }

    /** Fails with the cause if {@code task} fails meanwhile. */
    private static void await(final BooleanSupplier condition, final CompletableFuture<Void> task) throws Exception
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(10);
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            task.getNow(null);
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), "timed out");
            idle.idle();
        }
    }
}
