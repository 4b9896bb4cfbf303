// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

import io.synod.bench.floor.Floor;
import io.synod.bench.run.harness.Build;
import io.synod.bench.system.Contender;
import io.synod.bench.system.EmbeddedContender;

import static io.synod.bench.run.harness.Text.format;

/**
 * One load of the section {@code range}.
 *
 * @param inFlight the messages in flight from each sender.
 */
record RangeRow(Setup setup, Kind kind, int inFlight, Period period)
{
    enum Setup
    {
        WRITTEN("embedded, `durability=written`"), FSYNC("embedded, with fsync"), REMOTE("remote, with fsync");

        final String title;

        Setup(final String title)
        {
            this.title = title;
        }

        boolean isEmbedded()
        {
            return this != REMOTE;
        }

        boolean suits(final Contender contender)
        {
            return isEmbedded() ? contender instanceof EmbeddedContender :
                contender.hasServers() && !contender.isBroker();
        }

        /** The systems to compare with, unless the command line names others. */
        List<String> peers()
        {
            return switch (this)
            {
                case WRITTEN -> List.of(Build.EMBEDDED_RIVAL);
                case FSYNC -> List.of(Build.EMBEDDED_RIVAL, Build.JRAFT);
                case REMOTE -> List.of(Build.RIVAL, Floor.NAME);
            };
        }
    }

    enum Kind
    {
        /** Each embedded member sends, or the one remote client. */
        LOAD,
        /** Only one embedded follower sends. */
        SINGLE,
        /** A client opens a listener, lets it catch up, and closes it. */
        LISTENER,
        /** A client has many filtered listeners, first under load and then idle. */
        IDLE;

        boolean isOnlyForSynod()
        {
            return this == LISTENER || this == IDLE;
        }
    }

    enum Period
    {
        /** A system keeps its cluster from turn to turn. */
        WARM,
        /** Each turn is the first seconds of a new cluster. */
        COLD
    }

    /** Returns all rows in the order of running. A high load comes first, because it warms a cluster up fastest. */
    static List<RangeRow> all(final List<Integer> loads)
    {
        final List<RangeRow> rows = new ArrayList<>();
        for (final Period period : Period.values())
        {
            for (final Setup setup : Setup.values())
            {
                loads.stream().distinct().sorted(Comparator.reverseOrder())
                    .forEach(inFlight -> rows.add(new RangeRow(setup, Kind.LOAD, inFlight, period)));
                if (setup == Setup.REMOTE)
                {
                    rows.add(new RangeRow(setup, period == Period.WARM ? Kind.LISTENER : Kind.IDLE, 1, period));
                }
                else if (setup == Setup.WRITTEN && period == Period.WARM)
                {
                    rows.add(new RangeRow(setup, Kind.SINGLE, 1, period));
                }
            }
        }
        return rows;
    }

    /** The words by which the command line selects this row. */
    List<String> words()
    {
        return List.of(word(setup), kind == Kind.LOAD ? Integer.toString(inFlight) : word(kind), word(period));
    }

    static String word(final Enum<?> constant)
    {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    String describe()
    {
        return setup.title + ", " + switch (kind)
        {
            case LOAD -> format("%,d in flight", inFlight);
            case SINGLE -> "a single sender on a follower";
            case LISTENER -> "open a listener, catch up and close it";
            case IDLE -> RemoteRun.FILTERED_LISTENERS + " filtered listeners";
        } + ", " + word(period);
    }

    @Override
    public String toString()
    {
        return String.join("-", words());
    }
}
