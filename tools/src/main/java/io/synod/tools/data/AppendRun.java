// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.AckHandler;
import io.synod.Acknowledged;
import io.synod.Appender;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LineFeed;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cli.TimeoutDiagnosis;

/** Appends lines until the input ends, a line is refused, or acknowledgements time out. Not thread-safe. */
final class AppendRun implements AckHandler
{
    private static final long REPORT_OBSTACLE_AFTER_NS = 2_000_000_000L;
    private static final int MAX_BATCH = 64;
    private static final long MAX_PARK_NS = 100_000;
    private static final long MAX_ITERATION_NS = 200_000_000L;

    /** A line whose outcome is not printed yet. Even a refused line is queued, to keep the output in input order. */
    private record Waiting(long lineNumber, long dueNs, boolean isRefused)
    {
    }

    /** Offers a line, as {@link Appender#offer} does. */
    @FunctionalInterface
    interface Offer
    {
        long to(Appender appender, DirectBuffer line);
    }

    static final Offer PLAIN = (appender, line) -> appender.offer(line, 0, line.capacity());

    private final Appender appender;
    private final LineFeed lines;
    private final Pacer pacer;
    private final LinePrinter printer;
    private final PrintWriter err;
    private final long timeoutNs;
    private final BooleanSupplier isStopped;
    private final Supplier<TimeoutDiagnosis> diagnosis;
    private final Latencies latencies = new Latencies();
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    private final IdleStrategy idle = new BackoffIdleStrategy(10, 10, 1_000, MAX_PARK_NS);
    private byte[] next;
    private Offer offer;
    private long lineNumber;
    private long nowNs;
    private long progressNs;
    private boolean wasConnected;
    private long reportedObstacle;
    private long acknowledged;
    private long unknown;
    private long refused;

    /**
     * Creates a run.
     *
     * @param appender  an appender that only this run uses.
     * @param printer   prints the outcomes, and is closed at the end; null for none.
     * @param isStopped whether the user has stopped the command.
     * @param diagnosis probes the members when the run gives up.
     */
    AppendRun(
        final Appender appender,
        final LineFeed lines,
        final Pacer pacer,
        final LinePrinter printer,
        final PrintWriter err,
        final long timeoutNs,
        final BooleanSupplier isStopped,
        final Supplier<TimeoutDiagnosis> diagnosis)
    {
        this.appender = appender;
        this.lines = lines;
        this.pacer = pacer;
        this.printer = printer;
        this.err = err;
        this.timeoutNs = timeoutNs;
        this.isStopped = isStopped;
        this.diagnosis = diagnosis;
    }

    int run(final Offer how)
    {
        offer = how;
        nowNs = System.nanoTime();
        progressNs = nowNs;
        long startNs = nowNs;
        boolean isOver = false;
        while (!isOver)
        {
            final long beforeNs = nowNs;
            nowNs = System.nanoTime();
            // A pause of this process does not count toward the timeout.
            progressNs += Math.max(0, nowNs - beforeNs - MAX_ITERATION_NS);
            int workCount = appender.poll(this);
            if (!wasConnected && appender.isConnected())
            {
                wasConnected = true;
                startNs = nowNs;
                pacer.start(nowNs);
            }
            workCount += wasConnected ? offer() : 0;
            printWait();
            isOver = (isComplete() || refused > 0) && appender.inFlight() == 0 || hasTimedOut() ||
                isStopped.getAsBoolean();
            idle.idle(workCount);
        }
        giveUp();
        summarise(nowNs - startNs);
        final int exitCode = exitCode();
        // The summary has reported the unacknowledged lines.
        appender.abort();
        return exitCode;
    }

    private int offer()
    {
        if (printer != null && printer.isFull())
        {
            if (appender.inFlight() == 0)
            {
                progressNs = nowNs;
            }
            return 0;
        }
        int offered = 0;
        while (refused == 0 && offered < MAX_BATCH && pacer.dueNs(nowNs) <= nowNs && offerNext(pacer.dueNs(nowNs)))
        {
            pacer.take();
            offered++;
        }
        return offered;
    }

    private boolean offerNext(final long dueNs)
    {
        if (next == null)
        {
            next = lines.poll();
            lineNumber += next == null ? 0 : 1;
        }
        if (next == null)
        {
            if (appender.inFlight() == 0)
            {
                progressNs = nowNs;
            }
            return false;
        }
        buffer.wrap(next);
        final long requestId = offer.to(appender, buffer);
        if (requestId == Appender.TOO_LONG)
        {
            refuse();
        }
        else if (requestId <= 0)
        {
            return false;
        }
        else
        {
            // A pause of the input does not count toward the timeout.
            if (waiting.isEmpty())
            {
                progressNs = nowNs;
            }
            waiting.add(new Waiting(lineNumber, dueNs, false));
        }
        next = null;
        return true;
    }

