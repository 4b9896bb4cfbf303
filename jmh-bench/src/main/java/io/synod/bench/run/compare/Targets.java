// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import io.synod.bench.floor.Floor;
import io.synod.bench.load.Load;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Interval;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.Scenario;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.row;

/**
 * Checks the results of a comparison against the project's performance targets, and builds a Markdown table of the
 * outcome. Cases with a custom profile have no targets.
 */
record Targets(Results results, StringBuilder rows)
{
    private static final Audience ONE = new Audience(1, 1, false);
    private static final Audience MANY = new Audience(100, 1, false);
    private static final int LOW_RATE = 1000;

    /** Returns the table; empty if nothing with a target was measured. */
    static String table(final Results results)
    {
        final Targets targets = new Targets(results, new StringBuilder());
        results.appends().cases().stream()
            .filter(row -> row.load().kind() == Load.Kind.WINDOW && row.profile() != Profile.CUSTOM)
            .forEach(row -> targets.add(row, row.profile(), row.load().payload()));
        results.broadcasts().cases().stream().filter(row -> row.audience().equals(MANY))
            .forEach(targets::addManySubscribers);
        return targets.rows.isEmpty() ? "" : header("Synod", "Figure", "Measured", "Target") + targets.rows;
    }

    private void add(final Case row, final Profile profile, final int payload)
    {
        if (row.load().window() == 1)
        {
            final String other = row.isForced() ? Floor.NAME : Build.BARE;
            atMost(row, "p50 relative to " + other, ratio(Metric.P50, row, other), 1.3);
            if (row.isForced())
            {
                atMost(row, "p99 relative to " + other, ratio(Metric.P99, row, other), 2);
                atMost(row, "members' CPU time relative to " + other, ratio(Metric.MEMBERS_CPU_EACH, row, other), 2);
            }
            if (profile == Profile.DEFAULT)
            {
                atMost(row, "p99 relative to " + Build.RIVAL, ratio(Metric.P99, row, Build.RIVAL), 0.85);
            }
            return;
        }
        final boolean isShort = payload == Scenario.PAYLOAD;
        if (profile == Profile.DEFAULT && (isShort || payload == CompareCommand.LONG_PAYLOAD))
        {
            atLeast(row, "rate relative to " + Build.RIVAL, ratio(Metric.RATE, row, Build.RIVAL), isShort ? 3 : 4);
            atLeast(row, "rate relative to " + Build.BARE, ratio(Metric.RATE, row, Build.BARE), isShort ? 1.5 : 2);
        }
        if (profile == Profile.TUNED)
        {
            atLeast(row, "rate relative to " + Build.BARE, ratio(Metric.RATE, row, Build.BARE), 0.85);
        }
        if (profile.hasCredentials())
        {
            final Case plain = new Case(row.load(), row.isForced(), row.mtuLength(), row.failOver(),
                profile.isTuned() ? Profile.TUNED : Profile.DEFAULT).withBestOf(row.windows());
            atLeast(row, "rate relative to no credentials", ratio(Metric.RATE, row, plain), 0.85);
        }
        // With credentials, encryption allocates for each datagram, so the bytes per command depend on the datagram
        // size. There is a target only for the large datagrams of the tuned profile.
        if (isShort && (profile.isTuned() || !profile.hasCredentials()))
        {
            atMost(row, "bytes that a member allocates per command", Interval.at(synod(Metric.ALLOCATION, row)),
                profile.hasCredentials() ? 75 : 5);
        }
    }

    private void addManySubscribers(final Case row)
    {
        final double many = synod(Metric.DELAY_P50, row);
        final double one = synod(Metric.DELAY_P50, row.with(ONE));
        if (Double.isInfinite(many) || Double.isInfinite(one))
        {
            rows.append(row(row.describe(), "delivery", Metric.BEHIND, "keeps up: **missed**"));
            return;
        }
        atMost(row, "delivery p50 relative to 1 subscriber", ratio(Metric.DELAY_P50, row, row.with(ONE)),
            row.load().rate() <= LOW_RATE ? 1.5 : 2);
    }

    private double synod(final Metric metric, final Case row)
    {
        return results.median(metric, row, "synod");
    }

    private Interval ratio(final Metric metric, final Case row, final String other)
    {
        return results.ratio(metric, row, "synod", other);
    }

    /** Two cases do not alternate, so a slow period does not cancel out in this ratio. */
    private Interval ratio(final Metric metric, final Case row, final Case other)
    {
        return Interval.ofRatio(results.of(row, "synod"), results.of(other, "synod"), metric::of);
    }

    private void atLeast(final Case row, final String figure, final Interval measured, final double target)
    {
        addRow(row, figure, measured, atLeast(measured, target));
    }

    private void atMost(final Case row, final String figure, final Interval measured, final double target)
    {
        addRow(row, figure, measured, atMost(measured, target));
    }

    static String atLeast(final Interval measured, final double target)
    {
        return "at least " + verdict(measured, target, 1 - measured.mean() / target);
    }

    static String atMost(final Interval measured, final double target)
    {
        return "at most " + verdict(measured, target, measured.mean() / target - 1);
    }

    private static String verdict(final Interval measured, final double target, final double shortfall)
    {
        return format("%.2f: ", target) +
            (shortfall <= 0 ? "holds" : format("**missed by %.0f %%**", 100 * shortfall)) +
            (measured.contains(target) ? ", but within the interval" : "");
    }

    private void addRow(final Case row, final String figure, final Interval measured, final String verdict)
    {
        if (Double.isFinite(measured.mean()))
        {
            rows.append(row(row.describe(), figure, measured.describe(), verdict));
        }
    }
}
