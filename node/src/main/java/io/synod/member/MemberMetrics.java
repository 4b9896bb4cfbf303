// SPDX-License-Identifier: Apache-2.0
package io.synod.member;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.status.AtomicCounter;
import org.agrona.concurrent.status.CountersManager;

/**
 * The metrics of a member in shared memory. Each has one writing thread at a time, and may be read by any thread and
 * other processes.
 */
public final class MemberMetrics
{
    /** Type of all of Synod's counters. */
    private static final int TYPE_ID = 2011;

    private final AtomicCounter[] counters;
    private final Alarms alarms = new Alarms();
    private final ElectionCauses elections = new ElectionCauses(this);
    private volatile String members = "";
    private final Histogram forceTimes = new Histogram();
    private final Histogram commandTimes = new Histogram();
    private final Histogram[] roundTimes = Stream.generate(Histogram::new).limit(Long.SIZE).toArray(Histogram[]::new);

    /** Registers a counter for each {@link Metric}, in their order. Both buffers must be filled with zeros. */
    public MemberMetrics(final AtomicBuffer metadata, final AtomicBuffer values)
    {
        final CountersManager manager = new CountersManager(metadata, values, StandardCharsets.US_ASCII);
        final Metric[] all = Metric.values();
        counters = new AtomicCounter[all.length];
        for (final Metric metric : all)
        {
            counters[metric.ordinal()] = manager.newCounter(metric.label(), TYPE_ID);
        }
    }

    /**
     * Sets a metric that no other thread writes meanwhile. A thread that reads this value also sees everything that the
     * caller wrote before.
     */
    public void set(final Metric metric, final long value)
    {
        counters[metric.ordinal()].setRelease(value);
    }

    /** Counts one more. */
    void increment(final Metric metric)
    {
        set(metric, counters[metric.ordinal()].getPlain() + 1);
    }

    /** Reads a metric. The caller also sees everything that the writer wrote before it. */
    public long get(final Metric metric)
    {
        return counters[metric.ordinal()].get();
    }

    /** Takes who the members are, as the option {@code members} says it. */
    void members(final String addresses)
    {
        if (!addresses.equals(members))
        {
            members = addresses;
        }
    }

    /** Who the members are; empty until this one takes part. Not in shared memory. */
    public String members()
    {
        return members;
    }

    /** What is wrong with the member. For any thread; not in shared memory. */
    public Alarms alarms()
    {
        return alarms;
    }

    /** Why leaders have changed. For any thread; not in shared memory. */
    public ElectionCauses elections()
    {
        return elections;
    }

    /** How long the disk takes to force the journal. Not in shared memory, as the next two. */
    public Histogram forceTimes()
    {
        return forceTimes;
    }

    /** How long commands wait, from their arrival at this leader until they are decided and their clients told. */
    public Histogram commandTimes()
    {
        return commandTimes;
    }

    /** How long a peer takes to accept an entry of this leader: the way there and back, and its disk. */
    public Histogram roundTimes(final int peer)
    {
        return roundTimes[peer];
    }

    /** The counter of a metric, for libraries that count by themselves. */
    public AtomicCounter counter(final Metric metric)
    {
        return counters[metric.ordinal()];
    }
}
