// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

/** An interned state, on which {@link StateGraph} caches the effect of each pending operation. */
final class StateNode<S>
{
    final S state;
    /** For each slot (see {@link Timeline}), 1 plus the index of the operation whose effect is cached; 0 if none is. */
    final int[] tried;
    /** For each slot, whether the cached operation could return the recorded response. */
    final boolean[] isRight;
    /** For each slot, the state after the cached operation. */
    final StateNode<S>[] nexts;
    /**
     * A bit set of the slots of the unanswered operations that change this state. Only the first {@code knownEffects}
     * unanswered operations have been examined.
     */
    final long[] effects;
    int knownEffects;

    @SuppressWarnings("unchecked")
    StateNode(final S state, final int slotLimit)
    {
        this.state = state;
        this.tried = new int[slotLimit];
        this.isRight = new boolean[slotLimit];
        this.nexts = (StateNode<S>[])new StateNode<?>[slotLimit];
        this.effects = new long[(slotLimit + 63) >> 6];
    }
}
