// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.concurrent.CancellationException;

/**
 * Walks through the calls and returns of a history, and tracks every possible {@link Configuration}. Only a return
 * requires work: the returning operation must have taken effect by then, possibly after other pending operations. If no
 * configuration is left, the history is not linearizable.
 * <p>
 * The search over orders of operations is from Wing and Gong ("Testing and Verifying Concurrent Objects", 1993). Lowe
 * ("Testing for linearizability", 2017) added caching of configurations, and applies operations only when a return
 * needs them. This class adds <i>free</i> operations, which may or may not have taken effect, so that one configuration
 * stands for many.
 */
final class Search<S, I, O>
{
    private final Timeline<I, O> timeline;
    /** The operations that need not have taken effect, and whose responses are not checked. */
    private final BitSet ignored;
    private final StateGraph<S, I, O> graph;
    /**
     * The slots of pending operations that eventually return. A slot is an index that an operation has while pending.
     */
    private final BitSet answered = new BitSet();
    /** Scratch space of {@link #freeHidden}: the state after each hidden operation found so far. */
    private final StateNode<S>[] hiddenStates;
    private int event;
    private Frontier<S> frontier;
    private long stepsLeft;
    private boolean isNarrowed;

    /**
     * Creates a search that starts at any event of one key's timeline.
     *
     * @param event    the first event to process.
     * @param from     the configurations before that event; null at the start of the history.
     * @param maxSteps the maximum number of configurations to examine.
     */
    @SuppressWarnings("unchecked")
    Search(
        final SequentialModel<S, I, O> model, final Timeline<I, O> timeline, final BitSet ignored, final int event,
        final Frontier<S> from, final long maxSteps)
    {
        this.timeline = timeline;
        this.ignored = ignored;
        this.graph = new StateGraph<>(model, timeline, ignored, event);
        this.hiddenStates = (StateNode<S>[])new StateNode<?>[timeline.slotLimit];
        this.event = event;
        this.stepsLeft = maxSteps;
        if (from == null)
        {
            frontier = new Frontier<>();
            frontier.add(Configuration.initial(graph.nodeOf(model.initialState()), timeline.slotLimit));
        }
        else
        {
            frontier = from;
            renewNodes();
        }
        for (int slot = 0; slot < graph.slotLimit(); slot++)
        {
            if (graph.isPending(slot))
            {
                onCall(slot, graph.pending(slot));
            }
        }
    }

    int event()
    {
        return event;
    }

    Frontier<S> frontier()
    {
        return frontier;
    }

    boolean isNarrowed()
    {
        return isNarrowed;
    }

    boolean isOutOfSteps()
    {
        return stepsLeft <= 0;
    }

    /**
     * Processes the next event, and keeps up to {@code maxWidth} configurations. If some are dropped, the search can
     * still find an order, but can no longer prove that there is none. Returns false if no configuration is left, in
     * which case the frontier and the event are unchanged.
     */
    boolean advance(final int maxWidth)
    {
        final int operation = timeline.operationOf(event);
        final int slot = timeline.slotOf(operation);
        if (timeline.isReturn(event))
        {
            final Frontier<S> next = settle(slot);
            if (next.isEmpty())
            {
                return false;
            }
            frontier = next.size() <= maxWidth ? next : next.narrowedTo(maxWidth);
            isNarrowed |= frontier != next;
            graph.onReturn(slot);
            answered.clear(slot);
        }
        else
        {
            graph.onCall(slot, operation);
            onCall(slot, operation);
        }
        if (graph.isFull())
        {
            graph.clear();
            renewNodes();
        }
        event++;
        return true;
    }

    private void renewNodes()
    {
        final Frontier<S> renewed = new Frontier<>();
        frontier.forEach(old -> renewed.add(old.withState(graph.nodeOf(old.state.state))));
        frontier = renewed;
    }

    private void onCall(final int slot, final int operation)
    {
        final boolean hasReturned = timeline.operation(operation).hasReturned();
        answered.set(slot, hasReturned);
        if (!hasReturned || ignored.get(operation))
        {
            final Frontier<S> next = new Frontier<>();
            frontier.forEach(old -> next.add(old.isOwed(slot) ? old.withFree(slot) : old));
            frontier = next;
        }
    }

