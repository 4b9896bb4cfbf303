// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

/**
 * A state that the system may be in, and how it got there: which of the operations under way have happened. An
 * operation is
 * <ul>
 * <li>taken: it has happened, and does so only once;
 * <li>free: both are possible, that it has happened and that it has not. So it may happen, and need not;
 * <li>owed, if it is neither: it must happen before it returns.
 * </ul>
 * Any choice among the free ones is possible together. That is what saves the search from trying all of them.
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

    /** The slot is empty, for the next operation. */
    Configuration<S> withoutSlot(final int slot)
    {
        final Configuration<S> copy = new Configuration<>(state, taken.clone(), free.clone());
        copy.taken[slot >> 6] &= ~(1L << slot);
        copy.free[slot >> 6] &= ~(1L << slot);
        return copy;
    }

    /**
     * Whether all that can follow another configuration with the same state can follow this one too: each operation is
     * free here, or the same in both.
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
