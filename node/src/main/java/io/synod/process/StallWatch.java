// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.runtime.FlightEvents;
import io.synod.transport.aeron.ProbeResponder;
import io.synod.transport.client.AlarmKind;

/**
 * Detects a stalled disk. The replica thread writes to files, so it may stall with the disk. That also stops the media
 * driver, which runs on the same thread. This class then reads incoming probes (diagnostic requests) in the driver's
 * place, so that the member can still report the problem.
 * <p>
 * This works only while the JVM keeps running. So all threads write with system calls, never with stores into a mapped
 * file: a thread blocked in such a store cannot reach a safepoint, and the JVM would freeze at the next garbage
 * collection. The JVM can still freeze when a thread reads a mapped part of the journal that is not in memory, and the
 * disk's reads hang too.
 */
final class StallWatch
{
    private static final long LIMIT_NS = TimeUnit.SECONDS.toNanos(1);

    private final DutyCycle cycle;
    private final MemberMetrics metrics;
    private final ProbeResponder probes;
    private final StallTimer steps;
    private final StallTimer syncs;
    private boolean isRaised;

    StallWatch(final DutyCycle cycle, final MemberMetrics metrics, final ProbeResponder probes, final long nowNs)
    {
        this.cycle = cycle;
        this.metrics = metrics;
        this.probes = probes;
        steps = new StallTimer(nowNs);
        syncs = new StallTimer(nowNs);
    }

    /** Call this often, on a thread that never blocks on the disk. */
    void check(final long nowNs)
    {
        final long durablePosition = metrics.get(Metric.DURABLE_POSITION);
        steps.observe(cycle.steps(), false, nowNs);
        syncs.observe(durablePosition, durablePosition >= metrics.get(Metric.TAIL_POSITION), nowNs);
        final boolean isBlocked = steps.stalledNs(nowNs) >= LIMIT_NS;
        if (isBlocked && isWaitingForDisk(cycle.threadPath()))
        {
            raise("a write to the journal is not returning");
            probes.readForDriver();
        }
        else if (!isBlocked && syncs.stalledNs(nowNs) >= LIMIT_NS)
        {
            raise("an fsync of the journal is not returning");
        }
        else if (isRaised)
        {
            isRaised = false;
            metrics.alarms().clear(AlarmKind.DISK_STALLED);
        }
        if (isBlocked && metrics.alarms().isRaised(AlarmKind.MACHINE_STUCK))
        {
            // A command that the state machine has declared short is blocking the replica thread.
            probes.readForDriver();
        }
    }

    /** How long the replica thread has been stalled. Any thread may call this. */
    long stalledNs()
    {
        return Math.max(0, steps.stalledNs(System.nanoTime()) - NodeObserver.INTERVAL_NS);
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
     * Whether Linux reports that a thread is blocked on a device. This tells a stalled disk from other causes, such as
     * a slow state machine. On other systems, the disk is assumed to be the cause.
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
