// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;
import java.util.Locale;

import io.synod.bench.floor.Floor;
import io.synod.bench.load.Load;

/** The project's performance targets for the named profiles, as a Markdown table of those that were measured. */
final class Targets
{
    /** The contender that has no protocol and no disk. */
    static final String BARE = "aeron";

    private static final String SYNOD = "synod";
    private static final double MIN_OF_RIVALS_RATE = 4;
    private static final double MIN_OF_BARE_RATE_SHORT = 1.5;
    private static final double MIN_OF_BARE_RATE_LONG = 2;
    private static final double MIN_OF_UNENCRYPTED_RATE = 0.85;
    private static final double MIN_OF_TUNED_BARE_RATE = 0.85;
    private static final double MAX_OF_FLOORS_P50 = 1.3;
    private static final double MAX_OF_FLOORS_P99 = 2;
    private static final double MAX_OF_BARE_LATENCY = 1.3;
    private static final double MAX_BYTES = 5;
    private static final double MAX_ENCRYPTED_BYTES = 75;

    private final List<Case> cases;
    private final List<Result> results;
    private final StringBuilder rows = new StringBuilder();

    private Targets(final List<Case> cases, final List<Result> results)
    {
        this.cases = cases;
        this.results = results;
    }

    /** Empty if nothing with a target was measured. */
    static String table(final List<Case> cases, final List<Result> results)
    {
        final Targets targets = new Targets(cases, results);
        for (final Case row : cases)
        {
            if (row.load().kind() == Load.Kind.WINDOW && row.profile() != Profile.CUSTOM)
            {
                targets.add(row);
            }
        }
        return targets.rows.isEmpty() ? "" :
            "| Synod | Figure | Measured | Target |\n|---|---|---|---|\n" + targets.rows;
    }

    private void add(final Case row)
    {
        if (row.load().window() == 1)
        {
            addLatency(row);
            return;
        }
        final boolean isShort = row.load().payload() == CompareCommand.SHORT;
        if (row.profile() == Profile.DEFAULT && (isShort || row.load().payload() == CompareCommand.LONG))
        {
            add(row, "rate relative to " + Mark.RIVAL, ratio(Metric.RATE, row, Mark.RIVAL),
                new Mark(MIN_OF_RIVALS_RATE, true, true));
            add(row, "rate relative to " + BARE, ratio(Metric.RATE, row, BARE),
                new Mark(isShort ? MIN_OF_BARE_RATE_SHORT : MIN_OF_BARE_RATE_LONG, true, true));
        }
        if (row.profile() == Profile.TUNED)
        {
            add(row, "rate relative to " + BARE, ratio(Metric.RATE, row, BARE),
                new Mark(MIN_OF_TUNED_BARE_RATE, true, true));
        }
        if (row.profile().hasCredentials())
        {
            add(row, "rate relative to no credentials", median(Metric.RATE, row, SYNOD) / unencryptedRate(row),
                new Mark(MIN_OF_UNENCRYPTED_RATE, true, true));
        }
        // Encryption allocates per datagram, and its target is for the tuned datagram size.
        if (isShort && (row.profile().isTuned() || !row.profile().hasCredentials()))
        {
            add(row, "bytes that a member allocates per command", median(Metric.ALLOCATION, row, SYNOD),
                new Mark(row.profile().hasCredentials() ? MAX_ENCRYPTED_BYTES : MAX_BYTES, false, true));
        }
    }

    private void addLatency(final Case row)
    {
        if (row.isForced())
        {
            add(row, "p50 relative to " + Floor.NAME, ratio(Metric.P50, row, Floor.NAME),
                new Mark(MAX_OF_FLOORS_P50, false, true));
            add(row, "p99 relative to " + Floor.NAME, ratio(Metric.P99, row, Floor.NAME),
                new Mark(MAX_OF_FLOORS_P99, false, true));
        }
        else
        {
            add(row, "p50 relative to " + BARE, ratio(Metric.P50, row, BARE),
                new Mark(MAX_OF_BARE_LATENCY, false, true));
        }
    }

    private double unencryptedRate(final Case row)
    {
        final Profile plain = row.profile().isTuned() ? Profile.TUNED : Profile.DEFAULT;
        return cases.stream().filter(each -> each.profile() == plain && each.load().equals(row.load()))
            .mapToDouble(each -> median(Metric.RATE, each, SYNOD)).findFirst().orElse(Double.NaN);
    }

    private double ratio(final Metric metric, final Case row, final String other)
    {
        return median(metric, row, SYNOD) / median(metric, row, other);
    }

    private double median(final Metric metric, final Case row, final String contender)
    {
        return metric.median(Table.of(row, contender, results));
    }

    private void add(final Case row, final String figure, final double measured, final Mark target)
    {
        if (Double.isFinite(measured))
        {
            rows.append(String.format(
                Locale.ROOT, "| %s | %s | %.2f | %s |\n", row.describe(), figure, measured, target.judge(measured, 1)));
        }
    }
}
