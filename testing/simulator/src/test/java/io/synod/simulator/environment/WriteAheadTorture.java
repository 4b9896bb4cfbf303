// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.agrona.collections.LongArrayList;

import io.synod.journal.Incarnation;
import io.synod.journal.JournalConfig;
import io.synod.journal.MappedJournal;
import io.synod.journal.StorageFault;
import io.synod.journal.WriteAhead;
import io.synod.journal.memory.BlockStorage;
import io.synod.memory.MemoryJournal;
import io.synod.port.Journal;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimDisk;
import io.synod.simulator.plan.SimRandom;
import io.synod.testkit.Replayed;

/**
 * Many lives of three journals that share a write-ahead file, on a disk that loses writes and fails. Each record that
 * was durable in one life is there in the next, while logs are truncated, closed, and dropped and created again.
 */
public final class WriteAheadTorture
{
    private static final Set<Integer> GROUPS = Set.of(1, 2, 3);

    private final SimRandom random;
    private final CrashPoint crashPoint = new CrashPoint();
    private final BlockStorage shared = new BlockStorage(crashPoint::onCall);
    private final List<Log> logs = new ArrayList<>();
    private final int ringLength;
    private final int segmentLength;
    private WriteAhead file;
    private long incarnations;
    private boolean isFailureDue;

    private WriteAheadTorture(final long seed)
    {
        random = new SimRandom(seed, "write-ahead");
        ringLength = random.pick(8, 16, 32) << 10;
        segmentLength = random.pick(4, 8, 32) << 10;
        for (int logId = 1; logId <= GROUPS.size(); logId++)
        {
            logs.add(new Log(logId));
        }
    }

    /** Runs a seed. */
    public static DiskTorture.Outcome run(final long seed)
    {
        try
        {
            new WriteAheadTorture(seed).run();
            return new DiskTorture.Outcome(null, null);
        }
        catch (final Violation found)
        {
            return new DiskTorture.Outcome(found.getMessage(), found.invariant());
        }
        catch (final RuntimeException | Error found)
        {
            return new DiskTorture.Outcome(found.toString(), "Error");
        }
    }

    private void run()
    {
        for (int lives = random.between(3, 8); lives > 0; lives--)
        {
            try
            {
                crashPoint.arm(random.chance(0.5) ? random.between(1, random.pick(60, 600)) : Integer.MAX_VALUE);
                live();
            }
            catch (final CrashNow died)
            {
                // Whatever it was doing stays half done.
            }
            catch (final StorageFault failed)
            {
                Violation.check(isFailureDue, "S3", "storage failed, although no fault was injected: " +
                    failed.getMessage());
            }
            die();
        }
        start();
    }

    private void start()
    {
        file = null;
        logs.forEach(log -> log.mapped = null);
        file = WriteAhead.open(shared, ringLength, random.between(1L, 1L << 60), GROUPS,
            logId -> logs.get(logId - 1).storage);
        logs.forEach(Log::open);
    }

    private void live()
    {
        if (random.chance(0.1))
        {
            failAForce();
        }
        start();
        shared.whileForcing(() -> anyLog().append());
        for (int steps = random.between(1, random.pick(30, 300)); steps > 0; steps--)
        {
            try
            {
                step();
            }
            catch (final StorageFault failed)
            {
                goOnAfter(failed);
            }
        }
        if (random.chance(0.2))
        {
            shared.whileForcing(() -> {});
            // As at a node's shutdown, a journal that fails to close does not keep the file open.
            logs.forEach(Log::closeQuietly);
            file.close();
        }
    }

    /** Other logs run until the node has noticed the fault, and must not be told anything false meanwhile. */
    private void goOnAfter(final StorageFault failed)
    {
        Violation.check(isFailureDue, "S3", "storage failed, although no fault was injected: " + failed.getMessage());
        logs.forEach(Log::vouch);
        if (random.chance(0.3))
        {
            throw failed;
        }
    }

    private void step()
    {
        final int kind = random.between(0, 199);
        if (kind < 150)
        {
            final Log log = anyLog();
            log.append();
            log.sync();
        }
        else if (kind < 195)
        {
            anyLog().truncate();
        }
        else if (kind < 199)
        {
            // A log stops only between two rounds of the syncer.
            file.work();
            final Log log = anyLog();
            log.closeQuietly();
            if (kind < 197)
            {
                logs.set(log.logId - 1, new Log(log.logId));
                logs.get(log.logId - 1).open();
            }
        }
        else
        {
            failAForce();
        }
        if (random.chance(0.5))
        {
            file.work();
        }
        logs.forEach(Log::vouch);
    }

