// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.journal.Incarnation;
import io.synod.journal.JournalConfig;
import io.synod.journal.MappedJournal;
import io.synod.journal.StorageFault;
import io.synod.journal.memory.BlockStorage;
import io.synod.port.AcceptorState;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.EntryKind;
import io.synod.role.Acceptor;
import io.synod.simulator.mutant.TestScript;

import static io.synod.journal.RecordDescriptor.HEADER_LENGTH;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** When a journal may start despite a header that it cannot read ({@code docs/internals/journal-recovery.md}). */
public final class LostHeaderTest
{
    private static final int SEEDS = Integer.getInteger("synod.seeds", 2000);
    private static final int SEGMENT_LENGTH = 1 << 15;
    private static final String FILE = "0000000000000000.segment";
    private static final long ROUND = 1L << 8;

    private BlockStorage storage;
    private MappedJournal journal;
    private Acceptor acceptor;
    private long decided;

    /** Runs these tests against a mutant. */
    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(LostHeaderTest.class);
    }

    @BeforeEach
    void create()
    {
        storage = new BlockStorage();
        open();
        decided = 0;
        accept(ROUND, 1);
        mark();
        sync();
    }

    private void open()
    {
        journal = MappedJournal.open(storage,
            JournalConfig.defaults(7, 1).withSegmentLength(SEGMENT_LENGTH).withIndexPageSlots(64),
            new Incarnation(1, 2));
        acceptor = new Acceptor(journal);
        sync();
    }

    private void sync()
    {
        while (journal.syncer().doWork(0) > 0)
        {
            journal.durablePosition();
        }
    }

    private static Entry entry(final long ballot, final long slot)
    {
        final Entry entry = new Entry().slot(slot).ballot(ballot).originBallot(ballot).kind(EntryKind.BATCH).epoch(1)
            .firstSequence(slot).commandCount(1).body(new UnsafeBuffer(new byte[]{ 1, 2, 3, 4, 5, 6, 7, 8 }), 0, 8);
        return entry.checksum(new EntryChecksum().compute(entry));
    }

    private long accept(final long ballot, final long slot)
    {
        final long position = journal.tailPosition();
        acceptor.accept(slot, slot - 1, entry(ballot, slot));
        return position;
    }

    private void mark()
    {
        final AcceptorState state = new AcceptorState();
        acceptor.describe(state);
        journal.appendState(state.decided(decided, 0));
    }

    private void overwrite(final long position, final long length, final int value)
    {
        storage.bytes(FILE).setMemory((int)position, (int)length, (byte)value);
        storage.makeDurable(FILE);
    }

    private void storeAgain(final long ballot, final long slot)
    {
        journal.appendDecidedEntry(entry(ballot, slot));
        acceptor.onDecidedEntryRecord(ballot, slot);
    }

    private String state(final long fromSlot)
    {
        final Entry entry = new Entry();
        return List.of(acceptor.promisedBallot(), acceptor.chainBallot(), acceptor.chainFrom(),
            acceptor.acceptedThrough(), LongStream.rangeClosed(fromSlot, journal.lastSlot())
            .mapToObj(slot -> journal.read(slot, entry) ? entry.originBallot() + "@" + entry.ballot() : "none")
            .toList()).toString();
    }

    private void assertStartsAs(final String expected)
    {
        open();
        assertEquals(expected, state(1));
    }

    @Test
    void aLostEntryThatWasStoredAgainDoesNotPreventAnyRestart()
    {
        final long position = accept(ROUND, 2);
        accept(ROUND, 3);
        mark();
        storeAgain(ROUND, 2);
        final String before = state(1);
        journal.close();
        overwrite(position, HEADER_LENGTH, 0x55);

        assertStartsAs(before);
        assertStartsAs(before);
    }

    @Test
    void aTruncationKeepsTheProofUntilItRemovesTheGap()
    {
        final long position = acceptInto(1);
        storeAgain(ROUND, decided);
        journal.close();
        loseHeader(position);
        open();
        truncateAndRestart();
        assertEquals(0, journal.firstPosition());

        acceptInto(2);
        truncateAndRestart();
        assertEquals(2 * SEGMENT_LENGTH, journal.firstPosition());
    }

    @Test
    void aTruncationOnAFullDiskLeavesAJournalThatStarts()
    {
        final long position = acceptInto(1);
        storeAgain(ROUND, decided);
        journal.close();
        loseHeader(position);
        open();
        storage.fillUp();
        while (!journal.syncer().isOutOfSpace())
        {
            acceptor.promise(acceptor.promisedBallot() + ROUND);
            sync();
        }
        final long ballot = acceptor.promisedBallot();
        accept(ballot, decided + 1);
        accept(ballot, decided + 2);

        truncateAndRestart();
        assertEquals(SEGMENT_LENGTH, journal.firstPosition());
    }

    @Test
    void aTruncatedEntryMayBeAcceptedAgainAfterItsHeaderIsLost()
    {
        final long position = acceptInto(1);
        acceptor.reAccept(2 * ROUND, decided, decided, decided);
        accept(2 * ROUND, decided + 1);
        truncateAndRestart();
        final String before = state(decided + 1);
        journal.close();
        loseHeader(position);

        open();
        assertEquals(before, state(journal.firstSlotKept()));
    }

    @Test
    void aLostFirstMarkIsReplacedByTheNextOneOnlyIfAllItsSlotsAreDecided()
    {
        acceptInto(1);
        final long position = journal.tailPosition() - HEADER_LENGTH;
        truncateAndRestart();
        accept(ROUND, decided + 1);
        mark();
        accept(ROUND, decided + 2);
        journal.close();
        loseHeader(position);
        assertThrows(StorageFault.class, this::open);

        loseHeader(position);
        open();
        decided++;
        mark();
        final String before = state(decided + 1);
        journal.close();
        loseHeader(position);
        open();
        assertEquals(before, state(journal.firstSlotKept()));
    }

    @Test
    void aTruncatedJournalWhoseFirstSegmentHasLostItsOnlyMarkIsRefused()
    {
        acceptInto(1);
        final long position = journal.tailPosition() - HEADER_LENGTH;
        truncateAndRestart();
        acceptInto(2);
        journal.close();
        loseHeader(position);

        assertThrows(StorageFault.class, this::open);
    }

    /** Destroys a header. A second call restores it. */
    private void loseHeader(final long position)
    {
        final String file = String.format("%016x.segment", position - position % SEGMENT_LENGTH);
        for (int i = 0; i < HEADER_LENGTH; i++)
        {
            storage.flip(file, (int)(position % SEGMENT_LENGTH) + i, 0x55);
        }
    }

    /** Returns the position of the entry before the segment's first mark. */
    private long acceptInto(final long segment)
    {
        long position = 0;
        while (position <= segment * SEGMENT_LENGTH)
        {
            decided = acceptor.acceptedThrough() + 1;
            position = accept(ROUND, decided);
            sync();
        }
        mark();
        sync();
        return position;
    }

    private void truncateAndRestart()
    {
        journal.truncate(decided, Long.MAX_VALUE);
        sync();
        final long firstSlot = journal.firstSlotKept();
        final String before = state(firstSlot);
        journal.close();
        open();
        assertEquals(before, state(firstSlot));
    }

    @Test
    void aCopyInATornTailProvesNothing()
    {
        final long position = accept(ROUND, 2);
        mark();
        sync();
        final long torn = accept(ROUND, 3);
        storeAgain(ROUND, 2);
        overwrite(position, HEADER_LENGTH, 0x55);
        overwrite(torn, HEADER_LENGTH, 0);

        assertThrows(StorageFault.class, this::open);
    }

    @Test
    void aJournalThatStartsWithoutSomeHeadersHasLostNothing()
    {
        final long started = LongStream.range(0, SEEDS).filter(this::startsAfterRandomLoss).count();

        assertTrue(started > SEEDS / 20, "started: " + started);
    }

    private boolean startsAfterRandomLoss(final long seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        create();
        final long from = journal.tailPosition();
        random.ints(24, 0, 24).forEach(this::step);
        mark();
        final long end = journal.tailPosition();
        final Entry entry = new Entry();
        LongStream.rangeClosed(1, decided).filter(slot -> random.nextBoolean() && journal.read(slot, entry))
            .forEach(slot -> storeAgain(entry.ballot(), slot));
        final long firstSlot = journal.firstSlotKept();
        final String before = state(firstSlot);
        journal.close();
        random.longs(random.nextInt(1, 3), from, end).forEach(position -> overwrite(position, 2, 0x55));
        try
        {
            open();
        }
        catch (final StorageFault refused)
        {
            return false;
        }
        if (journal.faultyCount() > 0)
        {
            // The damage has hit a body.
            return false;
        }
        assertEquals(before, state(firstSlot), "seed " + seed);
        return true;
    }

    /** Appends the records of elections, holes, fills, snapshots and commands. */
    private void step(final int choice)
    {
        final long ballot = acceptor.promisedBallot();
        final long last = acceptor.acceptedThrough();
        final boolean hasHole = acceptor.chainFrom() - 1 > decided;
        switch (choice)
        {
            case 0 -> acceptor.promise(ballot + ROUND);
            case 1 -> accept(ballot + ROUND, decided + 1);
            case 2 -> accept(ballot, last + 2);
            case 3 -> acceptor.install(ballot, ++decided);
            case 4 -> reAccept(ballot + ROUND, last);
            case 5, 6, 7 -> fill(ballot, ++decided);
            case 8, 9, 10 -> decided = hasHole ? decided : last;
            case 11, 12, 13, 14, 15, 16 -> mark();
            default -> accept(ballot, last + 1);
        }
    }

    private void fill(final long ballot, final long slot)
    {
        final Entry stored = new Entry();
        // A ballot has one value for each slot.
        acceptor.takeDecided(journal.read(slot, stored) && stored.ballot() == ballot ? stored : entry(ballot, slot));
    }

    private void reAccept(final long ballot, final long slot)
    {
        if (slot > decided)
        {
            acceptor.reAccept(ballot, slot, slot, slot);
        }
    }

    /** Leaves a header as an fsync of the record before it can: written in part, with zeros to the sector's end. */
    private void tear(final long position)
    {
        overwrite(position + 48, 512 - position % 512 - 48, 0);
    }

    private long appendUnsynced()
    {
        final long position = journal.tailPosition();
        LongStream.rangeClosed(2, 9).forEach(slot -> accept(ROUND, slot));
        return position;
    }

    @Test
    void aHalfWrittenHeaderAfterTheDurablePositionIsATornTail()
    {
        final String before = state(1);
        tear(appendUnsynced());

        assertStartsAs(before);
    }

    @Test
    void aHeaderThatWasSyncedOrIsFollowedByDataInItsSectorIsNotTorn()
    {
        final long position = appendUnsynced();
        sync();
        tear(position);
        assertThrows(StorageFault.class, this::open);

        create();
        overwrite(appendUnsynced() + 48, HEADER_LENGTH - 48, 0);
        assertThrows(StorageFault.class, this::open);
    }

    @Test
    void anUnreadableSectorInUnusedSpaceIsOverwritten()
    {
        final String before = state(1);
        storage.loseSector(FILE, 8192);

        assertStartsAs(before);
    }

    @Test
    void anUnreadableSectorThatMayHoldARecordIsKept()
    {
        // The mark file may lag, so these records may have been acknowledged.
        LongStream.rangeClosed(2, 40).forEach(slot -> accept(ROUND, slot));
        final String before = state(1);
        storage.loseSector(FILE, 4096);
        assertThrows(StorageFault.class, this::open);

        storage.loseSector(FILE, SEGMENT_LENGTH);
        assertStartsAs(before);
    }
}
