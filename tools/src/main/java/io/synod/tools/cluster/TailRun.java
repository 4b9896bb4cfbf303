// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.PrintWriter;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Subscription;

/**
 * Prints the commands of a log up to an end, which may be far away. {@code out} says when its reader is gone, and
 * {@code timeoutNs} is the longest time without a member that serves.
 */
record TailRun(
    OrderedLog log,
    CommandHandler printer,
    PrintWriter out,
    Consumer<String> complaints,
    BooleanSupplier isStopped,
    long timeoutNs,
    boolean isFollowing)
{
    /** Starts with the first command that the log still has. */
    static final long FIRST_KEPT = 0;

    private static final int AT_ONCE = 1024;
    private static final long MAX_PARK_NS = 1_000_000;
    private static final long LONGEST_STEP_NS = 200_000_000L;

    /**
     * Prints at most {@code limit} commands from a sequence on, which may be {@link #FIRST_KEPT}. Unless it follows, it
     * ends at {@code endSequence}, the last command that is decided.
     */
    int run(final long fromSequence, final long limit, final long endSequence)
    {
        long from = Math.max(1, fromSequence);
        while (true)
        {
            final long wanted = limit < Long.MAX_VALUE - from ? from + limit - 1 : Long.MAX_VALUE;
            try (Subscription subscription = log.subscribe(from, printer))
            {
                return print(subscription, isFollowing ? wanted : Math.min(endSequence, wanted));
            }
            catch (final LogTruncatedException ex)
            {
                final long first = ex.firstSequence();
                final boolean isPrinted = ex.wantedSequence() > from;
                if (fromSequence != FIRST_KEPT || isPrinted)
                {
                    complaints.accept("command " + ex.wantedSequence() +
                        " is no longer in the log, which begins with " + first + ": use --from " + first);
                    return Exit.FINDING;
                }
                from = first;
                complaints.accept("the log begins with command " + from + ": earlier commands were truncated");
            }
        }
    }

    private int print(final Subscription subscription, final long throughSequence)
    {
        final IdleStrategy idle = new BackoffIdleStrategy(10, 10, 1_000, MAX_PARK_NS);
        long nowNs = System.nanoTime();
        long servedNs = nowNs;
        boolean isSilenceTold = false;
        while (subscription.nextSequence() <= throughSequence && !isStopped.getAsBoolean())
        {
            final long beforeNs = nowNs;
            nowNs = System.nanoTime();
            // A pause of this process or of its reader does not count for the timeout.
            servedNs += Math.max(0, nowNs - beforeNs - LONGEST_STEP_NS);
            final long rest = throughSequence - subscription.nextSequence() + 1;
            final int handed = subscription.poll((int)Math.min(AT_ONCE, rest));
            // Stop if the reader has closed the pipe, as head and less do.
            if (out.checkError())
            {
                return Exit.OK;
            }
            if (handed > 0 || isFollowing && subscription.isServed())
            {
                servedNs = nowNs;
                isSilenceTold = false;
            }
            else if (nowNs - servedNs >= timeoutNs && !isSilenceTold)
            {
                isSilenceTold = true;
                complaints.accept((isFollowing ? "no member has responded for " : "received nothing for ") +
                    TimeOption.text(timeoutNs) + ", after sequence " + (subscription.nextSequence() - 1) +
                    (isFollowing ? "; still retrying, run 'synod doctor' to find the cause" : " of " +
                    throughSequence));
                if (!isFollowing)
                {
                    return Exit.FINDING;
                }
            }
            idle.idle(handed);
        }
        return Exit.OK;
    }
}
