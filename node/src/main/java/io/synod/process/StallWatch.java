// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import io.synod.flight.FlightEvents;
import io.synod.member.MemberMetrics;
import io.synod.member.Metric;
import io.synod.transport.aeron.ProbeResponder;
import io.synod.transport.client.AlarmKind;

/**
 * Notices a disk that does not answer. The replica's thread writes to files, so it may stand still with the disk, and
 * the media driver with it. Then this looks for probes in its place, and the member can still say what is wrong.
 * <p>
 * All threads write by calls, never by stores into a mapped file: Java cannot pause a thread that waits there, and
 * would stand still at the next garbage collection. What is left is a read of a mapped part of the journal that is not
 * in memory, if the disk does not even read.
 */
final class StallWatch
{
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(1);

    private final DutyCycle cycle;
    private final MemberMetrics metrics;
    private final ProbeResponder probes;
    private long steps;
    private volatile long stepNs;
    private long durablePosition;
    private long durableNs;
    private boolean isRaised;

    StallWatch(final DutyCycle cycle, final MemberMetrics metrics, final ProbeResponder probes, final long nowNs)
    {
        this.cycle = cycle;
        this.metrics = metrics;
        this.probes = probes;
        stepNs = nowNs;
        durableNs = nowNs;
    }

    /** To be called often, by a thread that does not wait for the disk. */
    void look(final long nowNs)
    {
        final long stepsNow = cycle.steps();
        if (stepsNow != steps)
        {
            steps = stepsNow;
            stepNs = nowNs;
        }
        final long durableNow = metrics.get(Metric.DURABLE_POSITION);
        if (durableNow != durablePosition || durableNow >= metrics.get(Metric.TAIL_POSITION))
        {
            durablePosition = durableNow;
            durableNs = nowNs;
        }
        if (nowNs - stepNs >= LIMIT_NS && isWaitingForDisk(cycle.threadPath()))
        {
            raise("a write to the journal is not returning");
            probes.readForDriver();
        }
        else if (nowNs - stepNs < LIMIT_NS && nowNs - durableNs >= LIMIT_NS)
        {
            raise("an fsync of the journal is not returning");
        }
        else if (isRaised)
        {
            isRaised = false;
            metrics.alarms().clear(AlarmKind.DISK_STALLED);
        }
    }

    /** How long the replica's thread has made no step. For any thread. */
    long stalledNs()
    {
        return Math.max(0, System.nanoTime() - stepNs - NodeObserver.INTERVAL_NS);
    }

    private void raise(final String cause)
    {
        if (!isRaised)
        {
            isRaised = true;
            FlightEvents.stalled(cause);
            metrics.alarms().raise(AlarmKind.DISK_STALLED, cause);
        }
    }

    /**
     * Whether Linux says that a thread waits for a device. One that stands still for another reason, such as a state
     * machine that takes long, does not. Where nobody can tell, the disk is the likely cause.
     */
    private static boolean isWaitingForDisk(final Path thread)
    {
        if (thread == null)
        {
            return true;
        }
        try
        {
            final String stat = Files.readString(thread.resolve("stat"));
            return stat.startsWith(") D", stat.lastIndexOf(')'));
        }
        catch (final IOException ex)
        {
            // The thread has ended.
            return false;
        }
    }
}
