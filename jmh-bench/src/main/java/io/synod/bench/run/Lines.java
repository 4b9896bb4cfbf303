// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.Locale;
import java.util.stream.Collectors;

import io.synod.bench.load.Load;

/** Formats a result as one line of progress output. */
final class Lines
{
    private Lines()
    {
    }

    static String of(final Case row, final Result result)
    {
        final String start = String.format(
            Locale.ROOT, "round %d  %-13s  %s: ", result.round(), result.spec().contender(), row.describe());
        if (result.spec().load().kind() == Load.Kind.FAIL_OVER)
        {
            return start + String.format(
                Locale.ROOT, "median %.1f ms, worst %.1f ms of %d; %s", result.recoveryMillis(),
                result.worstRecoveryMillis(), result.recoveriesNs().size(), result.conditions().describe());
        }
        return start + String.format(
            Locale.ROOT, "%,.0f/s  p50 %.1f  p90 %.1f  p99 %.1f  p99.9 %.1f  max %.1f us  longest gap %.1f ms" +
                " (machine %.1f, %.1f%% stolen)  %.2f CPU s a million" +
                "  allocated each %.2f B by one process, %.3f by the others%s",
            result.rate(), result.micros(50), result.micros(90), result.micros(99), result.micros(99.9),
            result.micros(100), result.longestGapNs() / 1e6, result.pauseNs() / 1e6, 100 * result.stolen(),
            result.cpuSecondsPerMillion(),
            result.allocatedMostPerCommand(), result.allocatedByOthersPerCommand(),
            result.neverAcked() == 0 ? "" : "  " + result.neverAcked() + " never acknowledged") +
            System.lineSeparator() + "    CPU us per command, user+system: " + cpuByProcess(result) + "; " +
            result.conditions().describe();
    }

    private static String cpuByProcess(final Result result)
    {
        return result.processes().stream()
            .map(each -> String.format(
                Locale.ROOT, "%s %.2f+%.2f", each.role().name().toLowerCase(Locale.ROOT),
                result.microsPerCommand(each.cpu().userNs()), result.microsPerCommand(each.cpu().systemNs())))
            .collect(Collectors.joining(", "));
    }
}
