// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.journal.StorageFault;
import io.synod.snapshot.memory.SnapshotDisk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** After a crash at any operation there are the snapshots that were finished, whole, and no half ones. */
@Tag("slow")
final class SnapshotCrashTest
{
    /** Thrown to simulate a crash of the process. */
    private static final class Crash extends RuntimeException
    {
        private static final long serialVersionUID = 1;
    }

    private final SnapshotStore peer = SnapshotStore.open(new SnapshotDisk(new Random(1), () -> {}), true);
    private SnapshotInfo peers;

    @BeforeEach
    void writePeersSnapshot() throws IOException
    {
        peers = Snapshots.write(peer, 33);
    }

    /** A member that writes, receives and deletes snapshots, and dies at some operation of its disk. */
    private final class Run
    {
        private final Random random;
        private final SnapshotDisk disk;
        private final boolean isForced;
        private final String name;
        private final Set<SnapshotInfo> finished = new HashSet<>();
        private final Set<SnapshotInfo> dropped = new HashSet<>();
        private long beingMade;
        private int operationsLeft;
        private int forceFailsIn = Integer.MAX_VALUE;
        private SnapshotStore store;

        Run(final long seed, final int operationsLeft, final boolean isForced)
        {
            this.random = new Random(seed);
            this.operationsLeft = operationsLeft;
            this.isForced = isForced;
            this.name = "seed " + seed + ", dies at " + operationsLeft;
            this.disk = new SnapshotDisk(random, this::countDown);
        }

        private void countDown()
        {
            if (operationsLeft == 0)
            {
                throw new Crash();
            }
            operationsLeft--;
            if (forceFailsIn-- == 0)
            {
                disk.failNextForce();
            }
        }

        /** Returns whether the process has died. */
        boolean work() throws IOException
        {
            try
            {
                workUntilCrash();
                return false;
            }
            catch (final Crash crash)
            {
                return true;
            }
        }

        private void workUntilCrash() throws IOException
        {
            store = SnapshotStore.open(disk, isForced);
            write(store, 10);
            write(store, 12);
            try (SnapshotWriter abandoned = store.create(Snapshots.head(13)))
            {
                abandoned.section(0).write(1);
            }
            write(store, 20);
            keepNewest(store, 2);
            receive(store, 70_000);
            receive(store, peers.length());
            keepNewest(store, 1);
            store.close();
        }

        private void write(final SnapshotStore store, final long slot) throws IOException
        {
            beingMade = slot;
            finished.add(Snapshots.write(store, slot));
            beingMade = 0;
        }

        private void keepNewest(final SnapshotStore store, final int count)
        {
            final List<SnapshotInfo> old = store.list().subList(count, store.list().size());
            finished.removeAll(old);
            dropped.addAll(old);
            store.keepNewest(count);
        }

        private void receive(final SnapshotStore store, final long limit) throws IOException
        {
            try (SnapshotReader reader = peer.open(peers); IncomingSnapshot incoming = store.receive(peers))
            {
                Snapshots.send(reader, incoming, limit);
                if (limit == peers.length())
                {
                    beingMade = peers.head().slot();
                    finished.add(incoming.finish());
                    beingMade = 0;
                }
            }
        }

        void crashAndCheck() throws IOException
        {
            if (isForced && random.nextInt(4) != 0)
            {
                disk.losePower();
            }
            operationsLeft = random.nextInt(12);
            try
            {
                SnapshotStore.open(disk, isForced);
            }
            catch (final Crash crash)
            {
                if (isForced)
                {
                    disk.losePower();
                }
            }
            operationsLeft = Integer.MAX_VALUE;
            checkRecovered(SnapshotStore.open(disk, isForced));
            if (isForced)
            {
                // What a start has listed stays.
                finished.addAll(SnapshotStore.open(disk, true).list());
                disk.losePower();
            }
            final SnapshotStore store = SnapshotStore.open(disk, isForced);
            checkRecovered(store);
            receive(store, peers.length());
            write(store, 40);
            assertTrue(store.list().containsAll(finished), name);
        }

