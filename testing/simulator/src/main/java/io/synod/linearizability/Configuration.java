// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

/**
 * A possible state of the system, together with which of the pending operations have taken effect. Each pending
 * operation has a slot (see {@link Timeline}), and is
 * <ul>
 * <li>taken: it has taken effect, and cannot do so again;
 * <li>free: it may or may not have taken effect, so it can still do so, but need not;
 * <li>owed, if it is neither: it must take effect before it returns.
 * </ul>
 * One configuration stands for every combination of its free operations, so the search need not enumerate them.
 */
final class Configuration<S>
{
    final StateNode<S> state;
    private final long[] taken;
    private final long[] free;

    private Configuration(final StateNode<S> state, final long[] taken, final long[] free)
    {
        this.state = state;
        this.taken = taken;
        this.free = free;
    }

    static <S> Configuration<S> initial(final StateNode<S> state, final int slotLimit)
    {
        final int words = (slotLimit + 63) >> 6;
        return new Configuration<>(state, new long[words], new long[words]);
    }

    boolean isTaken(final int slot)
    {
        return (taken[slot >> 6] & 1L << slot) != 0;
    }

    boolean isFree(final int slot)
    {
        return (free[slot >> 6] & 1L << slot) != 0;
    }

    boolean isOwed(final int slot)
    {
        return ((taken[slot >> 6] | free[slot >> 6]) & 1L << slot) == 0;
    }

    Configuration<S> take(final int slot, final StateNode<S> next)
    {
        final Configuration<S> copy = new Configuration<>(next, taken.clone(), free.clone());
        copy.taken[slot >> 6] |= 1L << slot;
        copy.free[slot >> 6] &= ~(1L << slot);
        return copy;
    }

    Configuration<S> withFree(final int slot)
    {
        final Configuration<S> copy = new Configuration<>(state, taken, free.clone());
        copy.free[slot >> 6] |= 1L << slot;
        return copy;
    }

    Configuration<S> withState(final StateNode<S> equalState)
    {
        return new Configuration<>(equalState, taken, free);
    }

    /** Returns a copy in which the slot is cleared for the next operation. */
    Configuration<S> withoutSlot(final int slot)
    {
        final Configuration<S> copy = new Configuration<>(state, taken.clone(), free.clone());
        copy.taken[slot >> 6] &= ~(1L << slot);
        copy.free[slot >> 6] &= ~(1L << slot);
        return copy;
    }

    /**
     * Whether this configuration makes {@code other}, which has the same state, redundant: whatever can follow {@code
     * other} can also follow this one. That is true if each operation is free here, or has the same status in both.
     */
    boolean covers(final Configuration<S> other)
    {
        for (int word = 0; word < taken.length; word++)
        {
            final long settled = taken[word] | free[word];
            if ((taken[word] & ~other.taken[word]) != 0 || ((other.taken[word] | other.free[word]) & ~settled) != 0)
            {
                return false;
            }
        }
        return true;
    }
}
