// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Which processes have had a lock, or have led, and between which times they were sure of it. */
final class Beliefs
{
    /** What a process can have. */
    static final String LOCK = "lock";
    static final String LEADER = "leadership";
    /** What it says of that. */
    static final String HAS = "has";
    static final String OVER = "over";

    private static final Pattern LINE = Pattern.compile("(\\w+) (\\d+) (has|over) (\\d+) ns");

    /** The number of a process, and its fencing token. */
    private record Holder(int process, long token)
    {
    }

    /** All times are those of {@code System.nanoTime}, which all processes of a machine share. Both are inclusive. */
    private record Belief(Holder holder, long fromNs, long throughNs, boolean isOver)
    {
        private Belief until(final Belief next)
        {
            return new Belief(holder, fromNs, next.isOver ? throughNs : next.throughNs, next.isOver);
        }

        @Override
        public String toString()
        {
            return "process " + holder.process + " with token " + holder.token + " from " + fromNs + " through " +
                throughNs + " ns";
        }
    }

    private final Map<Holder, Belief> all = new LinkedHashMap<>();
    private final String what;
    private long lastNs = Long.MIN_VALUE;

    Beliefs(final String what)
    {
        this.what = what;
    }

    /** Takes in a line that a process has printed, and returns whether it was about this. */
    boolean hear(final int process, final String line)
    {
        final Matcher matcher = LINE.matcher(line);
        if (!matcher.matches() || !matcher.group(1).equals(what))
        {
            return false;
        }
        final Holder holder = new Holder(process, Long.parseLong(matcher.group(2)));
        final boolean isOver = matcher.group(3).equals(OVER);
        final long timeNs = Long.parseLong(matcher.group(4));
        if (!isOver)
        {
            lastNs = Math.max(lastNs, timeNs);
            all.merge(holder, new Belief(holder, timeNs, timeNs, false), Belief::until);
        }
        else if (all.containsKey(holder))
        {
            all.merge(holder, new Belief(holder, timeNs, timeNs, true), Belief::until);
        }
        // Else it was lost before the process has looked.
        return true;
    }

    /** The last time at which anybody was sure. */
    long lastNs()
    {
        return lastNs;
    }

    int count()
    {
        return all.size();
    }

    long countSince(final long timeNs)
    {
        return all.values().stream().filter(belief -> belief.fromNs > timeNs).count();
    }

    boolean hasBegunSince(final long timeNs, final int process)
    {
        return all.values().stream().anyMatch(belief -> belief.holder.process == process && belief.fromNs > timeNs);
    }

    /** Whether a process has not said that it has lost what it had before a time. */
    boolean isSure(final int process, final long beforeNs)
    {
        return all.values().stream()
            .anyMatch(belief -> belief.holder.process == process && !belief.isOver && belief.fromNs < beforeNs);
    }

    /** Never are two sure at the same time, and who is later has the greater token. */
    void check()
    {
        final List<Belief> inOrder =
            all.values().stream().sorted(Comparator.comparingLong(Belief::fromNs)).toList();
        for (int i = 1; i < inOrder.size(); i++)
        {
            final Belief first = inOrder.get(i - 1);
            final Belief second = inOrder.get(i);
            assertTrue(first.throughNs < second.fromNs, () -> "two have the " + what + " at the same time: " + first +
                ", and " + second);
            assertTrue(first.holder.token < second.holder.token, () -> "the token of the " + what + " does not grow: " +
                first + ", and then " + second);
        }
    }
}
