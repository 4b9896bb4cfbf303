// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Decides whether the history of one key is linearizable. The search first keeps only a few {@link Configuration}s,
 * which is usually enough to find a valid order of the operations if one exists. If that fails, the search goes back to
 * the first event at which it dropped configurations, and tries again with a higher limit.
 */
final class Decision<S, I, O>
{
    private static final int FIRST_WIDTH = 64;
    /** How many events before and after a contradiction are examined to explain it. */
    private static final int EVENTS_BEFORE = 256;
    private static final int EVENTS_AFTER = 64;
    private static final int MAX_STEPS_OF_A_TRIAL = 5_000;
    private static final int MAX_STATES_SHOWN = 5;

    private final SequentialModel<S, I, O> model;
    private final Timeline<I, O> timeline;
    /**
     * The possible configurations before each recent event, oldest first. Recording stops once the search drops a
     * configuration.
     */
    private final Deque<Frontier<S>> complete = new ArrayDeque<>();
    private int completeLimit;

    Decision(final SequentialModel<S, I, O> model, final List<Operation<I, O>> operations)
    {
        this.model = model;
        this.timeline = new Timeline<>(operations);
    }

    boolean isLinearizable()
    {
        int width = FIRST_WIDTH;
        while (true)
        {
            final Search<S, I, O> search = new Search<>(
                model, timeline, new BitSet(), completeLimit, complete.pollLast(), Long.MAX_VALUE);
            keep(search);
            while (search.event() < timeline.eventCount() && search.advance(width))
            {
                keep(search);
            }
            if (search.event() == timeline.eventCount())
            {
                return true;
            }
            if (!search.isNarrowed())
            {
                return false;
            }
            width = width < Integer.MAX_VALUE / 8 ? width * 8 : Integer.MAX_VALUE;
        }
    }

    private void keep(final Search<S, I, O> search)
    {
        if (!search.isNarrowed())
        {
            complete.addLast(search.frontier());
            completeLimit = search.event();
            if (complete.size() > EVENTS_BEFORE)
            {
                complete.removeFirst();
            }
        }
    }

    /** Explains why there is no valid order, by finding a minimal set of operations that contradict each other. */
    Verdict<I, O> explain(final String ofKey)
    {
        final int from = completeLimit - complete.size() + 1;
        final int limit = Math.min(timeline.eventCount(), completeLimit + EVENTS_AFTER);
        final Frontier<S> start = complete.getFirst();
        final BitSet ignored = new BitSet();
        final List<Integer> needed = operationsBetween(from, limit);
        for (int chunk = needed.size(); chunk >= 1; chunk /= 2)
        {
            for (int index = 0; index < needed.size();)
            {
                final List<Integer> part = needed.subList(index, Math.min(needed.size(), index + chunk));
                part.forEach(ignored::set);
                if (hasNoOrder(ignored, from, limit, start))
                {
                    part.clear();
                }
                else
                {
                    part.forEach(ignored::clear);
                    index += chunk;
                }
            }
        }
        final List<Operation<I, O>> operations = needed.stream().map(timeline::operation).toList();
        return new Verdict<>(operations, describe(operations, ofKey) + "\nThe state before was " + describe(start));
    }

    private String describe(final List<Operation<I, O>> operations, final String ofKey)
    {
        final int others = timeline.operationCount() - operations.size();
        final String regardless = others == 0 ? "" : ", regardless of the other " + others;
        final String lines = operations.stream().map(operation -> "\n  " + operation).collect(Collectors.joining());
        final String these = operations.size() == 1 ? "this operation" : "these " + operations.size() + " operations";
        return "Not linearizable: no order explains " + these + ofKey + regardless + ":" + lines;
    }

    private String describe(final Frontier<S> frontier)
    {
        final int omitted = frontier.states().size() - MAX_STATES_SHOWN;
        return frontier.states().stream().limit(MAX_STATES_SHOWN).map(node -> String.valueOf(node.state))
            .collect(Collectors.joining(" or ")) + (omitted <= 0 ? "" : " or one of " + omitted + " others");
    }

    private List<Integer> operationsBetween(final int from, final int limit)
    {
        final IntStream pending = IntStream.of(timeline.pendingBefore(from)).filter(operation -> operation >= 0);
        final IntStream called =
            IntStream.range(from, limit).filter(event -> !timeline.isReturn(event)).map(timeline::operationOf);
        return IntStream.concat(pending, called).sorted().boxed().collect(Collectors.toCollection(ArrayList::new));
    }

    private boolean hasNoOrder(final BitSet ignored, final int from, final int limit, final Frontier<S> start)
    {
        final Search<S, I, O> search = new Search<>(model, timeline, ignored, from, start, MAX_STEPS_OF_A_TRIAL);
        while (search.event() < limit && !search.isOutOfSteps())
        {
            if (!search.advance(Integer.MAX_VALUE))
            {
                return !search.isOutOfSteps();
            }
        }
        return false;
    }
}
