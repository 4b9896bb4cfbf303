// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.memory.BlockStorage;
import io.synod.protocol.Entry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The memory of a slot index does not grow with its slots. */
final class SlotMemoryTest
{
    private static final int PAGE_SLOTS = 16;
    private static final int SLOTS = 1000 * PAGE_SLOTS;
    /** Those that stay, one that is copied, and a new one. */
    private static final int PAGES = SlotMemory.MAX_PAGES + 2;

    private final BlockStorage disk = new BlockStorage();
    private final SlotIndex index = new SlotIndex(disk, PAGE_SLOTS);

    @Test
    void staysSmallWhileTheSyncerWorks()
    {
        for (int slot = 1; slot <= SLOTS; slot++)
        {
            index.set(slot, 8L * slot);
            index.memory.work();
        }

        assertFound(1, SLOTS);
        assertTrue(disk.allocations() <= PAGES, "pages in memory: " + disk.allocations());
    }

    @Test
    void staysSmallInAReplayThatIsFasterThanTheSyncer()
    {
        index.memory.beginReplay();
        setAll(1, SLOTS);
        index.memory.endReplay();

        assertFound(1, SLOTS);
        assertTrue(disk.allocations() <= PAGES, "pages in memory: " + disk.allocations());
    }

    @Test
    void takesMemoryWhileTheDiskIsFullAndGivesItBack()
    {
        disk.fillUp();
        for (int slot = 1; slot <= SLOTS; slot++)
        {
            index.set(slot, 8L * slot);
            index.memory.work();
        }
        assertFound(1, SLOTS);
        assertEquals(SLOTS / PAGE_SLOTS + 1, disk.allocations());

        disk.capacity(Long.MAX_VALUE);
        setAll(SLOTS + 1, SLOTS + 2 * PAGE_SLOTS);
        int copied = 0;
        while (index.memory.work() > 0)
        {
            copied++;
        }

        assertTrue(copied >= SLOTS / PAGE_SLOTS - SlotMemory.MAX_PAGES, "pages copied: " + copied);
        assertFound(1, SLOTS + 2 * PAGE_SLOTS);
    }

    @Test
    void keepsWhatChangesWhileItIsCopied()
    {
        setAll(1, PAGES * PAGE_SLOTS);
        index.set(1, 8_000);
        index.memory.work();
        setAll(PAGES * PAGE_SLOTS + 1, 2 * PAGES * PAGE_SLOTS);

        assertEquals(8_000, index.position(1));
        assertFound(2, 2 * PAGES * PAGE_SLOTS);
    }

    @Test
    void usesTheRoomOfTruncatedSlotsAgain()
    {
        final int kept = 10 * PAGE_SLOTS;
        for (int slot = 1; slot <= SLOTS; slot++)
        {
            index.set(slot, 8L * slot);
            index.memory.work();
            index.dropThrough(slot - kept);
            assertEquals(0, index.position(slot - kept));
            assertFound(Math.max(1, slot - kept + 1), Math.max(1, slot - kept + 1));
        }

        final int pages = disk.scratchPages().size();
        assertTrue(pages <= 10, "pages of the file: " + pages);
    }

    /** The file is never forced: a disk that fails to write it shows zeros later. */
    @Test
    void refusesWhatTheDiskHasLost()
    {
        index.memory.beginReplay();
        setAll(1, PAGES * PAGE_SLOTS);
        disk.scratchPages().get(1).setMemory(0, PAGE_SLOTS * Long.BYTES, (byte)0);

        final StorageFault fault = assertThrows(StorageFault.class, () -> assertFound(1, SLOTS));

        assertTrue(fault.getMessage().contains("restart the member"), fault.getMessage());
    }

    /** A disk may also show what was in the file before. */
    @Test
    void refusesTheRecordOfAnotherSlot()
    {
        final MappedJournal journal = Journals.open(disk);
        append(journal, PAGES * Journals.config().indexPageSlots());
        final UnsafeBuffer page = disk.scratchPages().get(0);
        page.putLong(5 * Long.BYTES, page.getLong(6 * Long.BYTES));

        assertThrows(StorageFault.class, () -> journal.newReader().read(5, new Entry()));
    }

    @Test
    void aJournalTakesNoMoreDirectMemoryWithMoreEntries(@TempDir final Path directory) throws IOException
    {
        final BufferPoolMXBean direct = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
            .filter(pool -> pool.getName().equals("direct")).findFirst().orElseThrow();
        final int pageSlots = 1024;
        try (MappedJournal journal = MappedJournal.open(
            DiskStorage.open(directory), Journals.config().withSegmentLength(1 << 20).withIndexPageSlots(pageSlots),
            Journals.INCARNATION))
        {
            append(journal, PAGES * pageSlots);
            final long before = direct.getMemoryUsed();
            append(journal, 100 * pageSlots);

            final long more = direct.getMemoryUsed() - before;
            assertTrue(more < 10 * pageSlots * Long.BYTES, "bytes more: " + more);
            assertEquals(Script.describe(Journals.entry(1, 256, 8)), Journals.read(journal, 1));
            assertTrue(OpenFiles.in(directory).toString().contains(SlotMemory.FILE_NAME));
        }

        assertEquals(List.of(), OpenFiles.in(directory));
    }

    private static void append(final MappedJournal journal, final int throughSlot)
    {
        while (journal.lastSlot() < throughSlot)
        {
            Journals.append(journal, Journals.entry(journal.lastSlot() + 1, 256, 8));
            journal.syncer().makeSegment(System.nanoTime());
        }
    }

    private void setAll(final int fromSlot, final int throughSlot)
    {
        for (int slot = fromSlot; slot <= throughSlot; slot++)
        {
            index.set(slot, 8L * slot);
        }
    }

    private void assertFound(final int fromSlot, final int throughSlot)
    {
        for (int slot = fromSlot; slot <= throughSlot; slot++)
        {
            assertEquals(8L * slot, index.position(slot));
        }
    }
}
