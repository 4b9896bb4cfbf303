// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.pause;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Measures steal time: the CPU time that a hypervisor gave to other virtual machines. Zero except on Linux. */
public final class StolenTime
{
    /**
     * The number of fields used from {@code /proc/stat}: user, nice, system, idle, iowait, irq, softirq and steal. The
     * time in the remaining fields is already included in these.
     */
    private static final int FIELDS = 8;

    private final Path file;
    private final long[] before;

    /** Starts measuring. */
    public StolenTime()
    {
        this(Path.of("/proc/stat"));
    }

    StolenTime(final Path file)
    {
        this.file = file;
        before = read();
    }

    /** The share of all CPUs' time that was stolen since the start, from 0 to 1. */
    public double share()
    {
        final long[] now = read();
        final long all = Arrays.stream(now).sum() - Arrays.stream(before).sum();
        return all == 0 ? 0 : (now[FIELDS - 1] - before[FIELDS - 1]) / (double)all;
    }

    /**
     * The share of all CPUs' time that other programs have spent in user mode since measuring began, from 0 to 1.
     * Kernel time is left out, because the benchmark's own disk and network work runs partly on kernel threads.
     */
    public double shareOfOthers(final long ownUserNs)
    {
        final long[] now = read();
        final long all = Arrays.stream(now).sum() - Arrays.stream(before).sum();
        final long user = now[0] + now[1] - before[0] - before[1];
        return all == 0 ? 0 : Math.max(0, user - ownUserNs / (double)CpuTime.TICK_NS) / all;
    }

    private long[] read()
    {
        if (!Files.exists(file))
        {
            return new long[FIELDS];
        }
        try
        {
            // The first line has the totals of all CPUs: "cpu", two spaces, and the fields.
            final String line = Files.readAllLines(file).get(0);
            return Arrays.stream(line.split(" +")).skip(1).limit(FIELDS).mapToLong(Long::parseLong).toArray();
        }
        catch (final IOException failure)
        {
            throw new UncheckedIOException(failure);
        }
    }
}
