// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.Arrays;

import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;

import io.synod.ReplicatedStateMachine;

/**
 * Stores a state machine's pending timers. They are ordered by deadline and then by id, so that they fire in the same
 * order on every member. This is a binary heap with an index by timer id. It allocates only when more timers are set
 * than ever before.
 */
final class ReplicatedTimers implements ReplicatedStateMachine.Timers
{
    /** The next deadline if no timer is set. */
    static final long NEVER = Long.MAX_VALUE;

    private static final int NONE = -1;
    private static final int INITIAL_CAPACITY = 64;

    /** The heap. The parent of the timer at {@code index} is at {@code (index - 1) / 2}, and is not due later. */
    private long[] timerIds = new long[INITIAL_CAPACITY];
    private long[] deadlinesNs = new long[INITIAL_CAPACITY];
    private int size;
    private final Long2LongHashMap indexById = new Long2LongHashMap(NONE);

    @Override
    public void schedule(final long timerId, final long deadlineNs)
    {
        final int index = (int)indexById.get(timerId);
        if (index != NONE)
        {
            sift(index, timerId, deadlineNs);
            return;
        }
        if (size == timerIds.length)
        {
            timerIds = Arrays.copyOf(timerIds, 2 * size);
            deadlinesNs = Arrays.copyOf(deadlinesNs, 2 * size);
        }
        size++;
        sift(size - 1, timerId, deadlineNs);
    }

    @Override
    public void cancel(final long timerId)
    {
        final int index = (int)indexById.remove(timerId);
        if (index != NONE)
        {
            size--;
            if (index < size)
            {
                sift(index, timerIds[size], deadlinesNs[size]);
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
        indexById.clear();
        for (int i = 0; i < copy.size(); i += 2)
        {
            schedule(copy.getLong(i), copy.getLong(i + 1));
        }
    }

    boolean has(final long timerId)
    {
        return indexById.containsKey(timerId);
    }

    int size()
    {
        return size;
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

    /** Sifts a timer up or down into place, starting at {@code free}: a vacant index, or the timer's current one. */
    private void sift(final int free, final long timerId, final long deadlineNs)
    {
        int index = free;
        while (index > 0 && isBefore(timerId, deadlineNs, (index - 1) / 2))
        {
            put(index, timerIds[(index - 1) / 2], deadlinesNs[(index - 1) / 2]);
            index = (index - 1) / 2;
        }
        int child = firstChild(index);
        while (child < size && !isBefore(timerId, deadlineNs, child))
        {
            put(index, timerIds[child], deadlinesNs[child]);
            index = child;
            child = firstChild(index);
        }
        put(index, timerId, deadlineNs);
    }

    private int firstChild(final int index)
    {
        final int left = 2 * index + 1;
        final boolean isRightFirst = left + 1 < size && isBefore(timerIds[left + 1], deadlinesNs[left + 1], left);
        return isRightFirst ? left + 1 : left;
    }

    private boolean isBefore(final long timerId, final long deadlineNs, final int index)
    {
        return deadlineNs < deadlinesNs[index] || deadlineNs == deadlinesNs[index] && timerId < timerIds[index];
    }

    private void put(final int index, final long timerId, final long deadlineNs)
    {
        timerIds[index] = timerId;
        deadlinesNs[index] = deadlineNs;
        indexById.put(timerId, index);
    }
}
