// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.support.Daemon;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.TimeOption;

/**
 * Prints the commands of a log, either up to a given sequence or indefinitely. Stops when {@code out} reports that its
 * reader is gone. {@code timeoutNs} is how long to wait while no member serves the subscription.
 */
final class TailRun
{
    /** The {@code fromSequence} that means the first command that the log still has. */
    static final long FIRST_KEPT = 0;

    private static final int MAX_BATCH = 1024;
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(100);
    private static final long MAX_ITERATION_NS = 200_000_000L;

    private final OrderedLog log;
    private final PrintWriter out;
    private final Consumer<String> complaints;
    private final BooleanSupplier isStopped;
    private final long timeoutNs;
    private final boolean isFollowing;
    private CommandHandler printer;
    /** Null unless the log is a partition of a topic. */
    private BatchLookahead batches;
    /**
     * The number of commands printed. The result of {@code poll} cannot be used for this, because it also counts the
     * duplicates that are skipped on a log that an {@code AtomicAppender} writes to.
     */
    private long printed;
    private long throughSequence;

    /** Ends a poll before a command. A poll's limit is not enough, because a filter skips sequences. */
    private static final class PastTheEnd extends RuntimeException
    {
        private static final long serialVersionUID = 1;
    }

    TailRun(
        final OrderedLog log, final CommandHandler printer, final PrintWriter out, final Consumer<String> complaints,
        final BooleanSupplier isStopped, final long timeoutNs, final boolean isFollowing)
    {
        this.log = log;
        this.printer = (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            if (sequence > throughSequence)
            {
                throw new PastTheEnd();
            }
            printer.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
            printed++;
        };
        this.out = out;
        this.complaints = complaints;
        this.isStopped = isStopped;
        this.timeoutNs = timeoutNs;
        this.isFollowing = isFollowing;
    }

    /** Makes this run print the records of a topic's batches, as if they were stored singly. */
    void expandBatches()
    {
        batches = new BatchLookahead(log, printer);
        printer = batches;
    }

    /**
     * Prints at most {@code limit} commands, starting at {@code fromSequence}, which may be {@link #FIRST_KEPT}.
     * Without {@code --follow}, it stops at {@code endSequence}, the last decided command.
     */
    int run(final long fromSequence, final long limit, final long endSequence) throws InterruptedException
    {
        long from = Math.max(1, fromSequence);
        while (true)
        {
            try (Subscription subscription = log.subscribe(Start.sequence(from), printer))
            {
                return print(subscription, limit, endSequence);
            }
            catch (final LogTruncatedException ex)
            {
                final boolean isPrinted = ex.wantedSequence() > from;
                if (fromSequence != FIRST_KEPT || isPrinted)
                {
                    return reportGap(ex);
                }
                from = ex.firstSequence();
                if (batches != null)
                {
                    batches.reset();
                }
                complaints.accept("the log begins with command " + from + ": earlier commands were truncated");
            }
        }
    }

    /** Like {@link #run}, but from a start that the cluster must look up, such as a time. */
    int runFrom(final Start start, final long limit, final long endSequence) throws InterruptedException
    {
        return withSubscription(() -> log.subscribe(start, printer), open -> print(open, limit, endSequence));
    }

    /**
     * Like {@link #run}, but resumes a named subscription and saves its position.
     *
     * @param start where the subscription starts if its name is new. If null, it starts at {@code fromSequence}; an
     *     existing subscription that is behind that sequence skips to it.
     */
    int runNamed(
        final String name, final Start start, final long fromSequence, final long limit, final long endSequence)
        throws InterruptedException
    {
        final boolean[] isPrinted = new boolean[1];
        // Flush each command (checkError does that), because the subscription's position advances as soon as the
        // handler returns.
        final CommandHandler flushing = (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            printer.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
            if (out.checkError())
            {
                throw new UncheckedIOException(new IOException("the output was closed"));
            }
            isPrinted[0] = true;
        };
        return withSubscription(
            () -> fromSequence != FIRST_KEPT ? log.subscribe(name, fromSequence, flushing) :
                log.subscribe(name, start == null ? Start.oldest() : start, flushing),
            open ->
            {
                final int exitCode = print(open, limit, endSequence);
                if (isPrinted[0] && !isStopped.getAsBoolean() && !open.savePosition(Duration.ofNanos(timeoutNs)))
                {
                    complaints.accept("no leader saved the position of '" + name + "' within " +
                        TimeOption.text(timeoutNs) + ": the next run may repeat commands");
                    return Exit.FINDING;
                }
                return exitCode;
            });
    }

