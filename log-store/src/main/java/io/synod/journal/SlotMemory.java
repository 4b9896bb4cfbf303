// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.Deque;

import org.agrona.BitUtil;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Stores the pages of a {@link SlotIndex}: the most recently created or changed pages in memory, and all other pages in
 * a file. So a member's memory use does not grow with its journal. The file is not part of the journal: it is rebuilt
 * at each startup, and never synced.
 *
 * <pre>
 *    add, pageIn -----&gt; in memory --&gt; being copied --&gt; in the file
 *                           ^               | changed meanwhile, or the disk is full
 *                           +---------------+
 * </pre>
 * The syncer thread copies pages to the file ({@link #work}), so the writer thread, which makes all other calls, does
 * not wait for the disk. During replay at startup, however, the writer copies pages itself. It would otherwise fill
 * memory faster than the syncer can empty it.
 */
final class SlotMemory implements AutoCloseable
{
    static final String FILE_NAME = "index";

    /** The number of pages kept in memory. The slots being written, even for late entries, rarely span more pages. */
    static final int MAX_PAGES = 4;
    private static final int SHORT_LENGTH = 512;

    /** Pages to copy to the file. The writer creates a new batch only after it has seen the previous one finish. */
    private static final class Batch
    {
        private final SlotPage[] pages;
        private final int[] places;

        /** A view of each page in the file, or null if the page could not be written. */
        private final UnsafeBuffer[] copies;
        private volatile int done;

        Batch(final int length)
        {
            pages = new SlotPage[length];
            places = new int[length];
            copies = new UnsafeBuffer[length];
        }

        boolean isDone()
        {
            return done == pages.length;
        }
    }

    private static final Batch NOTHING = new Batch(0);

    private final ReadableStorage storage;
    private final int pageLength;
    private final Storage.ScratchFile file;

    /** The pages in memory, oldest first, except those that are being copied. */
    private final Deque<SlotPage> inMemory = new ArrayDeque<>();
    private final Deque<UnsafeBuffer> spareMemory = new ArrayDeque<>();
    private final IntArrayList sparePlaces = new IntArrayList();
    private int placeCount;
    private boolean isEmpty = true;

    /** The index's only page, while it is shorter than a full page; otherwise null. */
    private SlotPage shortPage;
    private boolean isReplaying;
    private volatile Batch pagingOut = NOTHING;

    SlotMemory(final ReadableStorage storage, final int pageLength)
    {
        this.storage = storage;
        this.pageLength = pageLength;
        this.file = storage.scratch(pageLength);
    }

    SlotPage add(final long number)
    {
        if (shortPage != null)
        {
            grow(shortPage, pageLength);
        }
        final boolean isShort = isEmpty && storage.isSmall() && pageLength > SHORT_LENGTH;
        final SlotPage page = new SlotPage(number, isShort ? storage.memory(SHORT_LENGTH) : takeMemory());
        shortPage = isShort ? page : null;
        isEmpty = false;
        keep(page);
        return page;
    }

    /** Extends the first page of a small journal to at least this many bytes. */
    void grow(final SlotPage page, final int length)
    {
        page.copyTo(storage.memory(BitUtil.findNextPositivePowerOfTwo(length)));
        shortPage = page.memory().capacity() < pageLength ? page : null;
    }

    /** Makes a page writable again after it was paged out, or while it is being copied. */
    void pageIn(final SlotPage page)
    {
        if (page.memory() != null)
        {
            page.keepInMemory();
            return;
        }
        final int place = page.place();
        page.copyTo(takeMemory());
        sparePlaces.pushInt(place);
        keep(page);
    }

    /** Releases a truncated page. A concurrent reader may still be reading it. */
    void truncate(final SlotPage page)
    {
        page.onTruncated();
        shortPage = page.memory() != null && page.memory().capacity() < pageLength ? null : shortPage;
        if (page.memory() == null)
        {
            sparePlaces.pushInt(page.place());
        }
        else if (inMemory.remove(page))
        {
            release(page.memory());
        }
    }

    /** Makes the writer thread copy pages to the file itself, until {@link #endReplay}. */
    void beginReplay()
    {
        isReplaying = true;
    }

    void endReplay()
    {
        isReplaying = false;
        file.trim();
    }

    /** Copies one page to the file, on the syncer thread. Returns 0 if none is pending. */
    int work()
    {
        return pagingOut.isDone() ? 0 : copyNext();
    }

    /** Synchronized because both the writer and the syncer call this during replay. */
    private synchronized int copyNext()
    {
        final Batch batch = pagingOut;
        if (batch.isDone())
        {
            return 0;
        }
        final int i = batch.done;
        batch.copies[i] = file.write(batch.places[i], batch.pages[i].memory());
        batch.done = batch.copies[i] == null ? batch.pages.length : i + 1;
        return 1;
    }

    private void keep(final SlotPage page)
    {
        inMemory.add(page);
        final int surplus = inMemory.size() - MAX_PAGES;
        if (surplus > 0 && pagingOut == NOTHING)
        {
            pageOut(surplus);
        }
    }

    private void pageOut(final int count)
    {
        final Batch batch = new Batch(count);
        for (int i = 0; i < count; i++)
        {
            batch.pages[i] = inMemory.remove();
            batch.pages[i].onPagingOut();
            batch.places[i] = sparePlaces.isEmpty() ? placeCount++ : sparePlaces.popInt();
        }
        pagingOut = batch;
        while (isReplaying && !batch.isDone())
        {
            copyNext();
        }
    }

    /** Completes a finished batch, and releases the memory of the pages that are now in the file. */
    private void completeBatch()
    {
        final Batch batch = pagingOut;
        if (!batch.isDone())
        {
            return;
        }
        pagingOut = NOTHING;
        for (int i = 0; i < batch.pages.length; i++)
        {
            final SlotPage page = batch.pages[i];
            final UnsafeBuffer memory = page.memory();
            if (!page.isWritable() && !page.isTruncated() && batch.copies[i] != null)
            {
                page.onFile(batch.copies[i], batch.places[i]);
                release(memory);
                continue;
            }
            sparePlaces.pushInt(batch.places[i]);
            if (page.isTruncated())
            {
                release(memory);
            }
            else
            {
                page.keepInMemory();
                inMemory.add(page);
            }
        }
    }

    private UnsafeBuffer takeMemory()
    {
        completeBatch();
        // This memory barrier ensures that a reader who sees new data in a reused buffer also sees that the buffer's
        // previous page has moved.
        VarHandle.storeStoreFence();
        final UnsafeBuffer memory = spareMemory.poll();
        return memory == null ? storage.memory(pageLength) : memory;
    }

    private void release(final UnsafeBuffer memory)
    {
        // Keep only a few spare buffers, although many pages pile up in memory while the disk is full. The garbage
        // collector frees the rest once no reader uses them.
        if (spareMemory.size() < MAX_PAGES && memory.capacity() == pageLength)
        {
            spareMemory.add(memory);
        }
    }

    /** Closes the file. No thread may read pages afterwards. */
    @Override
    public void close()
    {
        file.close();
    }
}
