// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;

import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.SynodException;
import io.synod.diagnosis.VersionDiagnosis;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;
import io.synod.testing.LocalCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Builds each version of the bank in {@code changing-services.md}, and follows that page on three members. */
@Tag("manual")
@Tag("once")
@Tag("slow")
class SixVersionsTest
{
    private static final String PAGE = "changing-services.md";
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int LAST = 6;

    /** The builds of the versions from 1, and then the one without old code. */
    private static final List<ClassLoader> BUILDS = new ArrayList<>();

    @TempDir
    private static Path jars;

    private final AtomicLong deposits = new AtomicLong();
    private final AtomicBoolean isDone = new AtomicBoolean();
    private CompletableFuture<Void> load = new CompletableFuture<>();

    interface Bank
    {
        @Command
        long deposit(String name, int amount);

        @Command
        void setFax(String name, String fax);
    }

    @BeforeAll
    static void buildAll() throws IOException
    {
        String source = ServicePagesTest.blocks(PAGE, "java").get(0);
        build(source);
        for (final String diff : ServicePagesTest.blocks(PAGE, "diff"))
        {
            source = ServicePagesTest.patched(source, diff);
            build(source);
        }
        assertEquals(LAST + 1, BUILDS.size());
    }

    private static void build(final String source) throws IOException
    {
        final Path classes = jars.resolve("bank-" + (BUILDS.size() + 1));
        BUILDS.add(Sources.compile(classes, List.of(source)));
        assertEquals(0, ToolProvider.findFirst("jar").orElseThrow()
            .run(System.out, System.err, "cf", classes + ".jar", "-C", classes.toString(), "bank"));
    }

    private static Supplier<Service<?>> code(final int build)
    {
        return () ->
        {
            try
            {
                return (Service<?>)BUILDS.get(build - 1).loadClass("bank.Bank").getMethod("create", Path.class)
                    .invoke(null, build > LAST ? jars.resolve("deleted") : jars);
            }
            catch (final ReflectiveOperationException ex)
            {
                throw new IllegalStateException(ex);
            }
        };
    }

    @Test
    void theBankGoesThroughAllVersionsUnderLoadAndEndsWithNoOldCode() throws Exception
    {
        try (LocalCluster cluster =
            LocalCluster.builder(3).option("autoReplace", "true").stateMachineFactory(code(1)).start())
        {
            final SynodClient log = cluster.newClient();
            final Bank bank = ServiceClient.of(Bank.class, log).withTimeout(PATIENCE).blocking();
            bank.deposit("bob", 7);
            bank.setFax("bob", "123");
            load = CompletableFuture.runAsync(() ->
            {
                while (!isDone.get())
                {
                    assertEquals(deposits.incrementAndGet(), bank.deposit("ann", 1));
                }
            }, task -> new Thread(task).start());
            for (int version = 2; version <= LAST; version++)
            {
                rollOut(cluster, version);
                awaitUnneeded(log, version);
            }
            rollOut(cluster, LAST + 1);

            // The log still begins with version 1, which a member without data cannot replay.
            cluster.stop(2);
            IoUtil.delete(cluster.directory(2).toFile(), false);
            awaitCaughtUp(cluster.restart(2, code(LAST + 1)), log);
            isDone.set(true);
            load.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertEquals(8, bank.deposit("bob", 1));
            assertEquals(Reason.UNSUPPORTED, assertThrows(SynodException.class, () -> bank.setFax("bob", "")).reason());
            IntStream.range(0, cluster.size()).forEach(id -> assertNull(cluster.node(id).fault()));
        }
    }

    private void rollOut(final LocalCluster cluster, final int build) throws Exception
    {
        for (int id = 0; id < cluster.size(); id++)
        {
            assertNull(cluster.node(id).fault());
            cluster.restart(id, code(build));
            final long before = deposits.get();
            await(() -> deposits.get() > before + 20);
        }
    }

    private void awaitCaughtUp(final SynodNode node, final SynodClient log) throws Exception
    {
        await(() ->
        {
            assertNull(node.fault());
            return log.admin().status(Duration.ofSeconds(1)).stream().filter(answer -> answer.status() != null &&
                answer.status().versions.stream().anyMatch(version -> version.active() == LAST)).count() == 3;
        });
    }

    /** Only the last version waits for the snapshots that members take automatically, because those take longer. */
    private void awaitUnneeded(final SynodClient log, final int version) throws Exception
    {
        final String line = ServicePagesTest.blocks(PAGE, "text").get(1).strip().replace(" " + LAST, " " + version);
        await(() ->
        {
            final String status = new VersionDiagnosis(log.admin().status(PATIENCE)).lines().toString();
            for (int id = 0; id < 3 && version < LAST && status.contains(version + " is still needed"); id++)
            {
                log.admin().takeSnapshot(id, PATIENCE);
            }
            return status.contains(line);
        });
    }

    @Test
    void aMemberThatStillNeedsDeletedCodeStopsAndSaysSo() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(code(LAST - 1)).start())
        {
            Service.client(Bank.class, cluster.node(0)).deposit("ann", 1);
            final SynodNode node = cluster.restart(0, code(LAST + 1));
            await(() -> node.fault() != null);
            assertTrue(node.fault().toString().contains("needs version 5 of the service Bank"), node.fault()::toString);
            assertEquals(-1, node.fault().toString().indexOf("correct its code"), node.fault()::toString);
            assertEquals(2, Service.client(Bank.class, cluster.restart(0, code(LAST))).deposit("ann", 1));
        }
    }

    @Test
    void anUpgradeIsSimulatedWithTheOldJar()
    {
        Simulation.of(() -> Service.fromJar(jars.resolve("bank-3.jar"), "bank.Bank", "bank.Bank$State").withVersion(3))
            .clients(3, random -> Service.encode(Bank.class, bank -> bank.deposit("ann", random.nextInt(9))))
            .upgradeTo(code(4))
            .run(Seeds.first(2));
    }

    private void await(final Callable<Boolean> condition) throws Exception
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(20);
        final long startNs = System.nanoTime();
        while (!condition.call())
        {
            load.getNow(null);
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), "timed out");
            idle.idle();
        }
    }
}
