// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import org.agrona.collections.LongArrayList;

import io.synod.journal.Durability;
import io.synod.journal.Incarnation;
import io.synod.journal.JournalConfig;
import io.synod.journal.MappedJournal;
import io.synod.journal.StorageFault;
import io.synod.journal.memory.BlockStorage;
import io.synod.memory.MemoryJournal;
import io.synod.memory.MemoryRecord;
import io.synod.port.Journal;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimDisk;
import io.synod.simulator.plan.SimRandom;
import io.synod.testkit.Replayed;

/**
 * One journal's lives on a disk that does all a disk can do: whatever was vouched for is there in the next life, or the
 * journal says that it is not. Without a cluster around it, a run takes a millisecond and strikes everywhere.
 */
public final class DiskTorture
{
    private static final int SEGMENT_LENGTH = 4096;

    private final Kind kind;
    private final SimRandom random;
    private final CrashPoint crashPoint = new CrashPoint();
    private final BlockStorage storage = new BlockStorage(crashPoint::onCall);
    private final JournalConfig config;
    private final Rot rot;
    private final LongArrayList ends = new LongArrayList();
    private MemoryJournal memory = new MemoryJournal();
    private MappedJournal mapped;
    private SimJournal journal;
    private int vouched;
    private RecordWriter writer;
    /** The position of a record that was destroyed; 0 if there is none. */
    private long lostPosition;
    private boolean isWiped;
    private boolean isOpen;
    private boolean isRecovered;
    private boolean isClean;
    /** A growing file that loses its end leaves a little room on a full disk. */
    private boolean isFilledUp;
    /** Between the begin of a start and the end of an orderly end. */
    private boolean isInUse;
    private boolean isPowerLostInUse;

    private enum Kind
    {
        PLAIN, SMALL, LAZY
    }

    private DiskTorture(final long seed, final Kind kind)
    {
        this.kind = kind;
        if (kind == Kind.SMALL)
        {
            storage.small();
        }
        if (kind == Kind.LAZY)
        {
            storage.delayAllocation(3L * SEGMENT_LENGTH);
        }
        random = new SimRandom(seed, "torture");
        config = JournalConfig.defaults(7, 1)
            .withSegmentLength(SEGMENT_LENGTH)
            .withDurability(kind != Kind.LAZY && random.chance(0.3) ? Durability.WRITTEN : Durability.FLUSHED)
            .withStartPosition(random.pick(0, 1, 2, 3) * ((1L << 31) - SEGMENT_LENGTH))
            .withIndexPageSlots(4);
        rot = new Rot(storage, SEGMENT_LENGTH, random);
    }

    /** What a run found; both null if it found nothing. */
    public record Outcome(String failure, String invariant)
    {
        public boolean isFailure()
        {
            return failure != null;
        }
    }

    /** Runs a seed. */
    public static Outcome run(final long seed)
    {
        return run(seed, Kind.PLAIN);
    }

    /** The same for the journal of a named log. */
    public static final class Small
    {
        private Small()
        {
        }

        /** Runs a seed. */
        public static Outcome run(final long seed)
        {
            return DiskTorture.run(seed, Kind.SMALL);
        }
    }

    /** The same with bursts of heavy load, on a disk that allows lazy segments. */
    public static final class Lazy
    {
        private Lazy()
        {
        }

        /** Runs a seed. */
        public static Outcome run(final long seed)
        {
            return DiskTorture.run(seed, Kind.LAZY);
        }
    }

    private static Outcome run(final long seed, final Kind kind)
    {
        try
        {
            new DiskTorture(seed, kind).run();
            return new Outcome(null, null);
        }
        catch (final Violation found)
        {
            return new Outcome(found.getMessage(), found.invariant());
        }
        catch (final RuntimeException | Error found)
        {
            return new Outcome(found.toString(), "Error");
        }
    }

    private void run()
    {
        final int lives = random.between(3, 12);
        final int mostCalls = kind == Kind.LAZY ? 300 : 60;
        for (int life = 0; life < lives && lostPosition == 0 && !isWiped || isOpen; life++)
        {
            try
            {
                crashPoint.arm(random.chance(0.5) ? random.between(1, mostCalls) : Integer.MAX_VALUE);
                live();
                crashPoint.disarm();
            }
            catch (final CrashNow died)
            {
                // What it was in the middle of is left as it is.
            }
            catch (final StorageFault failed)
            {
                Violation.check(!isOpen, "S3", "storage failed, although no fault was injected: " +
                    failed.getMessage());
            }
            die();
        }
        if (lostPosition != 0 || isWiped)
        {
            checkRefused();
        }
    }

