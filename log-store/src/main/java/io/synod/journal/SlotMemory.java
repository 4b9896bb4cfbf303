// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.lang.invoke.VarHandle;
import java.util.ArrayDeque;
import java.util.Deque;

import org.agrona.BitUtil;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Where the pages of a {@link SlotIndex} lie: the last ones that were made or changed in memory, all others in a file.
 * So the memory of a member does not grow with its journal. The file is no part of the journal: it is made anew
 * at each start, and never forced.
 * <pre>
 *    add, bringBack --&gt; in memory --&gt; being copied --&gt; in the file
 *                           ^               | changed meanwhile, or the disk is full
 *                           +---------------+
 * </pre>
 * The writer's thread makes all calls but {@link #work}, which the syncer's thread makes: the writer does not wait for
 * the disk. During a replay it does, because it would fill the memory faster than the syncer empties it.
 */
final class SlotMemory implements AutoCloseable
{
    static final String FILE_NAME = "index";

    /** Entries of the window, and those that a peer sends again or late, are seldom in more pages. */
    static final int MAX_PAGES = 4;
    private static final int SHORT_LENGTH = 512;

    /** Pages to be copied. The writer makes a new batch when it has seen that the last one is done. */
    private static final class Batch
    {
        private final SlotPage[] pages;
        private final int[] places;

        /** What the file shows; null for each page that it has no room for. */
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

    private final Storage storage;
    private final int pageLength;
    private final Storage.ScratchFile file;

    /** In the order in which they came, without those that are being copied. */
    private final Deque<SlotPage> inMemory = new ArrayDeque<>();
    private final Deque<UnsafeBuffer> spareMemory = new ArrayDeque<>();
    private final IntArrayList sparePlaces = new IntArrayList();
    private int placeCount;
    private boolean isEmpty = true;

    /** The only page, while it has fewer cells than the others will have; else null. */
    private SlotPage shortPage;
    private boolean isReplaying;
    private volatile Batch leaving = NOTHING;

    SlotMemory(final Storage storage, final int pageLength)
    {
        this.storage = storage;
        this.pageLength = pageLength;
        this.file = storage.scratch(pageLength);
    }

    /** Makes a page of empty cells. */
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

    /** Makes a page writable that is not. */
    void bringBack(final SlotPage page)
    {
        if (page.memory() != null)
        {
            page.stay();
            return;
        }
        final int place = page.place();
        page.copyTo(takeMemory());
        sparePlaces.pushInt(place);
        keep(page);
    }

    /** Releases a page that nobody needs any more. A reader may still look at it. */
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

    /** Until {@link #endReplay}, the writer's thread copies pages itself. */
    void beginReplay()
    {
        isReplaying = true;
    }

    void endReplay()
    {
        isReplaying = false;
        file.trim();
    }

    /** Copies a page to the file. For the syncer's thread. */
    int work()
    {
        return leaving.isDone() ? 0 : copyNext();
    }

    /** Synchronized for the replay, when two threads may come here. */
    private synchronized int copyNext()
    {
        final Batch batch = leaving;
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
        if (surplus > 0 && leaving == NOTHING)
        {
            sendAway(surplus);
        }
    }

    private void sendAway(final int count)
    {
        final Batch batch = new Batch(count);
        for (int i = 0; i < count; i++)
        {
            batch.pages[i] = inMemory.remove();
            batch.pages[i].onLeaving();
            batch.places[i] = sparePlaces.isEmpty() ? placeCount++ : sparePlaces.popInt();
        }
        leaving = batch;
        while (isReplaying && !batch.isDone())
        {
            copyNext();
        }
    }

    /** Gives up the memory of the pages that are copied. */
    private void settle()
    {
        final Batch batch = leaving;
        if (!batch.isDone())
        {
            return;
        }
        leaving = NOTHING;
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
                page.stay();
                inMemory.add(page);
            }
        }
    }

    private UnsafeBuffer takeMemory()
    {
        settle();
        // A reader that sees what is stored here from now on must also see that the last page has moved.
        VarHandle.storeStoreFence();
        final UnsafeBuffer memory = spareMemory.poll();
        return memory == null ? storage.memory(pageLength) : memory;
    }

    private void release(final UnsafeBuffer memory)
    {
        // If the disk was full for long there are many. The garbage collector frees them when no reader has them.
        if (spareMemory.size() < MAX_PAGES && memory.capacity() == pageLength)
        {
            spareMemory.add(memory);
        }
    }

    /** Nobody may read pages any more. */
    @Override
    public void close()
    {
        file.close();
    }
}
