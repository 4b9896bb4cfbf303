// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.List;
import java.util.function.ToDoubleFunction;

import io.synod.bench.load.Load;

import static io.synod.bench.run.harness.Text.format;

/** A quantity, such as latency or throughput, by which the report compares the benchmarked systems. */
enum Metric
{
    P50("p50, us", "%,.1f", result -> result.micros(50)),
    P99("p99, us", "%,.1f", result -> result.micros(99)),
    RATE("commands/s", "%,.0f", Result::rate),
    CPU("CPU s a million", "%.2f", Result::cpuSecondsPerMillion),
    MEMBERS_CPU_EACH("members' CPU, us a command", "%,.1f", result -> result.perCommand(result.membersCpuNs()) / 1e3),
    ALLOCATION("bytes allocated", "%.1f", Result::allocatedByMemberPerCommand),
    DELAY_P50("delivery p50, us", "%,.0f", result -> result.deliveries().micros(50)),
    DELAY_P99("delivery p99, us", "%,.0f", result -> result.deliveries().micros(99)),
    MEMBERS_CPU("members' CPU, % of a core", "%.0f", Result::membersCpuPercent),
    REPLAY("commands/s", "%,.0f", result -> result.deliveries().replayRate()),
    RECOVERY("median, ms", "%,.1f", Result::recoveryMillis),
    WORST_RECOVERY("worst, ms", "%,.1f", Result::worstRecoveryMillis);

    /** Stands for the infinite delay of subscribers that do not keep up. */
    static final String BEHIND = "falls behind";

    final String title;
    private final String pattern;
    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final ToDoubleFunction<Result> figure;

    Metric(final String title, final String pattern, final ToDoubleFunction<Result> figure)
    {
        this.figure = figure;
        this.title = title;
        this.pattern = pattern;
    }

    /** The metrics that matter for a case, the most important first. */
    static List<Metric> forCase(final Case row)
    {
        final Load load = row.load();
        if (row.audience().isReplay())
        {
            return List.of(REPLAY);
        }
        return switch (load.kind())
        {
            case FAIL_OVER -> List.of(RECOVERY, WORST_RECOVERY);
            case OPEN -> List.of(P50, P99);
            case PACED ->
                row.audience().isLive() ? List.of(DELAY_P50, DELAY_P99, MEMBERS_CPU) : List.of(P50, P99, MEMBERS_CPU);
            case WINDOW -> load.window() == 1 ? List.of(P50, P99, MEMBERS_CPU_EACH) : List.of(RATE, CPU);
        };
    }

    double of(final Result result)
    {
        return figure.applyAsDouble(result);
    }

    String toText(final double number)
    {
        return Double.isNaN(number) ? "none" : Double.isInfinite(number) ? BEHIND : format(pattern, number);
    }
}
