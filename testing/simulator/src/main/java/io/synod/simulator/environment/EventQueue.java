// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.PriorityQueue;

/** Runs events in virtual time. Events due at the same nanosecond run in the order in which they were scheduled. */
public final class EventQueue
{
    private record Event(long timeNs, long number, Runnable action) implements Comparable<Event>
    {
        @Override
        public int compareTo(final Event other)
        {
            final int byTime = Long.compare(timeNs, other.timeNs);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long nowNs;
    private long count;

    public long nowNs()
    {
        return nowNs;
    }

    public void after(final long delayNs, final Runnable action)
    {
        events.add(new Event(nowNs + delayNs, count++, action));
    }

    /** Runs the next event that is due before the limit. If there is none, advances to the limit and returns false. */
    public boolean step(final long limitNs)
    {
        final Event next = events.peek();
        if (next == null || next.timeNs >= limitNs)
        {
            nowNs = Math.max(nowNs, limitNs);
            return false;
        }
        events.remove();
        nowNs = next.timeNs;
        next.action.run();
        return true;
    }

    public void runUntil(final long limitNs)
    {
        while (step(limitNs))
        {
            // Each step has run one event.
        }
    }

    public void runFor(final long durationNs)
    {
        runUntil(nowNs + durationNs);
    }
}