    private void live()
    {
        // A machine that lost power with a journal half open may have lost its memory with it.
        final boolean mayFail = storage.isForceFailing() || !storage.hasSpace() || storage.isSmall() && isFilledUp;
        isOpen = false;
        isInUse = true;
        isRecovered = false;
        try
        {
            mapped = MappedJournal.open(storage, config, new Incarnation(1, 2));
        }
        catch (final StorageFault refused)
        {
            Violation.check(
                mayFail || mayBeWiped(), "S3", "an undamaged journal should open, but was rejected: " +
                refused.getMessage());
            isWiped = !mayFail;
            return;
        }
        isOpen = true;
        isClean = false;
        isPowerLostInUse = false;
        recover();
        isRecovered = true;
        storage.whileForcing(() -> appendSome(2));
        if (kind == Kind.LAZY)
        {
            burst();
        }
        for (int steps = random.between(1, 30); steps > 0; steps--)
        {
            step();
        }
        if (random.chance(config.durability() == Durability.WRITTEN ? 0.5 : 0.2))
        {
            close();
        }
        isOpen = false;
    }

    private void burst()
    {
        for (int rounds = random.between(0, 20); rounds > 0; rounds--)
        {
            appendSome(4);
            force();
            truncate();
            mapped.syncer().makeSegment(Long.MAX_VALUE / 2);
            mapped.syncer().makeSegment(Long.MAX_VALUE / 2);
        }
    }

    private void close()
    {
        storage.whileForcing(() -> {});
        // All is forced before the journal is marked as closed, so that may count or not when it dies on the way.
        isClean = true;
        if (random.chance(0.2))
        {
            storage.whileForcing(() ->
            {
                if (random.chance(0.1))
                {
                    storage.failNextForce();
                }
            });
            try
            {
                mapped.close();
            }
            catch (final StorageFault failed)
            {
                isClean = false;
                throw new CrashNow();
            }
        }
        mapped.close();
        vouched = ends.size();
        isInUse = false;
    }

    private void recover()
    {
        int left = 0;
        while (left < ends.size() && ends.getLong(left) <= mapped.tailPosition())
        {
            left++;
        }
        Violation.check(left >= vouched, "S1", "{} records survived, but {} were acknowledged as durable", left,
            vouched);
        while (ends.size() > left)
        {
            ends.removeAt(ends.size() - 1);
        }
        vouched = left;
        memory = MemoryJournal.afterCrash(memory, left, record -> {});
        journal = new SimJournal(
            1, mapped, memory, SimDisk.firstRecord(mapped, ends, memory), crashPoint, this::onAppended);
        journal.replay(new Replayed(journal));
        writer = new RecordWriter(journal, memory.lastSlot() + 1, random);
    }

    private void step()
    {
        switch (random.between(0, 12))
        {
            case 0, 1, 2, 3, 4 -> appendSome(4);
            case 5, 6 -> force();
            case 7 -> mapped.syncer().makeSegment(Long.MAX_VALUE / 2);
            case 8 -> vouch();
            case 9 -> writer.giveUpBatch();
            case 10 -> room();
            case 11 -> truncate();
            default -> failForce();
        }
    }

    /** The oldest records are not needed any more; or a snapshot of a peer replaces many. */
    private void truncate()
    {
        if (random.chance(0.1))
        {
            writer.install(memory.lastSlot() + random.between(1, 3));
        }
        final long throughSlot = random.between(0, (int)memory.lastSlot());
        final long before = journal.firstSlotKept();
        journal.truncate(throughSlot, random.chance(0.5) ? Long.MAX_VALUE : mapped.firstPosition() + SEGMENT_LENGTH);
        Violation.check(
            journal.firstSlotKept() <= throughSlot + 1 || journal.firstSlotKept() == before,
            "I10", "the journal was to be truncated through slot {}, but now starts at slot {}", throughSlot,
            journal.firstSlotKept());
    }

    private void force()
    {
        mapped.syncer().force();
        vouch();
    }