    /**
     * Processes the return of the slot's operation. Returns all reachable configurations in which that operation has
     * taken effect or is free, with the slot cleared.
     */
    private Frontier<S> settle(final int slot)
    {
        final Frontier<S> settled = new Frontier<>();
        final Frontier<S> seen = new Frontier<>();
        final Deque<Configuration<S>> open = new ArrayDeque<>();
        frontier.forEach(configuration -> open.add(freeWithoutEffect(configuration)));
        while (!open.isEmpty() && stepsLeft > 0)
        {
            if (Thread.currentThread().isInterrupted())
            {
                throw new CancellationException("interrupted after " + event + " of " + timeline.eventCount() +
                    " calls and returns");
            }
            stepsLeft--;
            final Configuration<S> configuration = open.remove();
            if (!configuration.isOwed(slot))
            {
                settled.add(configuration.withoutSlot(slot));
            }
            if (!configuration.isTaken(slot))
            {
                for (int other = 0; other < graph.slotLimit(); other++)
                {
                    if (canHappen(configuration, other) &&
                        (other == slot || !configuration.isFree(other) || isNeeded(configuration, other)))
                    {
                        final Configuration<S> next = step(configuration, other);
                        if (seen.add(next))
                        {
                            open.add(next);
                        }
                    }
                }
            }
        }
        return settled;
    }

    private boolean canHappen(final Configuration<S> before, final int slot)
    {
        if (!graph.isPending(slot) || before.isTaken(slot) ||
            graph.next(before.state, slot) == before.state || !graph.isRight(before.state, slot))
        {
            return false;
        }
        final int twin = timeline.twinOf(graph.pending(slot));
        return twin < 0 || before.isTaken(timeline.slotOf(twin));
    }

    /**
     * Whether applying the slot's free operation first would let another operation do something that is impossible in
     * {@code before}. If not, the search need not try that order.
     */
    private boolean isNeeded(final Configuration<S> before, final int slot)
    {
        final StateNode<S> now = before.state;
        final StateNode<S> then = graph.next(now, slot);
        for (int other = answered.nextSetBit(0); other >= 0; other = answered.nextSetBit(other + 1))
        {
            if (other != slot && !before.isTaken(other) && isNeededBy(before, then, other))
            {
                return true;
            }
        }
        for (int word = 0; word < graph.slotLimit() + 63 >> 6; word++)
        {
            long others = graph.dependentEffects(now, then, word);
            while (others != 0)
            {
                final int other = (word << 6) + Long.numberOfTrailingZeros(others);
                others &= others - 1;
                if (other != slot && !before.isTaken(other) && isNeededBy(before, then, other))
                {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isNeededBy(final Configuration<S> before, final StateNode<S> then, final int other)
    {
        final StateNode<S> now = before.state;
        final StateNode<S> next = graph.next(then, other);
        return graph.isRight(then, other) && (next != then || before.isOwed(other)) &&
            !(next == graph.next(now, other) && graph.isRight(now, other));
    }

    private Configuration<S> step(final Configuration<S> before, final int slot)
    {
        final Configuration<S> after = before.take(slot, graph.next(before.state, slot));
        return freeWithoutEffect(freeHidden(before, slot, after));
    }

    /**
     * Marks each hidden operation as free. An operation is hidden if it could have happened right before the slot's
     * operation without changing that operation's resulting state or response. A configuration stands for every subset
     * of its free operations, applied in the order in which this method finds them. For all those subsets to be valid,
     * a hidden operation must lead to the same state whether or not other hidden operations precede it.
     */
    private Configuration<S> freeHidden(final Configuration<S> before, final int slot, final Configuration<S> after)
    {
        Configuration<S> result = after;
        int count = 0;
        for (int other = answered.nextSetBit(0); other >= 0; other = answered.nextSetBit(other + 1))
        {
            if (!result.isOwed(other) || !graph.isRight(before.state, other))
            {
                continue;
            }
            final StateNode<S> between = graph.next(before.state, other);
            boolean isHidden = graph.next(between, slot) == after.state && graph.isRight(between, slot);
            for (int index = 0; index < count && isHidden; index++)
            {
                isHidden = graph.isRight(hiddenStates[index], other) &&
                    graph.next(hiddenStates[index], other) == between;
            }
            if (isHidden)
            {
                hiddenStates[count++] = between;
                result = result.withFree(other);
            }
        }
        return result;
    }

    private Configuration<S> freeWithoutEffect(final Configuration<S> configuration)
    {
        Configuration<S> result = configuration;
        for (int slot = answered.nextSetBit(0); slot >= 0; slot = answered.nextSetBit(slot + 1))
        {
            if (result.isOwed(slot) && graph.isRight(result.state, slot) &&
                graph.next(result.state, slot) == result.state)
            {
                result = result.withFree(slot);
            }
        }
        return result;
    }
}
