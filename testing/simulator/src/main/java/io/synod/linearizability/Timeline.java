// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The calls and returns of a history, in time order. Each operation has a slot: a small number that no other operation
 * uses between this operation's call and its return.
 */
final class Timeline<I, O>
{
    private final List<Operation<I, O>> operations;
    /** Each event is the operation's index times 2, plus 1 if it is the return. */
    private final int[] events;
    private final int[] slots;
    final int slotLimit;
    private final int[] twins;

    Timeline(final List<Operation<I, O>> unordered)
    {
        operations = new ArrayList<>(unordered);
        operations.sort(Comparator.comparingLong(Operation::calledAt));
        events = eventsOf(operations);
        slots = new int[operations.size()];
        slotLimit = assignSlots();
        twins = findTwins();
    }

    /** Sorts the events by time. In a tie, calls precede returns, so that the operations count as concurrent. */
    private static <I, O> int[] eventsOf(final List<Operation<I, O>> operations)
    {
        final Comparator<Integer> byTime = Comparator.comparingLong(event ->
            (event & 1) == 0 ? operations.get(event >> 1).calledAt() : operations.get(event >> 1).returnedAt());
        return IntStream.range(0, 2 * operations.size())
            .filter(event -> (event & 1) == 0 || operations.get(event >> 1).hasReturned())
            .boxed().sorted(byTime.thenComparingInt(event -> event & 1)).mapToInt(Integer::intValue).toArray();
    }

    private int assignSlots()
    {
        final BitSet used = new BitSet();
        int limit = 0;
        for (final int event : events)
        {
            if ((event & 1) == 0)
            {
                final int slot = used.nextClearBit(0);
                used.set(slot);
                slots[event >> 1] = slot;
                limit = Math.max(limit, slot + 1);
            }
            else
            {
                used.clear(slots[event >> 1]);
            }
        }
        return limit;
    }

    private int[] findTwins()
    {
        final int[] result = new int[operations.size()];
        final Map<I, Integer> last = new HashMap<>();
        for (int operation = 0; operation < result.length; operation++)
        {
            final boolean hasReturned = operations.get(operation).hasReturned();
            final Integer twin = hasReturned ? null : last.put(operations.get(operation).input(), operation);
            result[operation] = twin == null ? -1 : twin;
        }
        return result;
    }

    int eventCount()
    {
        return events.length;
    }

    boolean isReturn(final int event)
    {
        return (events[event] & 1) != 0;
    }

    int operationOf(final int event)
    {
        return events[event] >> 1;
    }

    Operation<I, O> operation(final int operation)
    {
        return operations.get(operation);
    }

    int operationCount()
    {
        return operations.size();
    }

    int slotOf(final int operation)
    {
        return slots[operation];
    }

    /**
     * Returns the twin of an unanswered operation: the most recent unanswered operation before it that has the same
     * input, or -1. Twins are indistinguishable, so it is enough to try them in the order of their calls.
     */
    int twinOf(final int operation)
    {
        return twins[operation];
    }

    /** The operations pending before an event: the operation in each slot, or -1. */
    int[] pendingBefore(final int event)
    {
        final int[] pending = new int[slotLimit];
        Arrays.fill(pending, -1);
        for (int earlier = 0; earlier < event; earlier++)
        {
            pending[slotOf(operationOf(earlier))] = isReturn(earlier) ? -1 : operationOf(earlier);
        }
        return pending;
    }
}
