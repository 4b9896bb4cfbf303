// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.journal.StorageFault;
import io.synod.snapshot.IncomingSnapshot;
import io.synod.snapshot.SnapshotDiskFull;
import io.synod.snapshot.SnapshotHead;
import io.synod.snapshot.SnapshotInfo;
import io.synod.snapshot.SnapshotReader;
import io.synod.snapshot.SnapshotStore;
import io.synod.snapshot.SnapshotWriter;
import io.synod.snapshot.memory.SnapshotDisk;

/**
 * A member writes, receives and deletes snapshots with attached files, and a fault strikes at a point that the seed
 * chooses. Afterward it must have every finished snapshot intact, no other one half, and no file that it does not need.
 */
public final class AttachedFileSeeds
{
    /** More than the storage operations of a run, and than the times that it writes {@link #SPACE_STEP} bytes. */
    static final int POINTS = 400;

    private static final int SPACE_STEP = 30;
    private static final int FILE_LENGTH = 1500;
    /** The files of each slot's snapshot. The last is a peer's. */
    private static final Map<Long, String> FILES = Map.of(10L, "ab", 20L, "bcc", 30L, "cd", 40L, "deaf");
    private static final long PEERS_SLOT = 40;

    enum Fault
    {
        POWER_LOSS, CRASH, FAILED_SYNC, FULL_DISK
    }

    /** {@code isStruck} is false if the run has ended before its fault. */
    public record Result(String invariant, String failure, boolean isStruck)
    {
    }

    private static final class Crash extends RuntimeException
    {
        private static final long serialVersionUID = 1;
    }

    private final Path directory;
    private final Fault fault;
    private final SnapshotDisk disk;
    private final SnapshotStore peer = SnapshotStore.open(new SnapshotDisk(new Random(1), () -> {}), true);
    private final Set<SnapshotInfo> finished = new HashSet<>();
    private int operationsLeft;

    private AttachedFileSeeds(final long seed, final Path directory)
    {
        this.directory = directory;
        fault = faultOf(seed);
        operationsLeft = (int)(seed % POINTS);
        disk = new SnapshotDisk(new SplittableRandom(seed), this::beforeOperation);
        if (fault == Fault.FULL_DISK)
        {
            disk.capacity((long)operationsLeft * SPACE_STEP);
        }
    }

    static Fault faultOf(final long seed)
    {
        return Fault.values()[(int)(seed / POINTS % Fault.values().length)];
    }

    public static Result run(final long seed) throws IOException
    {
        final Path directory = Files.createTempDirectory("synod-attached");
        try
        {
            final AttachedFileSeeds run = new AttachedFileSeeds(seed, directory);
            final boolean isStruck = run.workUntilFault();
            run.recover();
            return new Result(null, null, isStruck);
        }
        catch (final IOException | IllegalStateException ex)
        {
            return new Result("attached files", "seed " + seed + ", " + faultOf(seed) + ": " + ex, true);
        }
        finally
        {
            IoUtil.delete(directory.toFile(), false);
        }
    }

    private void beforeOperation()
    {
        if (operationsLeft == 0 && (fault == Fault.POWER_LOSS || fault == Fault.CRASH))
        {
            throw new Crash();
        }
        if (operationsLeft-- == 0 && fault == Fault.FAILED_SYNC)
        {
            disk.failNextForce();
        }
    }

    private boolean workUntilFault() throws IOException
    {
        write(peer, PEERS_SLOT);
        try
        {
            final SnapshotStore store = SnapshotStore.open(disk, true);
            finished.add(write(store, 10));
            finished.add(write(store, 20));
            finished.add(write(store, 30));
            keepNewest(store, 2);
            receive(store, peer.list().get(0).length() - FILE_LENGTH / 2);
            receive(store, peer.list().get(0).length());
            keepNewest(store, 1);
            return false;
        }
        catch (final Crash | StorageFault stopped)
        {
            return true;
        }
        catch (final IOException refused)
        {
            check(fault == Fault.FAILED_SYNC || refused instanceof SnapshotDiskFull, "unexpected " + refused);
            operationsLeft = -1;
            checkNoWaste(SnapshotStore.inspect(disk));
            return true;
        }
    }

    private void recover() throws IOException
    {
        operationsLeft = -1;
        disk.healForce();
        disk.capacity(Long.MAX_VALUE);
        if (fault == Fault.CRASH)
        {
            // What a restart lists, or finds in the pool, must survive a later power failure.
            finished.addAll(SnapshotStore.open(disk, true).list());
        }
        disk.losePowerOutOfOrder();

        final SnapshotStore store = SnapshotStore.open(disk, true);
        checkIntact(store);
        receive(store, peer.list().get(0).length());
        keepNewest(store, 1);
        checkNoWaste(store);
        disk.losePowerOutOfOrder();
        checkIntact(SnapshotStore.open(disk, true));
    }

    private void checkIntact(final SnapshotStore store) throws IOException
    {
        check(store.damaged().isEmpty(), "damaged: " + store.damaged());
        check(store.list().containsAll(finished), finished + " became " + store.list());
        for (final SnapshotInfo info : store.list())
        {
            store.verify(info);
        }
    }

    private void checkNoWaste(final SnapshotStore store)
    {
        final long needed = store.list().stream()
            .flatMapToInt(info -> FILES.get(info.head().slot()).chars()).distinct().count();
        check(disk.list().size() == store.list().size() + needed, "unneeded files among " + disk.list());
    }

    private static void check(final boolean condition, final String failure)
    {
        if (!condition)
        {
            throw new IllegalStateException(failure);
        }
    }

    private SnapshotInfo write(final SnapshotStore store, final long slot) throws IOException
    {
        try (SnapshotWriter writer = store.create(new SnapshotHead(slot, 256, slot, slot, 1)))
        {
            for (final String name : FILES.get(slot).split(""))
            {
                final Path file = directory.resolve(name);
                if (Files.notExists(file))
                {
                    Files.writeString(file, name.repeat(FILE_LENGTH));
                }
                writer.attach(file, () -> {});
            }
            return writer.finish();
        }
    }

    private void keepNewest(final SnapshotStore store, final int count)
    {
        store.list().subList(count, store.list().size()).forEach(finished::remove);
        store.keepNewest(count);
    }

    private void receive(final SnapshotStore store, final long limit) throws IOException
    {
        final SnapshotInfo offered = peer.list().get(0);
        final UnsafeBuffer piece = new UnsafeBuffer(new byte[FILE_LENGTH / 2]);
        try (SnapshotReader reader = peer.open(offered); IncomingSnapshot incoming = store.receive(offered))
        {
            while (incoming.nextOffset() < limit)
            {
                final long offset = incoming.nextOffset();
                incoming.write(offset, piece, 0, reader.readPiece(offset, piece, 0, piece.capacity()));
            }
            if (limit == offered.length())
            {
                finished.add(incoming.finish());
            }
        }
    }
}
