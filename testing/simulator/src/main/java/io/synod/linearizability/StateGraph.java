// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Caches the transitions of a {@link SequentialModel} during a search, because the same states recur often. Pending
 * operations are identified by their slots (see {@link Timeline}).
 */
final class StateGraph<S, I, O>
{
    private static final int MAX_NODES = 1 << 13;

    private final SequentialModel<S, I, O> model;
    private final Timeline<I, O> timeline;
    /** The operations whose responses are not checked. */
    private final BitSet ignored;
    /** The operation in each slot, or -1. */
    private final int[] pending;
    private final Map<S, StateNode<S>> nodes = new HashMap<>();

    /** The slots of the unanswered operations (those that never return), in the order of their calls. */
    private final int[] unanswered;
    private int unansweredCount;
    /** For each unanswered operation's slot, the state that the operation produced when it was first applied. */
    private final StateNode<S>[] usualNexts;
    /** The slots of unanswered operations whose resulting state depends on the previous state. */
    private final long[] dependent;

    @SuppressWarnings("unchecked")
    StateGraph(
        final SequentialModel<S, I, O> model, final Timeline<I, O> timeline, final BitSet ignored, final int event)
    {
        this.model = model;
        this.timeline = timeline;
        this.ignored = ignored;
        this.pending = timeline.pendingBefore(event);
        this.unanswered = new int[pending.length];
        this.usualNexts = (StateNode<S>[])new StateNode<?>[pending.length];
        this.dependent = new long[(pending.length + 63) >> 6];
        for (int slot = 0; slot < pending.length; slot++)
        {
            if (pending[slot] >= 0)
            {
                onCall(slot, pending[slot]);
            }
        }
    }

    StateNode<S> nodeOf(final S state)
    {
        return nodes.computeIfAbsent(Objects.requireNonNull(state, "the model returned null as a state"),
            key -> new StateNode<>(key, pending.length));
    }

    boolean isFull()
    {
        return nodes.size() > MAX_NODES;
    }

    /** Clears the cache, which invalidates all nodes that were handed out. */
    void clear()
    {
        nodes.clear();
        Arrays.fill(usualNexts, null);
        Arrays.fill(dependent, 0);
    }

    void onCall(final int slot, final int operation)
    {
        pending[slot] = operation;
        if (!timeline.operation(operation).hasReturned())
        {
            unanswered[unansweredCount++] = slot;
        }
    }

    void onReturn(final int slot)
    {
        pending[slot] = -1;
    }

    int slotLimit()
    {
        return pending.length;
    }

    boolean isPending(final int slot)
    {
        return pending[slot] >= 0;
    }

    int pending(final int slot)
    {
        return pending[slot];
    }

    /** Whether, in the node's state, the slot's operation could give the response that its client got. */
    boolean isRight(final StateNode<S> node, final int slot)
    {
        cacheEffect(node, slot);
        return node.isRight[slot];
    }

    StateNode<S> next(final StateNode<S> node, final int slot)
    {
        cacheEffect(node, slot);
        return node.nexts[slot];
    }

    private void cacheEffect(final StateNode<S> node, final int slot)
    {
        final int number = pending[slot];
        if (node.tried[slot] != number + 1)
        {
            final Operation<I, O> operation = timeline.operation(number);
            node.isRight[slot] = !operation.hasReturned() || ignored.get(number) ||
                Objects.equals(model.output(node.state, operation.input()), operation.output());
            node.nexts[slot] = nodeOf(model.next(node.state, operation.input()));
            node.tried[slot] = number + 1;
        }
    }

    /**
     * Returns word number {@code word} of a bit set of slots. The set has each unanswered operation that changes the
     * state when applied to {@code after}, and that might lead to a different state when applied to {@code before}.
     */
    long dependentEffects(final StateNode<S> before, final StateNode<S> after, final int word)
    {
        findEffects(before);
        findEffects(after);
        return after.effects[word] & dependent[word];
    }

    private void findEffects(final StateNode<S> node)
    {
        while (node.knownEffects < unansweredCount)
        {
            final int slot = unanswered[node.knownEffects++];
            final StateNode<S> next = next(node, slot);
            if (usualNexts[slot] == null)
            {
                usualNexts[slot] = next;
            }
            else if (usualNexts[slot] != next)
            {
                dependent[slot >> 6] |= 1L << slot;
            }
            node.effects[slot >> 6] |= next != node ? 1L << slot : 0;
        }
    }
}
