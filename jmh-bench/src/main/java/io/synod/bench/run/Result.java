// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;

import org.HdrHistogram.Histogram;

import io.synod.bench.load.RunSpec;

/**
 * What one run of one cluster measured.
 *
 * @param clients       how many ran at once, all with the same load.
 * @param round         from 1.
 * @param acks          of all clients, in the time that counts.
 * @param neverAcked    commands that were offered and never acknowledged.
 * @param latencies     of all clients, nanoseconds.
 * @param pauseNs       longest time for which the machine did not run a thread that only sleeps, beside the run.
 * @param membersCpuNs  processor time of all members in the time that counts.
 * @param clientsCpuNs  the same for all clients.
 * @param processes     what each process used in that time, leader first; empty if a leader was killed.
 * @param recoveriesNs  for each kill of a leader, until a command that was offered after it was acknowledged.
 */
record Result(
    RunSpec spec,
    int clients,
    int round,
    long acks,
    long neverAcked,
    Histogram latencies,
    long pauseNs,
    Conditions conditions,
    long longestGapNs,
    long membersCpuNs,
    long clientsCpuNs,
    List<ProcessUse> processes,
    List<Long> recoveriesNs)
{
    private static final double NANOS_PER_MICRO = 1e3;

    double rate()
    {
        return acks / (double)spec.load().seconds();
    }

    /** Of all members and clients; the same figure as microseconds a command. */
    double cpuSecondsPerMillion()
    {
        return acks == 0 ? Double.NaN : (membersCpuNs + clientsCpuNs) / NANOS_PER_MICRO / acks;
    }

    /** Bytes, by the one process that allocated most: the leader, where it hears many senders. */
    double allocatedMostPerCommand()
    {
        return acks == 0 ? Double.NaN : allocatedMost() / (double)acks;
    }

    /** Bytes, by all other members and clients together. */
    double allocatedByOthersPerCommand()
    {
        return acks == 0 ? Double.NaN :
            (processes.stream().mapToLong(ProcessUse::allocated).sum() - allocatedMost()) / (double)acks;
    }

    /** Bytes, by the member that allocated most. */
    double allocatedByMemberPerCommand()
    {
        return processes.stream().filter(each -> each.role() != ProcessUse.Role.CLIENT)
            .mapToDouble(each -> perCommand(each.allocated())).max().orElse(Double.NaN);
    }

    private long allocatedMost()
    {
        return processes.stream().mapToLong(ProcessUse::allocated).max().orElse(0);
    }

    double microsPerCommand(final long ns)
    {
        return perCommand(ns) / NANOS_PER_MICRO;
    }

    double perCommand(final long total)
    {
        return acks == 0 ? Double.NaN : total / (double)acks;
    }

    /** The share of the CPUs' time that the host gave to others, from 0 to 1. */
    double stolen()
    {
        return conditions.stolen();
    }

    /** Not a number if nothing was acknowledged: that would be no merit. */
    double micros(final double percentile)
    {
        return latencies.getTotalCount() == 0 ? Double.NaN :
            latencies.getValueAtPercentile(percentile) / NANOS_PER_MICRO;
    }

    /** The median of the recoveries. */
    double recoveryMillis()
    {
        final long[] sorted = recoveriesNs.stream().mapToLong(Long::longValue).sorted().toArray();
        return sorted.length == 0 ? Double.NaN : sorted[sorted.length / 2] / 1e6;
    }

    double worstRecoveryMillis()
    {
        return recoveriesNs.stream().mapToDouble(ns -> ns / 1e6).max().orElse(Double.NaN);
    }
}
