// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodNode;
import io.synod.testing.LocalCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Members that restart with changed code. */
@Tag("slow")
class ReplayVerifierTest
{
    interface Bank
    {
        @Command
        void withdraw(long amount);

        @Query
        long balance();
    }

    static class Cheap implements Bank
    {
        long balance = 1000;

        long fee()
        {
            return 1;
        }

        @Override
        public void withdraw(final long amount)
        {
            balance -= amount + fee();
        }

        @Override
        public long balance()
        {
            return balance;
        }
    }

    static final class Refactored extends Cheap
    {
        @Override
        long fee()
        {
            return Math.abs(-1);
        }
    }

    static final class Dear extends Cheap
    {
        @Override
        long fee()
        {
            return 5;
        }
    }

    /** Its fee is not in its code, like that of a library. */
    static final class Configured extends Cheap
    {
        transient long fee;

        static Configured with(final long fee)
        {
            final Configured state = new Configured();
            state.fee = fee;
            return state;
        }

        @Override
        long fee()
        {
            return fee;
        }
    }

    @TempDir
    private Path directory;

    private static Service<Cheap> of(final Supplier<Cheap> factory)
    {
        return Service.of(Bank.class, factory);
    }

    private static LocalCluster start(final int size, final Supplier<Cheap> factory)
    {
        final LocalCluster cluster = LocalCluster.builder(size).stateMachine(() -> of(factory)).start();
        bankOf(cluster.node(0)).withdraw(9);
        return cluster;
    }

    private static Bank bankOf(final SynodNode node)
    {
        return ServiceClient.of(Bank.class, node).withTimeout(Duration.ofSeconds(60)).blocking();
    }

    /** Stops the member, and deletes its snapshots, so that it must replay its log. */
    private static void stopWithoutSnapshots(final LocalCluster cluster) throws IOException
    {
        stopWithOnly(cluster, List.of());
    }

    private static void stopWithOnly(final LocalCluster cluster, final List<Path> kept) throws IOException
    {
        cluster.stop(0);
        for (final Path file : snapshotsOf(cluster))
        {
            if (!kept.contains(file))
            {
                Files.delete(file);
            }
        }
    }

    private static List<Path> snapshotsOf(final LocalCluster cluster) throws IOException
    {
        try (Stream<Path> files = Files.list(cluster.directory(0).resolve("snapshots")))
        {
            return files.filter(each -> each.toString().endsWith(".snapshot")).toList();
        }
    }

    private static String refusalOf(final SynodNode node, final String... parts) throws Exception
    {
        final CompletableFuture<Void> stopped = new CompletableFuture<>();
        node.onFault(() -> stopped.complete(null));
        stopped.get(30, TimeUnit.SECONDS);
        final String message = node.fault().getMessage();
        List.of(parts).forEach(part -> assertTrue(message.contains(part), message));
        return message;
    }

    private static Instant timeIn(final String refusal)
    {
        return Instant.parse(refusal.replaceFirst("(?s).*Instant.parse\\(\"(.*)\"\\).*", "$1"));
    }

