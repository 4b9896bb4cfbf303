// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

/** An interned state, with the cached effect of each pending operation on it. */
final class StateNode<S>
{
    final S state;
    /** For each slot, the index of the operation whose effect is cached, plus 1. */
    private final int[] tried;
    private final boolean[] isRight;
    private final StateNode<S>[] nexts;
    /** The slots of the unanswered operations that change this state, among the first {@code effectsOf} of them. */
    final long[] effects;
    private int effectsOf;

    @SuppressWarnings("unchecked")
    StateNode(final S state, final int slotLimit)
    {
        this.state = state;
        this.tried = new int[slotLimit];
        this.isRight = new boolean[slotLimit];
        this.nexts = (StateNode<S>[])new StateNode<?>[slotLimit];
        this.effects = new long[(slotLimit + 63) >> 6];
    }

    boolean hasTried(final int slot, final int operation)
    {
        return tried[slot] == operation + 1;
    }

    void onTried(final int slot, final int operation, final boolean isAnswerRight, final StateNode<S> next)
    {
        tried[slot] = operation + 1;
        isRight[slot] = isAnswerRight;
        nexts[slot] = next;
    }

    /** Whether the operation could return the recorded response. Valid only after the operation was tried. */
    boolean isRight(final int slot)
    {
        return isRight[slot];
    }

    /** The state after the operation. Valid only after the operation was tried. */
    StateNode<S> next(final int slot)
    {
        return nexts[slot];
    }

    /** The number of unanswered operations whose effects are known. */
    int effectsOf()
    {
        return effectsOf;
    }

    void onEffectKnown(final int slot, final boolean hasEffect)
    {
        effectsOf++;
        effects[slot >> 6] |= hasEffect ? 1L << slot : 0;
    }
}