    private void room()
    {
        isFilledUp = random.chance(0.5);
        if (isFilledUp)
        {
            storage.fillUp();
        }
        else
        {
            storage.capacity(Long.MAX_VALUE);
        }
    }

    /** The force fails; if the member asks its disk again, it must be refused. */
    private void failForce()
    {
        if (!random.chance(0.1))
        {
            return;
        }
        storage.failNextForce();
        try
        {
            if (random.chance(0.5))
            {
                mapped.syncer().force();
            }
            mapped.syncer().makeSegment(Long.MAX_VALUE / 2);
            storage.healForce();
        }
        catch (final StorageFault failed)
        {
            refusesToGoOn();
            throw new CrashNow();
        }
    }

    private void refusesToGoOn()
    {
        final long before = mapped.durablePosition();
        try
        {
            final int made = mapped.syncer().makeSegment(Long.MAX_VALUE / 2);
            Violation.check(made < 0, "S5", "a segment was created after an fsync had failed");
            mapped.syncer().force();
        }
        catch (final StorageFault refused)
        {
            return;
        }
        Violation.check(mapped.durablePosition() == before, "S5",
            "the durable position advanced after an fsync had failed");
    }

    private void vouch()
    {
        final long position = mapped.durablePosition();
        while (vouched < ends.size() && ends.getLong(vouched) <= position)
        {
            final boolean isJudged = config.durability() == Durability.FLUSHED &&
                memory.records().get(vouched).type() == MemoryRecord.Type.PROMISE;
            Violation.check(
                !isJudged || rot.isForced(ends.getLong(vouched)),
                "S4", "the promise in record {} was acknowledged before it was synced", vouched);
            vouched++;
        }
    }

    private void appendSome(final int most)
    {
        for (int count = random.between(0, most); count > 0; count--)
        {
            writer.append();
        }
    }

    private long onAppended(final long end)
    {
        if (end != Journal.FULL)
        {
            ends.addLong(end);
        }
        return end;
    }

    private void die()
    {
        isOpen = false;
        crashPoint.disarm();
        storage.whileForcing(() -> {});
        if (random.chance(0.6))
        {
            final double kept = random.pick(0, 1, 2, 3) / 3.0;
            storage.losePower((name, block) -> random.chance(kept), changes -> random.between(0, changes));
            isWiped = config.durability() == Durability.WRITTEN && mapped != null && !isClean;
            isPowerLostInUse = isInUse;
            if (kind == Kind.SMALL)
            {
                // Other files may take the space that the holes have released.
                room();
            }
        }
        else if (random.chance(0.2) && !mayBeWiped())
        {
            rot();
        }
    }

    private boolean mayBeWiped()
    {
        return isPowerLostInUse && config.durability() == Durability.WRITTEN;
    }

    private void rot()
    {
        if (config.durability() == Durability.WRITTEN)
        {
            // What a process had vouched for outlives it in memory. A last header that is not there nobody can miss.
            final boolean isHeader = random.chance(0.5);
            final int records = isHeader ? Math.min(vouched, ends.size() - 1) : vouched;
            lostPosition = records > 0 ? rot.strike(ends, memory, ends.getLong(records - 1), isHeader) : 0;
            return;
        }
        if (random.chance(0.3) && vouched > 0 && isRecovered)
        {
            // The mark that the dead process has left knows how far it was durable.
            rot.loseFrom(ends, memory, vouched - 1);
            lostPosition = Long.MAX_VALUE;
            return;
        }
        lostPosition = rot.strike(ends, memory, rot.durableMark(ends, memory, vouched), random.chance(0.5));
    }

    /** What lost its memory is refused, in this life and in each after it. */
    private void checkRefused()
    {
        storage.capacity(Long.MAX_VALUE);
        try
        {
            mapped = MappedJournal.open(storage, config, new Incarnation(1, 2));
        }
        catch (final StorageFault refused)
        {
            return;
        }
        // A truncated journal begins with a mark that replaces the records before it.
        final int first = SimDisk.firstRecord(mapped, ends, memory);
        final boolean isReplaced = mapped.firstPosition() > config.startPosition() &&
            first < ends.size() && lostPosition < ends.getLong(first);
        Violation.check(isReplaced && !isWiped, "S6",
            "a journal that has lost acknowledged records opened, but should have been rejected");
    }
}
