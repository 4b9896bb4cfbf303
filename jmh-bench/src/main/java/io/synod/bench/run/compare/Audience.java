// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.synod.bench.run.harness.Scenario;

/**
 * The subscribers of a case.
 *
 * @param subscribers their number in all processes together.
 * @param isReplay    whether they read after the load has ended, instead of following it.
 */
public record Audience(int subscribers, int processes, boolean isReplay)
{
    public static final Audience NONE = new Audience(0, 0, false);
    static final Audience REPLAY = new Audience(1, 1, true);

    private static final Pattern TEXT = Pattern.compile("(\\d{1,4})(?:/([1-9]\\d?))?");

    /** Parses "100" for subscribers in one process, or "100/3" for as many in three. */
    static Audience parse(final String text)
    {
        final Matcher match = TEXT.matcher(text);
        Scenario.require(match.matches(), "--subscribers=" + text + " must be COUNT or COUNT/PROCESSES, as in 100/3");
        final int subscribers = Integer.parseInt(match.group(1));
        final int processes = match.group(2) == null ? Math.min(1, subscribers) : Integer.parseInt(match.group(2));
        Scenario.require(processes <= subscribers, "--subscribers=" + text + " has more processes than subscribers");
        return new Audience(subscribers, processes, false);
    }

    /** Whether there are subscribers during the load. */
    boolean isLive()
    {
        return subscribers > 0 && !isReplay;
    }

    /** The number of subscribers in one of the processes, which count from 0. */
    int subscribersIn(final int process)
    {
        return subscribers / processes + (process < subscribers % processes ? 1 : 0);
    }

    String describe()
    {
        return (isReplay ? "replay by " : "") + (subscribers == 1 ? "1 subscriber" : subscribers + " subscribers") +
            (processes > 1 ? " in " + processes + " processes" : "");
    }
}
