// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.harness;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.row;

/**
 * Lets the systems of a timed comparison take turns, and repeats the turns from which the host stole CPU time. The rule
 * is the same for all systems, and never looks at what a turn has measured.
 */
public final class Turns
{
    /** A virtual disk's own work shows as up to 8% of stolen time, so a lower limit would reject every fsync. */
    private static final double MAX_STOLEN = 0.10;
    /** Under each load, a system may repeat one turn for this many rounds. */
    private static final int ROUNDS_PER_REPEAT = 2;

    private final Map<String, Tally> tallies = new LinkedHashMap<>();

    /** What a turn has measured. */
    public interface Outcome
    {
        /** Counts from 1. */
        int round();

        /** The share of all CPUs' time that the host gave to other virtual machines. */
        double stolen();
    }

    public interface Turn<S, T>
    {
        /** Returns nothing if the turn has failed. */
        Optional<T> take(S system, int round) throws Exception;
    }

    public interface Recorder<T>
    {
        void record(T outcome) throws IOException;
    }

    private static final class Tally
    {
        int counted;
        int repeated;
        int countedThoughStolen;
    }

    /** Runs one load on the named systems. Their order reverses in each round, so that a steady drift favors none. */
    public <S, T extends Outcome> void alternate(
        final List<S> systems, final Function<S, String> name, final int rounds, final Turn<S, T> turn,
        final Recorder<T> recorder) throws Exception
    {
        final int[] repeats = new int[systems.size()];
        for (int round = 1; round <= rounds; round++)
        {
            for (int place = 0; place < systems.size(); place++)
            {
                final int index = round % 2 == 1 ? place : systems.size() - 1 - place;
                final S system = systems.get(index);
                final Tally tally = tallies.computeIfAbsent(name.apply(system), unused -> new Tally());
                Optional<T> outcome = turn.take(system, round);
                while (outcome.isPresent() && isStolen(outcome.get()) && repeats[index] < rounds / ROUNDS_PER_REPEAT)
                {
                    repeats[index]++;
                    tally.repeated++;
                    outcome = turn.take(system, round);
                }
                if (outcome.isPresent())
                {
                    tally.counted++;
                    tally.countedThoughStolen += isStolen(outcome.get()) ? 1 : 0;
                    recorder.record(outcome.get());
                }
            }
        }
    }

    private static boolean isStolen(final Outcome outcome)
    {
        return outcome.stolen() > MAX_STOLEN;
    }

    /** Returns a table of each system's turns so far. */
    public String table()
    {
        final StringBuilder table = new StringBuilder(header("Turns", "Counted",
            format("Repeated, as over %.0f%% was stolen", 100 * MAX_STOLEN), "Counted although as much was stolen"));
        tallies.forEach((name, tally) ->
            table.append(row(name, tally.counted, tally.repeated, tally.countedThoughStolen)));
        return table.toString();
    }
}
