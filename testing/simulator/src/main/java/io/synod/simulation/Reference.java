// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.synod.ReplicatedStateMachine;
import io.synod.machine.MachineVersions;

/**
 * The expected behaviour in a run: the log's events (commands and timers) in order, and the outcome of each. Each
 * member's state machine is compared with it. The outcomes come from three instances of the state machine outside the
 * cluster. The first two apply every event, and must agree. The third is repeatedly restored from snapshots of the
 * first.
 */
final class Reference<M extends ReplicatedStateMachine>
{
    /** The minimum number of commands and timers between two restores of the third instance. */
    static final int SNAPSHOT_INTERVAL = 8;
    /**
     * How many bytes of snapshots may be taken per command, timer or query, on average. Large snapshots are therefore
     * compared less often.
     */
    private static final int SNAPSHOT_BUDGET = 1 << 12;
    static final String NOT_DETERMINISTIC =
        "the state machine is not deterministic: instances applied the same commands";
    private static final String RESTORED_DIFFERS =
        "a state machine restored from a snapshot differs from the one that wrote it";

    /** Identifies a query that ran after {@code index} commands and timers had been applied. */
    private record QueryKey(int index, ByteBuffer text, WatchedQuery.Delay delay)
    {
    }

    private final Supplier<M> machines;
    private final MachineInstance<M> first;
    private final MachineInstance<M> second;
    private final List<Event> events = new ArrayList<>();
    private final List<Outcome> outcomes = new ArrayList<>();
    private final Map<QueryKey, QueryOutcome> reactions = new HashMap<>();
    private final Outcome start;
    private MachineInstance<M> restored;
    private int restoredAt;
    private long snapshotBytes;
    private long queriedBytes;
    private long queries;

    Reference(final Supplier<M> machines)
    {
        this.machines = machines;
        first = new MachineInstance<>(machines.get(), null);
        second = new MachineInstance<>(machines.get(), null);
        start = first.state(true);
    }

    /** The versions after the last event. */
    MachineVersions versions()
    {
        return first.versions;
    }

    /** One of the instances, which the caller must not change. */
    M machine()
    {
        return first.machine;
    }

    /** Runs a query after the last event. */
    QueryOutcome ask(final ReplicatedStateMachine.Query query)
    {
        return second.ask(query);
    }

    /** The queries that members have answered at once, by the number of events before them. */
    Map<Integer, List<ByteBuffer>> queries()
    {
        return reactions.keySet().stream().filter(key -> key.delay != WatchedQuery.Delay.GRANTED)
            .sorted(Comparator.comparing(QueryKey::text))
            .collect(Collectors.groupingBy(QueryKey::index, Collectors.mapping(QueryKey::text, Collectors.toList())));
    }

    int size()
    {
        return outcomes.size();
    }

    Event event(final int index)
    {
        return events.get(index);
    }

    Outcome outcome(final int index)
    {
        return outcomes.get(index);
    }

    /** Returns a new reference with only the first {@code index} events. Used when a backup is restored. */
    Reference<M> through(final int index)
    {
        final Reference<M> begun = new Reference<>(machines);
        events.subList(0, index).forEach(begun::add);
        return begun;
    }

    /** The observable state after {@code index} commands and timers. */
    Outcome state(final int index)
    {
        return index == 0 ? start : outcomes.get(index - 1);
    }

    void add(final Event event)
    {
        final boolean withSnapshot = snapshotBytes <= (long)SNAPSHOT_BUDGET * (events.size() + 1);
        final Outcome outcome = first.apply(event, null, withSnapshot);
        snapshotBytes += outcome.snapshot() == null ? 0 : outcome.snapshot().limit();
        failIfDifferent(
            NOT_DETERMINISTIC, outcome.differenceFrom(second.apply(event, null, withSnapshot), "one", "another"));
        events.add(event);
        outcomes.add(outcome);
        if (restored != null)
        {
            final String difference = outcome.differenceFrom(
                restored.apply(event, null, outcome.snapshot() != null), "written", "restored");
            if (difference != null)
            {
                throw restoredDiffers(difference, restoredAt);
            }
        }
        if (outcome.snapshot() != null && events.size() >= restoredAt + SNAPSHOT_INTERVAL)
        {
            restore(outcome);
        }
    }

    /**
     * Checks that a member's machine reacted to a query as other instances did in the same state, after {@code index}
     * commands and timers. {@code text} is a copy of the query.
     */
    void check(
        final int index, final ReplicatedStateMachine.Query query, final ByteBuffer text, final QueryOutcome reaction)
    {
        if (query.sequence() != sequenceAt(index))
        {
            throw new Failure("bug in Synod: a query was given the wrong sequence",
                ": " + query.sequence() + ", but the state is " + describePosition(index), null);
        }
        final QueryOutcome before = reactions.putIfAbsent(new QueryKey(index, text, reaction.delay()), reaction);
        compare(reaction, before == null ? reaction : before);
        if (index == events.size())
        {
            compare(reaction, second.ask(query));
            checkUnchanged(index, second);
        }
    }

    void checkUnchanged(final int index, final MachineInstance<M> instance)
    {
        final Outcome before = state(index);
        queries++;
        final boolean withSnapshot = before.snapshot() != null && queriedBytes <= (long)SNAPSHOT_BUDGET * queries;
        queriedBytes += withSnapshot ? before.snapshot().limit() : 0;
        failIfDifferent("a query has changed the state",
            before.stateDifferenceFrom(instance.state(withSnapshot), "before", "after"));
    }

    private static void failIfDifferent(final String what, final String difference)
    {
        if (difference != null)
        {
            throw new Failure(what, difference, null);
        }
    }

    private static void compare(final QueryOutcome reaction, final QueryOutcome other)
    {
        if (!reaction.isSame(other))
        {
            throw new Failure("the state machine is not deterministic: instances in the same state ran the same " +
                "query", Outcome.lines("results", "one", reaction.text(), "another", other.text()), null);
        }
    }

    Failure restoredDiffers(final String difference, final int index)
    {
        return new Failure(
            RESTORED_DIFFERS, difference + "\n    The snapshot was taken " + describePosition(index), null);
    }

    private void restore(final Outcome outcome)
    {
        restoredAt = events.size();
        if (restored == null || restoredAt % 2 == 0)
        {
            restored = new MachineInstance<>(machines.get(), null);
        }
        restored.restore(outcome.snapshot(), versions().active());
        failIfDifferent(RESTORED_DIFFERS, outcome.stateDifferenceFrom(restored.state(true), "written", "restored"));
    }

    long sequenceAt(final int index)
    {
        int last = index - 1;
        while (last >= 0 && !events.get(last).isCommand())
        {
            last--;
        }
        return last < 0 ? 0 : events.get(last).sequence();
    }

    String describePosition(final int index)
    {
        final long sequence = sequenceAt(index);
        return sequence == 0 ? "before the first command" : "after sequence " + sequence;
    }
}
