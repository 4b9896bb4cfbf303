// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.DataInput;
import java.io.IOException;

import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;

import io.synod.ReplicatedStateMachine;

/**
 * Maps one machine's timer ids to the log's timer ids, because machines may use the same ids. A log timer id has the
 * machine's number in its upper half, and an index into this class's table in its lower half. A new timer takes the
 * lowest free index. The log timer ids thus depend on this machine alone, so they are the same on members that run more
 * or fewer machines. Allocates only when more timers are set than ever before.
 */
final class MachineTimers implements ReplicatedStateMachine.Timers
{
    private static final int NONE = -1;
    private static final int PAGE_LENGTH = Long.SIZE;

    /** A piece of the table, with the timers at consecutive indexes. */
    private static final class Page
    {
        private final long[] ids = new long[PAGE_LENGTH];
        /** One bit for each index that is in use. */
        private long used;
    }

    private final ReplicatedStateMachine.Timers timers;
    private final int machineNumber;
    private final Long2LongHashMap indexById = new Long2LongHashMap(NONE);
    /** The table. It is sparse, so that loading a snapshot allocates little even if its indexes are high. */
    private final Int2ObjectHashMap<Page> pages = new Int2ObjectHashMap<>();
    /** No index below this one is free. */
    private int firstFree;

    MachineTimers(final ReplicatedStateMachine.Timers timers, final int machineNumber)
    {
        this.timers = timers;
        this.machineNumber = machineNumber;
        pages.put(0, new Page());
    }

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        final int known = (int)indexById.get(timerId);
        final int index = known == NONE ? lowestFree() : known;
        // Change the table last, because the log may refuse the call.
        timers.schedule(logTimerId(index), deadlineNs);
        if (known == NONE)
        {
            use(index, timerId);
            firstFree = index + 1;
        }
    }

    @Override
    public void cancel(final long timerId)
    {
        final int index = (int)indexById.get(timerId);
        if (index != NONE)
        {
            timers.cancel(logTimerId(index));
            free(index);
        }
    }

    @Override
    public void onLimitHidden()
    {
        timers.onLimitHidden();
    }

    /** Whether a timer of the log was set by this machine. */
    boolean has(final long logTimerId)
    {
        return (int)(logTimerId >> 32) == machineNumber && (int)logTimerId >= 0 && isUsed((int)logTimerId);
    }

    private boolean isUsed(final int index)
    {
        return (usedIn(index / PAGE_LENGTH) & bitOf(index)) != 0;
    }

    private long usedIn(final int pageNumber)
    {
        final Page page = pages.get(pageNumber);
        return page == null ? 0 : page.used;
    }

    private static long bitOf(final int index)
    {
        return 1L << (index % PAGE_LENGTH);
    }

    private int lowestFree()
    {
        int pageNumber = firstFree / PAGE_LENGTH;
        while (usedIn(pageNumber) == -1L)
        {
            pageNumber++;
        }
        return pageNumber * PAGE_LENGTH + Long.numberOfTrailingZeros(~usedIn(pageNumber));
    }

    private long idAt(final int index)
    {
        return pages.get(index / PAGE_LENGTH).ids[index % PAGE_LENGTH];
    }

    /** Returns the machine's id for a log timer. */
    long idOf(final long logTimerId)
    {
        return idAt((int)logTimerId);
    }

    /** Frees the index of a log timer that has fired, and returns the machine's id for it. */
    long take(final long logTimerId)
    {
        final int index = (int)logTimerId;
        free(index);
        return idAt(index);
    }

    private long logTimerId(final int index)
    {
        return (long)machineNumber << 32 | index;
    }

    private void use(final int index, final long timerId)
    {
        final Page page = pages.computeIfAbsent(index / PAGE_LENGTH, number -> new Page());
        page.ids[index % PAGE_LENGTH] = timerId;
        page.used |= bitOf(index);
        indexById.put(timerId, index);
    }

    private void free(final int index)
    {
        indexById.remove(idAt(index));
        pages.get(index / PAGE_LENGTH).used &= ~bitOf(index);
        firstFree = Math.min(firstFree, index);
    }

    /** Returns the index and id of each timer, in pairs. */
    long[] copy()
    {
        final long[] copy = new long[2 * indexById.size()];
        int next = 0;
        for (final int pageNumber : pages.keySet().stream().mapToInt(Integer::intValue).sorted().toArray())
        {
            for (long left = usedIn(pageNumber); left != 0; left &= left - 1)
            {
                final int index = pageNumber * PAGE_LENGTH + Long.numberOfTrailingZeros(left);
                copy[next++] = index;
                copy[next++] = idAt(index);
            }
        }
        return copy;
    }

    /**
     * Forgets all timers before a snapshot is loaded. The log's timers are not cancelled, because Synod replaces them
     * with those of the snapshot.
     */
    void clear()
    {
        indexById.clear();
        pages.values().forEach(page -> page.used = 0);
        firstFree = 0;
    }

    /** Replaces all timers with the pairs that {@link #copy} returned. */
    void restore(final DataInput in, final int count) throws IOException
    {
        clear();
        for (int i = 0; i < count; i++)
        {
            final long index = in.readLong();
            final long timerId = in.readLong();
            if (index < 0 || index > Integer.MAX_VALUE || isUsed((int)index) || indexById.containsKey(timerId))
            {
                throw new IOException("the snapshot has an invalid or duplicate entry for timer " + timerId);
            }
            use((int)index, timerId);
        }
    }
}
