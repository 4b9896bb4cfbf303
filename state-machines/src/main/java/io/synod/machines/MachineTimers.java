// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.DataInput;
import java.io.IOException;

import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongHashMap;

import io.synod.ReplicatedStateMachine;

/**
 * Maps one machine's timer ids to the log's timer ids, because machines may use the same ids. A log timer id has the
 * machine's number in its upper half, and the lowest free place (index) of this table in its lower half. The ids depend
 * on this machine alone, so they are the same on members that host more or fewer machines. Allocates only when more
 * timers are set than ever before.
 */
final class MachineTimers implements ReplicatedStateMachine.Timers
{
    private static final int NONE = -1;
    private static final int PAGE_LENGTH = Long.SIZE;

    /** Consecutive places. */
    private static final class Page
    {
        private final long[] ids = new long[PAGE_LENGTH];
        /** One bit for each place. */
        private long used;
    }

    private final ReplicatedStateMachine.Timers timers;
    private final int machineNumber;
    private final Long2LongHashMap placeById = new Long2LongHashMap(NONE);
    /** Sparse, so that loading a snapshot allocates only for its timers, however high their places are. */
    private final Int2ObjectHashMap<Page> pages = new Int2ObjectHashMap<>();
    /** No place below this one is free. */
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
        int place = (int)placeById.get(timerId);
        if (place == NONE)
        {
            place = lowestFree();
            use(place, timerId);
            firstFree = place + 1;
        }
        timers.schedule(logTimerId(place), deadlineNs);
    }

    @Override
    public void cancel(final long timerId)
    {
        final int place = (int)placeById.get(timerId);
        if (place != NONE)
        {
            free(place);
            timers.cancel(logTimerId(place));
        }
    }

    /** Whether a timer of the log was set by this machine. */
    boolean has(final long logTimerId)
    {
        return (int)(logTimerId >> 32) == machineNumber && (int)logTimerId >= 0 && isUsed((int)logTimerId);
    }

    private boolean isUsed(final int place)
    {
        return (usedIn(place / PAGE_LENGTH) & bitOf(place)) != 0;
    }

    private long usedIn(final int pageNumber)
    {
        final Page page = pages.get(pageNumber);
        return page == null ? 0 : page.used;
    }

    private static long bitOf(final int place)
    {
        return 1L << (place % PAGE_LENGTH);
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

    private long idAt(final int place)
    {
        return pages.get(place / PAGE_LENGTH).ids[place % PAGE_LENGTH];
    }

    /** Frees the place of a log timer that has fired, and returns the machine's id for it. */
    long take(final long logTimerId)
    {
        final int place = (int)logTimerId;
        free(place);
        return idAt(place);
    }

    private long logTimerId(final int place)
    {
        return (long)machineNumber << 32 | place;
    }

    private void use(final int place, final long timerId)
    {
        final Page page = pages.computeIfAbsent(place / PAGE_LENGTH, number -> new Page());
        page.ids[place % PAGE_LENGTH] = timerId;
        page.used |= bitOf(place);
        placeById.put(timerId, place);
    }

    private void free(final int place)
    {
        placeById.remove(idAt(place));
        pages.get(place / PAGE_LENGTH).used &= ~bitOf(place);
        firstFree = Math.min(firstFree, place);
    }

    /** Returns the place and id of each timer, in pairs. */
    long[] copy()
    {
        final long[] copy = new long[2 * placeById.size()];
        int next = 0;
        for (final int pageNumber : pages.keySet().stream().mapToInt(Integer::intValue).sorted().toArray())
        {
            for (long left = usedIn(pageNumber); left != 0; left &= left - 1)
            {
                final int place = pageNumber * PAGE_LENGTH + Long.numberOfTrailingZeros(left);
                copy[next++] = place;
                copy[next++] = idAt(place);
            }
        }
        return copy;
    }

    /** Forgets all timers. Synod replaces the log's timers itself. */
    void clear()
    {
        placeById.clear();
        pages.values().forEach(page -> page.used = 0);
        firstFree = 0;
    }

    /** Replaces all timers with the pairs that {@link #copy} returned. */
    void restore(final DataInput in, final int count) throws IOException
    {
        clear();
        for (int i = 0; i < count; i++)
        {
            final long place = in.readLong();
            final long timerId = in.readLong();
            if (place < 0 || place > Integer.MAX_VALUE || isUsed((int)place) || placeById.containsKey(timerId))
            {
                throw new IOException("the snapshot has an invalid or duplicate entry for timer " + timerId);
            }
            use((int)place, timerId);
        }
    }
}
