// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.synod.Appender;
import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.UnknownOutcomeException;
import io.synod.simulation.ProgramHost;
import io.synod.testkit.PartialLog;

/**
 * The log of a simulated process whose way to the cluster fails when the process says so: answers come later and later,
 * then nothing gets through to the cluster, and after some seconds all is well again. So the last renewals of a lease
 * are known late, and others get what the process has had as soon as the cluster may give it to them.
 */
final class FadingLog extends PartialLog
{
    private static final long MS = 1_000_000L;
    private static final long MAX_LATE_NS = 1_200 * MS;
    /** Requests wait from some moment between these on. */
    private static final int MIN_FADING_MS = 1_000;
    private static final int MAX_FADING_MS = 2_500;
    private static final long FAILING_NS = 5_000 * MS;
    /** What may become of a command: it never arrives, or it is done and nobody hears of it. */
    private static final int LOST = 0;
    private static final int ANSWER_LOST = 1;

    private final ProgramHost host;
    private final int lostEach;
    private long fadesNs;
    private long stopsNs;
    private long isBackNs;
    /** What is sent first arrives first. */
    private long lastAnswerNs;

    /**
     * The links are good at first. One in {@code lostEach} commands has an unknown outcome, because its session has
     * ended; 0 for none.
     */
    FadingLog(final ProgramHost host, final int lostEach)
    {
        this.host = host;
        this.lostEach = lostEach;
        isBackNs = nowNs();
        lastAnswerNs = nowNs();
    }

    private long nowNs()
    {
        return host.clock().nanoTime();
    }

    /** Begins to fail, unless it does so already. */
    void fade()
    {
        if (nowNs() >= isBackNs)
        {
            host.tell("has links that fail");
            fadesNs = nowNs();
            stopsNs = fadesNs + MS * (MIN_FADING_MS + host.random().nextInt(MAX_FADING_MS - MIN_FADING_MS));
            isBackNs = fadesNs + FAILING_NS;
        }
    }

    /** From now on nothing gets through to the cluster, for some seconds. */
    void cut()
    {
        fadesNs = nowNs();
        stopsNs = fadesNs;
        isBackNs = fadesNs + FAILING_NS;
    }

    private CompletableFuture<Void> send()
    {
        return nowNs() >= stopsNs && nowNs() < isBackNs ? until(isBackNs) : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<byte[]> comeBack(final byte[] answer)
    {
        final long lateNs = nowNs() < isBackNs ? Math.min(MAX_LATE_NS, nowNs() - fadesNs) : 0;
        lastAnswerNs = Math.max(lastAnswerNs + 1, nowNs() + lateNs);
        return until(lastAnswerNs).thenApply(nothing -> answer);
    }

    private CompletableFuture<Void> until(final long timeNs)
    {
        final CompletableFuture<Void> over = new CompletableFuture<>();
        if (timeNs <= nowNs())
        {
            over.complete(null);
        }
        else
        {
            final Future<?> unused =
                host.executor().schedule(() -> over.complete(null), timeNs - nowNs(), TimeUnit.NANOSECONDS);
        }
        return over;
    }

    @Override
    public CompletableFuture<byte[]> submit(final byte[] command)
    {
        final int fate = lostEach == 0 ? -1 : host.random().nextInt(2 * lostEach);
        if (fate == LOST)
        {
            return CompletableFuture.failedFuture(unknown());
        }
        return send().thenCompose(nothing -> host.log().submit(command)).thenCompose(answer ->
            fate == ANSWER_LOST ? CompletableFuture.failedFuture(unknown()) : comeBack(answer));
    }

    private static UnknownOutcomeException unknown()
    {
        return new UnknownOutcomeException("the session has ended");
    }

    @Override
    public CompletableFuture<byte[]> query(final byte[] query, final Consistency consistency)
    {
        return send().thenCompose(nothing -> host.log().query(query, consistency)).thenCompose(this::comeBack);
    }

    @Override
    public CompletableFuture<Long> append(final byte[] command)
    {
        return host.log().append(command);
    }

    @Override
    public Appender newAppender()
    {
        return host.log().newAppender();
    }

    @Override
    public Subscription subscribe(final long fromSequence, final CommandHandler handler)
    {
        return host.log().subscribe(Start.sequence(fromSequence), handler);
    }

    @Override
    public void close()
    {
        host.log().close();
    }
}
