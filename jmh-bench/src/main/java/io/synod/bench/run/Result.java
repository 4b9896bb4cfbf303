// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;

import org.HdrHistogram.Histogram;

import io.synod.bench.load.RunSpec;

/**
 * The measurements of one run of one cluster.
 *
 * @param clients      number of concurrent clients, all with the same load.
 * @param round        from 1.
 * @param acks         acknowledgements of all clients during the measurement.
 * @param neverAcked   commands that were offered and never acknowledged.
 * @param latencies    of all clients, in nanoseconds.
 * @param pauseNs      the machine's longest pause, as seen by a thread that only sleeps.
 * @param membersCpuNs CPU time of all members during the measurement.
 * @param clientsCpuNs the same for all clients.
 * @param processes    what each process used in that time, leader first; empty if a leader was killed.
 * @param recoveriesNs for each killed leader, the time until a command offered after the kill was acknowledged.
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

    /** CPU time of all members and clients. The figure equals microseconds per command. */
    double cpuSecondsPerMillion()
    {
        return acks == 0 ? Double.NaN : (membersCpuNs + clientsCpuNs) / NANOS_PER_MICRO / acks;
    }

    /** Bytes per command of the process that allocated most, which is the leader if it has many senders. */
    double allocatedMostPerCommand()
    {
        return acks == 0 ? Double.NaN : allocatedMost() / (double)acks;
    }

    /** Bytes per command of all other members and clients together. */
    double allocatedByOthersPerCommand()
    {
        return acks == 0 ? Double.NaN :
            (processes.stream().mapToLong(ProcessUse::allocated).sum() - allocatedMost()) / (double)acks;
    }

    /** Bytes per command of the member that allocated most. */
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

    /** A latency percentile. NaN if nothing was acknowledged, because 0 would look like a good result. */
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
