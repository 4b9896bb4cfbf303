// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.Locale;

import io.synod.simulator.cluster.SimReport;

/** Totals over many runs. Only one thread may update them. */
public final class SimTotals
{
    private long seeds;
    private long failures;
    private long virtualNs;
    private SimReport sum = SimReport.empty(0, null);
    private long lateLeaders;
    private long measuredRuns;
    private long wideAreaRuns;

    public void add(final Scenario scenario, final SimReport report)
    {
        measuredRuns += scenario == Scenario.MEASURED ? 1 : 0;
        wideAreaRuns += scenario == Scenario.WIDE_AREA ? 1 : 0;
        seeds++;
        failures += report.isFailure() ? 1 : 0;
        virtualNs += report.virtualNs();
        sum = sum.plus(report);
        lateLeaders += report.leaderLate() ? 1 : 0;
    }

    public long seeds()
    {
        return seeds;
    }

    public long elections()
    {
        return sum.elections();
    }

    public long crashes()
    {
        return sum.crashes();
    }

    public long linkChanges()
    {
        return sum.linkChanges();
    }

    /** Formats the totals, the rates per minute, and the ratio of virtual time to real time per core. */
    public String describe(final double seconds, final int threads)
    {
        return String.format(
            Locale.ROOT,
            "%,d seeds in %.0f s on %d threads, %,d failures; a minute: %,.0f seeds, %,.0f elections, %,.0f crashes, " +
                "%,.0f link changes, %,.0f commands; %,d steps, %,d messages; %,.0f times real time per core; " +
                "%,d truncations, %,d snapshots from peers, %,d changes of members; " +
                "%,d leaders later than 4 timeouts after the healing; %,d measured and %,d wide-area runs",
            seeds, seconds, threads, failures, 60 * seeds / seconds, 60 * elections() / seconds,
            60 * crashes() / seconds, 60 * linkChanges() / seconds, 60 * sum.commands() / seconds, sum.steps(),
            sum.messages(), virtualNs / 1e9 / seconds / threads, sum.truncations(), sum.installs(), sum.memberships(),
            lateLeaders, measuredRuns, wideAreaRuns);
    }
}