    @FunctionalInterface
    private interface Reading
    {
        int exitCode(Subscription subscription) throws InterruptedException;
    }

    private int withSubscription(final Callable<Subscription> subscribe, final Reading reading)
        throws InterruptedException
    {
        try (Subscription subscription = open(subscribe))
        {
            if (subscription == null && !isStopped.getAsBoolean())
            {
                complaints.accept("the cluster did not find the start within " + TimeOption.text(timeoutNs) +
                    "; run 'synod doctor' to find the cause");
                return Exit.FINDING;
            }
            return subscription == null ? Exit.OK : reading.exitCode(subscription);
        }
        catch (final LogTruncatedException ex)
        {
            return reportGap(ex);
        }
        catch (final SynodException ex)
        {
            complaints.accept(ex.getMessage());
            return Exit.FINDING;
        }
        catch (final UncheckedIOException ex)
        {
            if (!out.checkError())
            {
                throw ex;
            }
            return Exit.OK;
        }
    }

    /**
     * Subscribes on another thread, because subscribing blocks until the cluster has found the start position, and
     * ignores both the timeout and Ctrl-C. Returns null after either; the other thread ends once the log is closed.
     */
    private Subscription open(final Callable<Subscription> subscribe) throws InterruptedException
    {
        final FutureTask<Subscription> opening = new FutureTask<>(subscribe);
        Daemon.start("synod-tail-start", opening);
        for (long leftNs = timeoutNs; leftNs > 0 && !isStopped.getAsBoolean(); leftNs -= MAX_ITERATION_NS)
        {
            try
            {
                return opening.get(Math.min(leftNs, MAX_ITERATION_NS), TimeUnit.NANOSECONDS);
            }
            catch (final TimeoutException ex)
            {
                // The loop checks the timeout and the stop signal.
            }
            catch (final ExecutionException ex)
            {
                throw ex.getCause() instanceof RuntimeException cause ?
                    cause : new IllegalStateException(ex.getCause());
            }
        }
        return null;
    }

    private int reportGap(final LogTruncatedException gap)
    {
        complaints.accept("command " + gap.wantedSequence() + " is no longer in the log, which begins with " +
            gap.firstSequence() + ": use --from " + gap.firstSequence());
        return Exit.FINDING;
    }

    private void poll(final Subscription subscription, final int limit, final long lastDecided)
        throws InterruptedException
    {
        if (batches == null)
        {
            subscription.poll(limit, POLL_TIMEOUT);
        }
        else
        {
            batches.poll(subscription, limit, POLL_TIMEOUT, lastDecided + 1);
        }
    }

    private int print(final Subscription subscription, final long limit, final long endSequence)
        throws InterruptedException
    {
        throughSequence = isFollowing ? Long.MAX_VALUE : endSequence;
        long nowNs = System.nanoTime();
        long servedNs = nowNs;
        boolean isSilenceReported = false;
        while (printed < limit && subscription.nextSequence() <= throughSequence && !isStopped.getAsBoolean())
        {
            final long beforeNs = nowNs;
            nowNs = System.nanoTime();
            // A pause of this process or of its reader does not count toward the timeout.
            servedNs += Math.max(0, nowNs - beforeNs - MAX_ITERATION_NS);
            final long next = subscription.nextSequence();
            final long rest = Math.min(limit - printed, throughSequence - next + 1);
            try
            {
                poll(subscription, (int)Math.min(MAX_BATCH, rest), endSequence);
            }
            catch (final PastTheEnd ex)
            {
                return Exit.OK;
            }
            // Stop if the reader has closed the pipe, as head and less do.
            if (out.checkError())
            {
                return Exit.OK;
            }
            if (subscription.nextSequence() > next || isFollowing && subscription.isServed())
            {
                servedNs = nowNs;
                isSilenceReported = false;
            }
            else if (nowNs - servedNs >= timeoutNs && !isSilenceReported)
            {
                isSilenceReported = true;
                complaints.accept((isFollowing ? "found no member or no leader for " : "received nothing for ") +
                    TimeOption.text(timeoutNs) + ", after sequence " + (subscription.nextSequence() - 1) +
                    (isFollowing ? "; still retrying, run 'synod doctor' to find the cause" : " of " +
                    throughSequence));
                if (!isFollowing)
                {
                    return Exit.FINDING;
                }
            }
        }
        return Exit.OK;
    }
}