    @Test
    void afterACleanStopASingleMemberRunsChangedCodeWithoutAReplay()
    {
        try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(() -> of(Cheap::new))
            .option("timing.handOverTimeout", "30s").start())
        {
            bankOf(cluster.node(0)).withdraw(9);
            final Bank bank = bankOf(cluster.restart(0, () -> of(Dear::new)));
            assertEquals(990, bank.balance());
            bank.withdraw(5);
            assertEquals(980, bankOf(cluster.restart(0, () -> of(Cheap::new))).balance());
        }
    }

    @Test
    void aReplayWithAnotherStateIsRefusedUntilItIsAcceptedOnce() throws Exception
    {
        try (LocalCluster cluster = start(1, Cheap::new))
        {
            stopWithoutSnapshots(cluster);
            refusalOf(cluster.restart(0, () -> of(Dear::new).withVersion(2)), "with other results");
            final Instant time = timeIn(refusalOf(cluster.restart(0, () -> of(Dear::new)), "with other results"));
            assertEquals(986, bankOf(cluster.restart(0, () -> of(Dear::new).withUncheckedReplayUntil(time))).balance());

            bankOf(cluster.node(0)).withdraw(1);
            stopWithoutSnapshots(cluster);
            refusalOf(cluster.restart(0, () -> of(Cheap::new).withUncheckedReplayUntil(time)), "with other results");
            assertEquals(980, bankOf(cluster.restart(0, () -> of(Dear::new))).balance());
        }
    }

    @Test
    void changedCodeThatRepeatsTheResultsRuns() throws IOException
    {
        try (LocalCluster cluster = start(1, Cheap::new))
        {
            stopWithoutSnapshots(cluster);
            assertEquals(990, bankOf(cluster.restart(0, () -> of(Refactored::new))).balance());
        }
    }

    @Test
    void aChangeOutsideTheServicesCodeIsRefused() throws Exception
    {
        try (LocalCluster cluster = start(1, () -> Configured.with(1)))
        {
            stopWithoutSnapshots(cluster);
            refusalOf(cluster.restart(0, () -> of(() -> Configured.with(2))), "a library has changed");
        }
    }

    @Test
    void afterACrashOnlyTheSameCodeReplaysWhatWasNotRecorded() throws Exception
    {
        try (LocalCluster cluster = start(1, Cheap::new))
        {
            final Path results = cluster.directory(0).resolve("results");
            cluster.stop(0);
            final Path earlier = Files.copy(results, directory.resolve("results"));
            bankOf(cluster.restart(0)).withdraw(9);
            stopWithoutSnapshots(cluster);
            Files.copy(earlier, results, StandardCopyOption.REPLACE_EXISTING);

            refusalOf(cluster.restart(0, () -> of(Refactored::new)), "cannot prove", "withUncheckedReplayUntil");
            refusalOf(cluster.restart(0, () -> of(Cheap::new).withVersion(2)), "cannot prove");
            assertEquals(980, bankOf(cluster.restart(0, () -> of(Cheap::new))).balance());
        }
    }

    @Test
    void withoutItsOwnRecordAMemberReplaysOnlyWithTheCodeOfTheActivation() throws Exception
    {
        try (LocalCluster cluster = start(1, Cheap::new))
        {
            stopWithoutSnapshots(cluster);
            Files.delete(cluster.directory(0).resolve("results"));
            refusalOf(cluster.restart(0, () -> of(Dear::new)), "cannot prove");
            assertEquals(990, bankOf(cluster.restart(0, () -> of(Cheap::new))).balance());
        }
    }

    /** A backup has a snapshot and the commands after it, but not the file of results. */
    @Test
    void aSnapshotNamesTheEditedCodeThatHasTakenIt() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(() -> of(Cheap::new))
            .option("timing.handOverTimeout", "30s").start())
        {
            bankOf(cluster.node(0)).withdraw(9);
            bankOf(cluster.restart(0, () -> of(Dear::new))).withdraw(5);
            cluster.stop(0);
            final List<Path> earlier = snapshotsOf(cluster);
            bankOf(cluster.restart(0, () -> of(Dear::new))).withdraw(5);
            stopWithOnly(cluster, earlier);
            Files.delete(cluster.directory(0).resolve("results"));

            refusalOf(cluster.restart(0, () -> of(Cheap::new)), "cannot prove");
            assertEquals(970, bankOf(cluster.restart(0, () -> of(Dear::new))).balance());
        }
    }

    @Test
    void aMemberOfAClusterRefusesOtherCodeUntilItHasANewVersion() throws Exception
    {
        try (LocalCluster cluster = start(3, Cheap::new))
        {
            refusalOf(cluster.restart(0, () -> of(Refactored::new)), "is still 1", ".withVersion(2)");
            final SynodNode node = cluster.restart(0, () -> of(Refactored::new).withVersion(2));
            assertEquals(990, bankOf(node).balance());
            assertNull(node.fault());
        }
    }
}