    private void refuse()
    {
        refused++;
        err.println("synod append: line " + lineNumber + " is refused: " + next.length +
            " bytes, a command has at most " + appender.maxCommandLength() + "; " +
            Appender.describe(Appender.TOO_LONG));
        waiting.add(new Waiting(lineNumber, nowNs, true));
        printRefused();
    }

    @Override
    public void onAck(final long requestId, final long sequence, final Acknowledged durability)
    {
        latencies.add(nowNs - waiting.remove().dueNs());
        acknowledged++;
        progressNs = nowNs;
        print(Long.toString(sequence));
        printRefused();
    }

    @Override
    public void onRefused(final long requestId, final long reason)
    {
        onRefused(Appender.describe(reason));
    }

    @Override
    public void onConflict(final long requestId, final long sequence)
    {
        onRefused("command " + sequence + " violates the condition");
    }

    private void onRefused(final String reason)
    {
        refused++;
        progressNs = nowNs;
        err.println("synod append: line " + waiting.remove().lineNumber() + " is refused: " + reason);
        print("refused");
        printRefused();
    }

    @Override
    public void onUnknown(final long requestId)
    {
        unknown++;
        progressNs = nowNs;
        err.println("synod append: line " + waiting.remove().lineNumber() + " is unknown: the session expired " +
            "before the line was acknowledged; it is in the log at most once");
        print("unknown");
        printRefused();
    }

    private void printRefused()
    {
        while (!waiting.isEmpty() && waiting.peek().isRefused())
        {
            waiting.remove();
            print("refused");
        }
    }

    private void print(final String outcome)
    {
        if (printer != null)
        {
            printer.print(outcome);
        }
    }

    private boolean hasTimedOut()
    {
        final boolean isWaiting = !wasConnected || next != null || appender.inFlight() > 0;
        return isWaiting && nowNs - progressNs >= timeoutNs;
    }

    private void printWait()
    {
        final long obstacle = appender.obstacle();
        if (obstacle != 0 && obstacle != reportedObstacle && nowNs - progressNs >= REPORT_OBSTACLE_AFTER_NS)
        {
            reportedObstacle = obstacle;
            err.println("synod append: still retrying: " + Appender.describe(obstacle));
        }
    }

    /** Prints the outcome of all lines that are left. Those that were offered but not acknowledged are unknown. */
    private void giveUp()
    {
        while (!waiting.isEmpty())
        {
            final boolean isRefused = waiting.remove().isRefused();
            unknown += isRefused ? 0 : 1;
            print(isRefused ? "refused" : "unknown");
        }
        CloseHelper.close(printer);
    }

    /** Whether every line was read and offered. */
    private boolean isComplete()
    {
        return next == null && lines.isEnded();
    }

    private void summarise(final long tookNs)
    {
        if (lineNumber == 0 && isComplete())
        {
            err.println("0 appended" + (lines.problem() == null ? ": the input was empty" : ""));
            return;
        }
        if (!wasConnected && !isStopped.getAsBoolean())
        {
            err.println("synod append: gave up after " + TimeOption.text(timeoutNs) + ", nothing was appended: " +
                diagnosis.get().causeOr(Appender.describe(appender.obstacle())));
            return;
        }
        final double rate = acknowledged / Math.max(1e-9, tookNs / 1e9);
        err.println(String.format(Locale.ROOT, "%,d appended in %.2f s, %,.0f/s; latency %s; %,d unknown, %,d refused",
            acknowledged, tookNs / 1e9, rate, latencies.full(), unknown, refused));
        if (!isComplete())
        {
            err.println("synod append: " + reasonForStop() + "; line " + (next == null ? lineNumber + 1 : lineNumber) +
                " and those after it were not appended");
        }
    }

    private String reasonForStop()
    {
        if (refused > 0)
        {
            return "stopped at a refused line";
        }
        return isStopped.getAsBoolean() ? "stopped" : "gave up, nothing was acknowledged for " +
            TimeOption.text(timeoutNs) + ", " + diagnosis.get().causeOr("run 'synod doctor' to find the cause");
    }

    private int exitCode()
    {
        if (!wasConnected && !(lineNumber == 0 && isComplete()))
        {
            return Exit.UNREACHABLE;
        }
        return unknown == 0 && refused == 0 && isComplete() ? Exit.OK : Exit.FINDING;
    }
}
