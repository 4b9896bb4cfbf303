// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import org.HdrHistogram.Histogram;

import io.synod.bench.load.ClientResult;
import io.synod.bench.load.Load;
import io.synod.bench.load.RunSpec;
import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.Median;
import io.synod.bench.run.harness.Turns;

import static io.synod.bench.run.harness.Text.format;

/**
 * The measurements of one load on one cluster. Per-command values and latencies are NaN if nothing was acknowledged,
 * because 0 would look like a good result.
 *
 * @param window       the most commands that a client had in flight.
 * @param round the number of the round, starting at 1.
 * @param clients      the combined results of all clients.
 * @param membersCpuNs CPU time of all members during the measurement.
 * @param processes    the resource usage of each process during the measurement, leader first; empty if a leader was
 *     killed.
 * @param recoveriesNs for each killed leader, the time until a command offered after the kill was acknowledged.
 * @param deliveries   what the case's subscribers have measured.
 */
public record Result(
    Case row, int window, RunSpec spec, int round, ClientResult clients, Conditions conditions, long membersCpuNs,
    List<ProcessUse> processes, List<Long> recoveriesNs, Deliveries deliveries) implements Turns.Outcome
{
    Result(
        final Case row, final RunSpec spec, final int round, final ClientResult clients, final Conditions conditions,
        final long membersCpuNs, final List<ProcessUse> processes, final List<Long> recoveriesNs,
        final Deliveries deliveries)
    {
        this(row, row.load().window(), spec, round, clients, conditions, membersCpuNs, processes, recoveriesNs,
            deliveries);
    }

    /** Files this result under the case from which its window was chosen. */
    Result in(final Case choice)
    {
        return new Result(
            choice, window, spec, round, clients, conditions, membersCpuNs, processes, recoveriesNs, deliveries);
    }

    @Override
    public double stolen()
    {
        return conditions.stolen();
    }

    /** The CPU time of all members, in percent of one core. */
    double membersCpuPercent()
    {
        return membersCpuNs / 1e7 / row.load().seconds();
    }

    double rate()
    {
        return clients.acks() / (double)row.load().seconds();
    }

    /** The CPU seconds of all members and clients per million commands, which equals microseconds per command. */
    double cpuSecondsPerMillion()
    {
        return perCommand(membersCpuNs + clients.cpuNs()) / 1e3;
    }

    /** Bytes allocated per command by the process that allocated most, which is usually the leader. */
    double allocatedMostPerCommand()
    {
        return perCommand(processes.stream().mapToLong(ProcessUse::allocated).max().orElse(0));
    }

    /** Bytes allocated per command by all members and clients together, except the process that allocated most. */
    double allocatedByOthersPerCommand()
    {
        return perCommand(processes.stream().mapToLong(ProcessUse::allocated).sum()) - allocatedMostPerCommand();
    }

    /** Bytes allocated per command by the member that allocated most. */
    double allocatedByMemberPerCommand()
    {
        return processes.stream().filter(each -> each.role() != ProcessUse.Role.CLIENT)
            .mapToDouble(each -> perCommand(each.allocated())).max().orElse(Double.NaN);
    }

    double perCommand(final long total)
    {
        return clients.acks() == 0 ? Double.NaN : total / (double)clients.acks();
    }

    double micros(final double percentile)
    {
        final Histogram latencies = clients.latencies();
        return latencies.getTotalCount() == 0 ? Double.NaN : latencies.getValueAtPercentile(percentile) / 1e3;
    }

    double recoveryMillis()
    {
        return Median.of(recoveriesNs, ns -> ns / 1e6);
    }

    double worstRecoveryMillis()
    {
        return recoveriesNs.stream().mapToDouble(ns -> ns / 1e6).max().orElse(Double.NaN);
    }

    public String describe()
    {
        final String start = format("round %d %-13s %s: ", round, spec.contender(), row.describe());
        if (row.load().kind() == Load.Kind.FAIL_OVER)
        {
            return start + format("median %.1f ms, worst %.1f ms of %d; %s", recoveryMillis(), worstRecoveryMillis(),
                recoveriesNs.size(), conditions.describe());
        }
        if (row.audience().isReplay())
        {
            return start + format("%,.0f/s; %s", deliveries.replayRate(), conditions.describe());
        }
        if (row.isBroadcast())
        {
            final String delays = !deliveries.keepsUp() ? format("FALLS BEHIND by %.1f s", deliveries.lagNs() / 1e9) :
                format("delivered p50 %.0f  p99 %.0f us", deliveries.micros(50), deliveries.micros(99));
            return start + format("%sacknowledged p50 %.0f  p99 %.0f us%s; members %.0f%% of a core; %s",
                row.audience().isLive() ? delays + "; " : "", micros(50), micros(99), losses(), membersCpuPercent(),
                conditions.describe());
        }
        final String cpu = processes.stream()
            .map(each -> format("%s %.2f+%.2f", each.role().name().toLowerCase(Locale.ROOT),
                perCommand(each.cpu().userNs()) / 1e3, perCommand(each.cpu().systemNs()) / 1e3))
            .collect(Collectors.joining(", "));
        return start + format(
            "%,.0f/s  p50 %.1f  p90 %.1f  p99 %.1f  p99.9 %.1f  max %.1f us  longest gap %.1f ms (machine %.1f, " +
            "%.1f%% stolen)  %.2f CPU s a million  allocated each %.2f B by one process, %.3f by the others%s%n" +
            "    CPU us per command, user+system: %s; %s",
            rate(), micros(50), micros(90), micros(99), micros(99.9), micros(100), clients.longestGapNs() / 1e6,
            conditions.pauseNs() / 1e6, 100 * conditions.stolen(), cpuSecondsPerMillion(), allocatedMostPerCommand(),
            allocatedByOthersPerCommand(), losses(), cpu, conditions.describe());
    }

    private String losses()
    {
        return clients.neverAcked() == 0 ? "" : "  " + clients.neverAcked() + " never acknowledged";
    }
}
