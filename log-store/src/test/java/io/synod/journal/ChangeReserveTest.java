// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.journal.memory.BlockStorage;
import io.synod.port.Journal;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A journal that commands have filled to the last byte can still change its membership. */
final class ChangeReserveTest
{
    private static final int SEGMENT_LENGTH = 1 << 16;
    private static final long BALLOT = 1L << 8;

    private final BlockStorage storage = new BlockStorage();
    private final MappedJournal journal = MappedJournal.open(
        storage, JournalConfig.defaults(7, 1).withSegmentLength(SEGMENT_LENGTH), Journals.INCARNATION);
    private long slot = 1;

    @BeforeEach
    void fillDisk()
    {
        Journals.settle(journal);
        storage.capacity((long)storage.namesEnding(".segment").size() * SEGMENT_LENGTH + 2000);
    }

    private int appendUntilFull(final byte kind, final int length)
    {
        int count = 0;
        while (Journals.append(journal, Journals.entry(slot, BALLOT, length).kind(kind)) != Journal.FULL)
        {
            slot++;
            count++;
        }
        return count;
    }

    @Test
    void membershipEntriesFitAndLeaveSpaceForPromises()
    {
        appendUntilFull(EntryKind.BATCH, 0);
        assertEquals(Journal.NO_SPACE, journal.openBody(0));
        assertFalse(journal.prepareSpace(0));
        assertFalse(journal.isNearlyFull());

        assertNotEquals(Journal.NO_SPACE, journal.openBodyInReserve(256));
        assertTrue(appendUntilFull(EntryKind.MEMBERSHIP, 256) >= 40);
        appendUntilFull(EntryKind.MEMBERSHIP, 0);
        assertTrue(journal.isNearlyFull());
        assertNotEquals(Journal.FULL, journal.appendPromise(2 * BALLOT));
    }

    @Test
    void onlyALeadersFirstEmptyEntryFits()
    {
        appendUntilFull(EntryKind.BATCH, 0);
        final Entry empty = Journals.entry(slot, BALLOT, 0).kind(EntryKind.NO_OP);

        assertEquals(Journal.FULL, journal.appendAccept(1, 0, empty));
        assertNotEquals(Journal.FULL, journal.appendAccept(slot, slot - 1, empty));
    }

    @Test
    void theLongestEntryStillFitsIntoAnEmptySegment()
    {
        assertTrue(appendUntilFull(EntryKind.BATCH, JournalTail.maxBodyLength(SEGMENT_LENGTH)) > 0);
    }
}