    private void failAForce()
    {
        isFailureDue = true;
        (random.chance(0.5) ? shared : anyLog().storage).failNextForce();
    }

    private Log anyLog()
    {
        // The last log is seldom used, so that only checkpoints force it.
        return logs.get(random.chance(0.1) ? 2 : random.between(0, 1));
    }

    private void die()
    {
        crashPoint.disarm();
        isFailureDue = false;
        shared.whileForcing(() -> {});
        final List<BlockStorage> disks = new ArrayList<>(List.of(shared));
        logs.forEach(log -> disks.add(log.storage));
        disks.forEach(BlockStorage::healForce);
        if (random.chance(0.7))
        {
            final double kept = random.pick(0, 1, 2, 3) / 3.0;
            disks.forEach(disk ->
                disk.losePower((name, block) -> random.chance(kept), changes -> random.between(0, changes)));
        }
    }

    /** One journal, and what it should hold. */
    private final class Log
    {
        private final int logId;
        private final BlockStorage storage = new BlockStorage(crashPoint::onCall).small();
        private final Incarnation incarnation = new Incarnation(1, ++incarnations);
        private final LongArrayList ends = new LongArrayList();
        private MemoryJournal memory = new MemoryJournal();

        /** Null while the log is closed. */
        private MappedJournal mapped;
        private SimJournal journal;
        private RecordWriter writer;
        private int vouched;
        private long toldPosition;

        private Log(final int logId)
        {
            this.logId = logId;
        }

        private void open()
        {
            final MappedJournal opened = MappedJournal.open(storage,
                new JournalConfig(7, 1, logId, segmentLength, JournalConfig.defaults(7, 1).durability(), 0, 64),
                incarnation);
            int left = 0;
            while (left < ends.size() && ends.getLong(left) <= opened.tailPosition())
            {
                left++;
            }
            Violation.check(left >= vouched, "S1", "log {} has {} records after a crash, but {} were durable", logId,
                left, vouched);
            ends.subList(left, ends.size()).clear();
            vouched = left;
            memory = MemoryJournal.afterCrash(memory, left, record -> {});
            journal = new SimJournal(
                1, opened, memory, SimDisk.firstRecord(opened, ends, memory), crashPoint, this::onAppended);
            journal.replay(new Replayed(journal));
            Violation.check(opened.faultyCount() == 0, "S1",
                "log {} has a damaged entry after recovery, although no damage was injected", logId);
            writer = new RecordWriter(journal, memory.lastSlot() + 1, random);
            toldPosition = opened.durablePosition();
            opened.shareForces(file, () -> toldPosition = opened.durablePosition());
            mapped = opened;
        }

        private long onAppended(final long end)
        {
            if (end != Journal.FULL)
            {
                ends.addLong(end);
            }
            return end;
        }

        private void append()
        {
            if (mapped != null)
            {
                writer.append();
            }
        }

        private void sync()
        {
            while (mapped != null && mapped.syncer().doWork(Long.MAX_VALUE / 2) > 0)
            {
                toldPosition = mapped.durablePosition();
            }
        }

        private void truncate()
        {
            if (mapped != null)
            {
                journal.truncate(random.between(0, (int)memory.lastSlot()), Long.MAX_VALUE);
            }
        }

        private void vouch()
        {
            final long position = mapped == null ? 0 : mapped.durablePosition();
            while (vouched < ends.size() && ends.getLong(vouched) <= position)
            {
                vouched++;
            }
            Violation.check(isFailureDue || position <= toldPosition, "L1",
                "the replica of log {} was not woken when its records became durable", logId);
        }

        private void closeQuietly()
        {
            final MappedJournal closing = mapped;
            mapped = null;
            try
            {
                if (closing != null)
                {
                    closing.close();
                }
            }
            catch (final StorageFault failed)
            {
                Violation.check(isFailureDue, "S3", "storage failed, although no fault was injected: " +
                    failed.getMessage());
            }
        }
    }
}
