// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.cost;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

import io.synod.bench.load.Child;
import io.synod.bench.load.RunFailure;
import io.synod.testkit.JavaProcess;

/** Counts for one process and one period. The kernel does most of the counting. */
public final class Meter implements AutoCloseable
{
    /** perf fails if a thread exits while it attaches. */
    private static final int ATTEMPTS = 3;
    private static final String NEEDS = "counting needs Linux, perf (Debian: linux-perf) and root: ";

    private final Tracepoints tracepoints;
    private final Child target;
    private final LongSupplier progress;
    private final DoubleSupplier dutyCycles;
    private Process perf;
    private long commandsBefore;
    private long commandsAfter;
    private Counts before;
    private Counts after;

    /** Attaches to a process, without counting yet. The suppliers return the commands and duty cycles so far. */
    public Meter(final Child target, final Device device, final LongSupplier progress, final DoubleSupplier dutyCycles)
        throws IOException
    {
        this.target = target;
        this.progress = progress;
        this.dutyCycles = dutyCycles;
        tracepoints = new Tracepoints(System.getProperty("os.arch"), device.filter());
        // The first call loads classes in the process.
        target.allocated();
        for (int attempt = 1; !attach(); attempt++)
        {
            if (attempt == ATTEMPTS)
            {
                throw new RunFailure(NEEDS + output());
            }
        }
    }

    /** Fails with advice if this user cannot count on this machine. */
    public static void requireAvailable()
    {
        if (!JavaProcess.isDone("perf", "stat", "-e", "raw_syscalls:sys_exit", "true"))
        {
            throw new RunFailure(NEEDS + "'perf stat -e raw_syscalls:sys_exit true' has failed");
        }
    }

    private boolean attach() throws IOException
    {
        final ProcessBuilder builder = new ProcessBuilder(
            "perf", "stat", "-x,", "--delay=-1", "--control=fd:0,1", "--pid=" + target.process().pid());
        builder.command().addAll(tracepoints.arguments());
        builder.environment().put("LC_ALL", "C");
        perf = builder.start();
        return isAcknowledged("disable");
    }

    public void start() throws IOException
    {
        before = totals();
        control("enable");
        commandsBefore = progress.getAsLong();
    }

    public void stop() throws IOException
    {
        // The same order as in start(), so that all periods have the same length.
        after = totals();
        control("disable");
        commandsAfter = progress.getAsLong();
    }

    /** Ends perf, and returns the counts between {@link #start} and {@link #stop}. */
    public Counts perCommand() throws IOException
    {
        if (!JavaProcess.isDone("kill", "-INT", Long.toString(perf.pid())))
        {
            throw new RunFailure("cannot interrupt perf, process " + perf.pid());
        }
        return tracepoints.parse(output()).plus(after.minus(before)).per(commandsAfter - commandsBefore);
    }

    private Counts totals()
    {
        return new Counts(Map.of(Count.ALLOCATED, (double)target.allocated(),
            Count.DUTY_CYCLES, dutyCycles.getAsDouble(),
            Count.CPU_MICROS, (target.cpuNs() - target.compilersNs()) / 1e3));
    }

    private void control(final String command) throws IOException
    {
        if (!isAcknowledged(command))
        {
            throw new RunFailure("perf has exited: " + output());
        }
    }

    private boolean isAcknowledged(final String command)
    {
        try
        {
            perf.outputWriter(StandardCharsets.UTF_8).append(command).append('\n').flush();
            return perf.inputReader(StandardCharsets.UTF_8).readLine() != null;
        }
        catch (final IOException exited)
        {
            return false;
        }
    }

    private String output() throws IOException
    {
        return new String(perf.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public void close()
    {
        perf.destroyForcibly();
    }
}
