// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import io.synod.bench.pause.CpuTime;
import io.synod.testkit.JavaProcess;

/**
 * A child process that reads requests from its standard input, and responds on its standard output. Its standard error
 * goes to a log file.
 */
public final class Child extends JavaProcess implements AutoCloseable
{
    /** The longest wait for a process to start, or to respond. */
    public static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final String EXITED = "(exited)";
    private static final long EXIT_SECONDS = 20;

    private final Path log;
    private BlockingQueue<String> output;

    /** Creates the handle, without starting the process. */
    public Child(final Path log)
    {
        super(log.toString(), log);
        this.log = log;
    }

    public static Child launch(final ProcessBuilder builder, final Path log)
    {
        final Child child = new Child(log);
        child.start(builder);
        return child;
    }

    @Override
    public void start(final ProcessBuilder builder)
    {
        super.start(builder);
        final BufferedReader in = process().inputReader(StandardCharsets.UTF_8);
        final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        output = lines;
        Requests.forEachLine(in, lines::add, () -> lines.add(EXITED));
    }

    @Override
    protected void redirect(final ProcessBuilder builder, final ProcessBuilder.Redirect toLog)
    {
        builder.redirectError(toLog);
    }

    /** Sends a request, and does not wait for a response. */
    public void send(final String request)
    {
        try
        {
            process().outputWriter(StandardCharsets.UTF_8).append(request).append('\n').flush();
        }
        catch (final IOException ex)
        {
            throw failure("does not accept requests (" + ex.getMessage() + ")");
        }
    }

    /** Sends a request, and returns the next line of output. */
    public String ask(final String request)
    {
        send(request);
        return await("", TIMEOUT);
    }

    public long askNumber(final String request)
    {
        return Long.parseLong(ask(request));
    }

    /** Waits until the process reports that it has started. */
    public void awaitRunning()
    {
        await(Requests.RUNNING, TIMEOUT);
    }

    /** Skips output up to a line with this prefix, and returns the rest of that line. */
    public String await(final String prefix, final Duration limit)
    {
        final String line = readUntil(each -> each.startsWith(prefix), limit);
        if (line == null)
        {
            throw failure("did not print '" + prefix + "' within " + limit.toSeconds() + " s");
        }
        return line.substring(prefix.length());
    }

    /** Waits for a fixed time. Fails if the process exits meanwhile. */
    public void letRun(final Duration time)
    {
        readUntil(line -> false, time);
    }

    /** Polls a condition. Fails if that takes longer than the limit, or if the process exits meanwhile. */
    public void letRunUntil(
        final String event, final Duration limit, final Duration interval, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw new RunFailure("timed out after " + limit.toSeconds() + " s waiting until " + event);
            }
            letRun(interval);
        }
    }

    /** Reads output until a line matches, and returns that line; null if none matches in time. */
    private String readUntil(final Predicate<String> isWanted, final Duration limit)
    {
        final long deadlineNs = System.nanoTime() + limit.toNanos();
        try
        {
            String line;
            do
            {
                line = output.poll(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (EXITED.equals(line))
                {
                    throw failure("has exited");
                }
            }
            while (line != null && !isWanted.test(line));
            return line;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw new RunFailure("interrupted");
        }
    }

    private RunFailure failure(final String problem)
    {
        return new RunFailure("process " + process().pid() + " " + problem + "; see " + log);
    }

    /** The CPU time of the process and its children. */
    public long cpuNs()
    {
        return all().mapToLong(each -> each.info().totalCpuDuration().orElse(Duration.ZERO).toNanos()).sum();
    }

    /** Like {@link #cpuNs}, but divided into user and system time. */
    public CpuTime userAndSystemTime()
    {
        return all().map(each -> CpuTime.ofProcess(each.pid())).reduce(CpuTime.ZERO, CpuTime::plus);
    }

    /** The bytes that the process has allocated in its heap so far. Skips any output that is still unread. */
    public long allocated()
    {
        send(Requests.ALLOCATED);
        return Long.parseLong(await(Requests.ALLOCATED, TIMEOUT));
    }

    public long compilersNs()
    {
        return CpuTime.ofCompilers(process().pid()).totalNs();
    }

    /** Returns a number from {@code /proc/PID/status}, such as {@code VmRSS} in KiB. Needs Linux. */
    public long status(final String field) throws IOException
    {
        return Files.readAllLines(Path.of("/proc/" + process().pid() + "/status")).stream()
            .filter(line -> line.startsWith(field + ":"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).findFirst().orElseThrow();
    }

    /** Lets the process shut down cleanly, and kills it if it does not. */
    @Override
    public void close()
    {
        if (isRunning())
        {
            stop();
        }
        awaitEnd(EXIT_SECONDS);
    }
}
