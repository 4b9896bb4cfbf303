// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.synod.bench.pause.CpuTime;
import io.synod.testkit.JavaProcess;

/** A process of a run, with its children. Its standard error goes to a file. */
final class Child extends JavaProcess implements AutoCloseable
{
    private static final String ENDED = "(ended)";
    private static final long END_SECONDS = 20;

    private final BlockingQueue<String> said = new LinkedBlockingQueue<>();
    private final BufferedWriter orders;
    private final Path log;

    Child(final ProcessBuilder builder, final Path log)
    {
        super(log.toString(), null);
        this.log = log;
        start(builder.redirectError(log.toFile()));
        orders = new BufferedWriter(new OutputStreamWriter(process().getOutputStream(), StandardCharsets.UTF_8));
        final Thread reader = new Thread(this::read, "child-" + process().pid());
        reader.setDaemon(true);
        reader.start();
    }

    private void read()
    {
        try (BufferedReader lines =
            new BufferedReader(new InputStreamReader(process().getInputStream(), StandardCharsets.UTF_8)))
        {
            for (String line = lines.readLine(); line != null; line = lines.readLine())
            {
                said.add(line);
            }
        }
        catch (final IOException ex)
        {
            said.add("(" + ex.getMessage() + ")");
        }
        said.add(ENDED);
    }

    void tell(final String order)
    {
        try
        {
            orders.write(order);
            orders.newLine();
            orders.flush();
        }
        catch (final IOException ex)
        {
            throw new RunFailure(
                "process " + process().pid() + " does not listen (" + ex.getMessage() + "); see " + log);
        }
    }

    /** Waits for a line with this beginning, and skips the lines before it. */
    String await(final String start, final Duration limit)
    {
        final long deadlineNs = System.nanoTime() + limit.toNanos();
        try
        {
            while (true)
            {
                final String line = said.poll(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (line == null || line.equals(ENDED))
                {
                    throw new RunFailure("process " + process().pid() +
                        (line == null ? " said no " + start + " within " + limit.toSeconds() + " s" : " has ended") +
                        "; see " + log);
                }
                if (line.startsWith(start))
                {
                    return line;
                }
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new RunFailure("interrupted");
        }
    }

    /** Lets the process run for a while, and fails if it exits. */
    void letRun(final Duration time)
    {
        final long deadlineNs = System.nanoTime() + time.toNanos();
        try
        {
            String line = "";
            while (line != null)
            {
                line = said.poll(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (ENDED.equals(line))
                {
                    throw new RunFailure("process " + process().pid() + " has ended; see " + log);
                }
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new RunFailure("interrupted");
        }
    }

    /** Processor time that it and its children have used. */
    Duration cpuTime()
    {
        return all()
            .map(each -> each.info().totalCpuDuration().orElse(Duration.ZERO))
            .reduce(Duration.ZERO, Duration::plus);
    }

    /** The same in user mode and in the kernel. */
    CpuTime userAndSystemTime()
    {
        return all().map(each -> CpuTime.ofProcess(each.pid())).reduce(CpuTime.ZERO, CpuTime::plus);
    }

    /** CPU time that its JIT compilers have used. */
    long compilersNs()
    {
        return CpuTime.ofCompilers(process().pid()).totalNs();
    }

    /** Lets the process shut down cleanly, and kills it if it does not. */
    @Override
    public void close()
    {
        try
        {
            orders.close();
        }
        catch (final IOException ex)
        {
            // It has ended already.
        }
        awaitEnd(END_SECONDS);
    }
}
