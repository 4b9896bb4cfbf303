// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.Arrays;

import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;

import io.synod.ReplicatedStateMachine;

/**
 * Timers in the order of their deadlines, and then of their ids, so that the order is the same on every member. A
 * binary heap with an index by timer id. It allocates only when more timers are set than ever before.
 */
final class ReplicatedTimers implements ReplicatedStateMachine.Timers
{
    /** No timer is set. */
    static final long NEVER = Long.MAX_VALUE;

    private static final int NONE = -1;
    private static final int INITIAL_ROOM = 64;

    /** The parent of the timer at {@code place} is at {@code (place - 1) / 2}, and is due no later. */
    private long[] timerIds = new long[INITIAL_ROOM];
    private long[] deadlinesNs = new long[INITIAL_ROOM];
    private int size;
    private final Long2LongHashMap placeById = new Long2LongHashMap(NONE);

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        final int place = (int)placeById.get(timerId);
        if (place != NONE)
        {
            settle(place, timerId, deadlineNs);
            return;
        }
        if (size == timerIds.length)
        {
            timerIds = Arrays.copyOf(timerIds, 2 * size);
            deadlinesNs = Arrays.copyOf(deadlinesNs, 2 * size);
        }
        size++;
        settle(size - 1, timerId, deadlineNs);
    }

    @Override
    public void cancel(final long timerId)
    {
        final int place = (int)placeById.remove(timerId);
        if (place != NONE)
        {
            size--;
            if (place < size)
            {
                settle(place, timerIds[size], deadlinesNs[size]);
            }
        }
    }

    /** Id and deadline of each timer, in the order of the heap. */
    LongArrayList copy()
    {
        final LongArrayList copy = new LongArrayList(2 * size, LongArrayList.DEFAULT_NULL_VALUE);
        for (int i = 0; i < size; i++)
        {
            copy.addLong(timerIds[i]);
            copy.addLong(deadlinesNs[i]);
        }
        return copy;
    }

    void replaceBy(final LongArrayList copy)
    {
        size = 0;
        placeById.clear();
        for (int i = 0; i < copy.size(); i += 2)
        {
            schedule(copy.getLong(i), copy.getLong(i + 1));
        }
    }

    long nextDeadlineNs()
    {
        return size == 0 ? NEVER : deadlinesNs[0];
    }

    /** Removes the first timer and returns its id. */
    long take()
    {
        final long timerId = timerIds[0];
        cancel(timerId);
        return timerId;
    }

    /** Sifts a timer up or down, from a free position or its current one, until the heap is in order. */
    private void settle(final int free, final long timerId, final long deadlineNs)
    {
        int place = free;
        while (place > 0 && isBefore(timerId, deadlineNs, (place - 1) / 2))
        {
            put(place, timerIds[(place - 1) / 2], deadlinesNs[(place - 1) / 2]);
            place = (place - 1) / 2;
        }
        int child = firstChild(place);
        while (child < size && !isBefore(timerId, deadlineNs, child))
        {
            put(place, timerIds[child], deadlinesNs[child]);
            place = child;
            child = firstChild(place);
        }
        put(place, timerId, deadlineNs);
    }

    private int firstChild(final int place)
    {
        final int left = 2 * place + 1;
        final boolean isRightFirst = left + 1 < size && isBefore(timerIds[left + 1], deadlinesNs[left + 1], left);
        return isRightFirst ? left + 1 : left;
    }

    private boolean isBefore(final long timerId, final long deadlineNs, final int place)
    {
        return deadlineNs < deadlinesNs[place] || deadlineNs == deadlinesNs[place] && timerId < timerIds[place];
    }

    private void put(final int place, final long timerId, final long deadlineNs)
    {
        timerIds[place] = timerId;
        deadlinesNs[place] = deadlineNs;
        placeById.put(timerId, place);
    }
}
