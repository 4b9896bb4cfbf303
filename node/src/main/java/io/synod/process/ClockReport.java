// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import org.agrona.concurrent.NanoClock;

import io.synod.clock.ClusterClock;
import io.synod.diagnosis.StatusFormat;
import io.synod.member.metrics.MemberMetrics;
import io.synod.member.metrics.Metric;
import io.synod.protocol.MemberSet;
import io.synod.transport.client.AlarmKind;

/** Publishes the skew of the wall clock as a metric and an alarm, and reports a log whose time has run ahead. */
final class ClockReport implements Runnable
{
    private static final long ALARM_SKEW_NS = TimeUnit.SECONDS.toNanos(1);
    /** If all clocks are set together, each member sees a skew until the next readings arrive. */
    private static final long ALARM_DELAY_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long WARNING_LEAD_NS = TimeUnit.SECONDS.toNanos(10);

    private final ClusterClock clock;
    private final NanoClock monotonic;
    private final MemberMetrics metrics;
    private final Consumer<String> warnings;
    private long rightNs;
    private boolean isLeadReported;

    ClockReport(
        final ClusterClock clock,
        final NanoClock monotonic,
        final MemberMetrics metrics,
        final Consumer<String> warnings)
    {
        this.clock = clock;
        this.monotonic = monotonic;
        this.metrics = metrics;
        this.warnings = warnings;
        rightNs = monotonic.nanoTime();
    }

    @Override
    public void run()
    {
        final long nowNs = monotonic.nanoTime();
        final long skewNs = clock.skewNs();
        metrics.set(Metric.CLOCK_SKEW, TimeUnit.NANOSECONDS.toMillis(skewNs));
        if (Math.abs(skewNs) <= ALARM_SKEW_NS + clock.errorNs())
        {
            rightNs = nowNs;
        }
        metrics.alarms().set(AlarmKind.CLOCK_SKEW, nowNs - rightNs < ALARM_DELAY_NS ? null : describe(skewNs));

        final long leadNs = clock.logLeadNs();
        metrics.set(Metric.LOG_TIME_LEAD, TimeUnit.NANOSECONDS.toMillis(leadNs));
        if (leadNs > WARNING_LEAD_NS && !isLeadReported)
        {
            warnings.accept("the replicated time of a log is " + duration(leadNs) + " ahead of the members' clocks, " +
                "because a wrong clock was used earlier or most clocks are behind now. It advances at half speed " +
                "until the clocks catch up. What to do: check the clocks of all members");
        }
        isLeadReported = leadNs > WARNING_LEAD_NS || isLeadReported && leadNs > 0;
    }

    private String describe(final long skewNs)
    {
        final int other = clock.disputedMember();
        return "its clock is " + duration(Math.abs(skewNs)) + (skewNs > 0 ? " ahead of " : " behind ") +
            (other == MemberSet.NOBODY ? "the majority's" :
            "member " + other + "'s, and too few clocks are known to tell which is right");
    }

    private static String duration(final long ns)
    {
        return StatusFormat.duration(Math.round(ns / 1e9));
    }
}