        private void checkRecovered(final SnapshotStore store) throws IOException
        {
            assertEquals(List.of(), store.damaged(), name);
            assertTrue(store.list().containsAll(finished), () -> name + ": " + finished + " became " + store.list());
            final List<SnapshotInfo> others = new ArrayList<>(store.list());
            others.removeAll(finished);
            others.removeAll(dropped);
            assertTrue(others.stream().allMatch(info -> info.head().slot() == beingMade), () -> name + ": " + others);
            for (final SnapshotInfo info : store.list())
            {
                Snapshots.check(store, info);
            }
            final List<String> unfinished =
                disk.list().stream().filter(file -> !SnapshotNames.isComplete(file)).toList();
            assertTrue(unfinished.isEmpty() || unfinished.equals(List.of(SnapshotNames.received(peers))), name);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void survivesACrashAtEveryOperation(final boolean isForced) throws IOException
    {
        for (int seed = 0; seed < 4; seed++)
        {
            int dieAt = 0;
            boolean hasDied = true;
            while (hasDied)
            {
                final Run run = new Run(seed, dieAt++, isForced);
                hasDied = run.work();
                run.crashAndCheck();
            }
            assertTrue(dieAt > 50, "the run has operations: " + dieAt);
        }
    }

    /** If it is a file that cannot be forced, the store goes on. If it is the names, it refuses each change. */
    @Test
    void survivesAFailureOfEachForce() throws IOException
    {
        int files = 0;
        int names = 0;
        boolean hasFailed = true;
        for (int failAt = 4; hasFailed; failAt++)
        {
            final Run run = new Run(failAt, Integer.MAX_VALUE, true);
            run.forceFailsIn = failAt;
            try
            {
                run.workUntilCrash();
                hasFailed = false;
            }
            catch (final StorageFault fault)
            {
                names++;
                assertThrows(StorageFault.class, () -> run.store.create(Snapshots.head(50)));
                assertTrue(run.finished.containsAll(run.store.list()));
            }
            catch (final IOException failure)
            {
                files++;
                run.write(run.store, 50);
            }
            run.disk.losePower();
            run.checkRecovered(SnapshotStore.open(run.disk, true));
        }
        assertTrue(files > 10 && names > 3, files + " files, " + names + " names");
    }

    /** A force fails, and the process dies before it can delete the file. What the system shows is not on the disk. */
    @Test
    void writesAPartAgainThatAFailedForceMayHaveLost() throws IOException
    {
        for (int dieAt = 0; dieAt < 60; dieAt++)
        {
            final Run run = new Run(dieAt, Integer.MAX_VALUE, true);
            final SnapshotStore store = SnapshotStore.open(run.disk, true);
            try (SnapshotReader reader = peer.open(peers))
            {
                final IncomingSnapshot incoming = store.receive(peers);
                Snapshots.send(reader, incoming, peers.length());
                run.disk.failNextForce();
                run.operationsLeft = dieAt % 6;
                incoming.finish();
            }
            catch (final IOException | Crash expected)
            {
                run.operationsLeft = Integer.MAX_VALUE;
            }
            run.disk.healForce();
            final SnapshotStore second = SnapshotStore.open(run.disk, true);
            run.receive(second, peers.length());
            run.disk.losePower();
            run.checkRecovered(SnapshotStore.open(run.disk, true));
        }
    }

    /** The member was started at WRITTEN first, and then at FLUSHED. */
    @Test
    void forcesWhatAnEarlierLifeHasNotForced() throws IOException
    {
        for (int seed = 0; seed < 20; seed++)
        {
            final SnapshotDisk disk = new SnapshotDisk(new Random(seed), () -> {});
            final SnapshotInfo info = Snapshots.write(SnapshotStore.open(disk, false), 5);

            SnapshotStore.open(disk, true);

            disk.losePower();
            final SnapshotStore store = SnapshotStore.open(disk, true);
            assertEquals(List.of(info), store.list());
            Snapshots.check(store, info);
        }
    }
}
