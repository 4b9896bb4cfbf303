// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import org.agrona.concurrent.NanoClock;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.annotation.Internal;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.tree.TreeRequest.Position;

/**
 * Keeps a copy of the ZooKeeper-style tree in a process that runs no member. It queries one member at a time, and fails
 * over to the next. Once a second it submits a <em>follow</em> command, which makes the members keep retaining steps
 * ({@link Applied} updates). The command's result also shows which step the copy should have reached. Everything runs
 * on one thread, the <em>loop</em>.
 */
@Internal
public final class TreeCopy implements AutoCloseable
{
    private static final long RETRY_MS = 100;
    private static final long PAUSE_MS = 5;
    /**
     * An "unchanged" response that arrives sooner than this makes the copy pause before its next query. Members
     * normally delay such a response for longer, unless they have too many queries.
     */
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_AGE_MS = 4_000;

    private final OrderedLog log;
    private final ScheduledExecutorService loop;
    private final NanoClock clock;
    private final long maxAgeNs;
    private final CopiedTree copy = new CopiedTree();
    private final CompletableFuture<Void> found = new CompletableFuture<>();
    private boolean isClosed;
    private boolean isFollowing;
    /** The number of the latest query. Responses to earlier queries are ignored. */
    private long asked;
    /** The sequence that a member must have applied before it may answer the next query; 0 for any. */
    private long leastSequence;
    /**
     * The step that the latest follow command produced. That command was sent at {@code sentNs}, so a copy that reaches
     * this step is current as of that time.
     */
    private long stepToReach = Long.MAX_VALUE;
    private long sentNs;
    /** The copy includes everything that happened before this time. */
    private long currentNs;

    /**
     * Creates a copy, but does not start it. The log must accept the tree's commands and queries, and is not closed by
     * this class. The loop must run one task at a time, and the clock must be monotonic.
     */
    public TreeCopy(final OrderedLog log, final ScheduledExecutorService loop, final NanoClock clock)
    {
        this(log, loop, clock, MAX_AGE_MS);
    }

    TreeCopy(
        final OrderedLog log, final ScheduledExecutorService loop, final NanoClock clock, final long maxAgeMs)
    {
        this.log = log;
        this.loop = loop;
        this.clock = clock;
        maxAgeNs = TimeUnit.MILLISECONDS.toNanos(maxAgeMs);
        currentNs = clock.nanoTime() - maxAgeNs;
    }

    /**
     * Starts copying, and passes each step to the given listener. {@link TreeFollower#onReplaced} is called when the
     * copy becomes complete, and when a complete copy is discarded.
     */
    public void start(final TreeFollower follower)
    {
        execute(() ->
        {
            copy.follow(follower);
            ask();
        });
    }

    /** Completes when a leader has responded. Fails if the members run no tree, or deny this process access. */
    public CompletableFuture<Void> found()
    {
        return found;
    }

    /** Whether the copy is complete and at most a few seconds stale. Call this on the loop. */
    public boolean isCurrent()
    {
        return copy.isComplete() && clock.nanoTime() - currentNs < maxAgeNs;
    }

    /** Stops copying. The loop may be shut down afterwards. */
    @Override
    public void close()
    {
        execute(() -> isClosed = true);
    }

    private void execute(final Runnable task)
    {
        try
        {
            loop.execute(task);
        }
        catch (final RejectedExecutionException ex)
        {
            // The loop has shut down, so copying has stopped too.
        }
    }

    private void later(final long delayMs, final Runnable task)
    {
        if (!isClosed)
        {
            final var unused = loop.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        }
    }

    /** Sends a request and passes its outcome to {@code next} on the loop, unless the copy is closed by then. */
    private <T> void call(final Supplier<CompletableFuture<T>> query, final BiConsumer<T, Throwable> next)
    {
        CompletableFuture<T> answer;
        try
        {
            answer = query.get();
        }
        catch (final RuntimeException ex)
        {
            // This process lacks the rights, or the log was closed.
            found.completeExceptionally(ex);
            answer = CompletableFuture.failedFuture(ex);
        }
        final var unused = answer.whenComplete((value, ex) -> execute(() ->
        {
            if (!isClosed)
            {
                next.accept(value, Causes.unwrap(ex));
            }
        }));
    }

    private void ask()
    {
        if (isClosed)
        {
            return;
        }
        final long number = ++asked;
        final long askedNs = clock.nanoTime();
        final Consistency consistency = leastSequence == 0 ? Consistency.LOCAL : Consistency.atLeast(leastSequence);
        call(() -> log.queryAsync(copy.query(), consistency), (answer, ex) ->
        {
            if (number == asked)
            {
                onAnswer(answer, ex, clock.nanoTime() - askedNs < DELAY_NS);
            }
        });
    }

    private void onAnswer(final byte[] answer, final Throwable ex, final boolean wasSoon)
    {
        if (ex != null)
        {
            onFailure(ex);
            return;
        }
        final int kind;
        try
        {
            kind = copy.take(answer);
        }
        catch (final MalformedRecordException noTree)
        {
            onFailure(new SynodException(Reason.NO_STATE_MACHINE, "the members host no ZooKeeper tree", noTree));
            return;
        }
        leastSequence = copy.sequence();
        if (!isFollowing)
        {
            // Start sending follow commands only now that the tree is known to exist. Members without a tree must not
            // receive its commands.
            isFollowing = true;
            follow();
        }
        checkReached();
        if (kind == CopyQuery.NOT_KEPT || kind == CopyQuery.GONE || kind == CopyQuery.UNCHANGED && wasSoon)
        {
            later(PAUSE_MS, this::ask);
        }
        else
        {
            ask();
        }
    }

    /** Retries a query. Drops the minimum sequence, which a cluster restored from a backup may not have reached. */
    private void onFailure(final Throwable ex)
    {
        leastSequence = 0;
        if (ex instanceof IllegalStateException)
        {
            found.completeExceptionally(ex);
        }
        later(RETRY_MS, this::ask);
    }

    private void follow()
    {
        if (isClosed)
        {
            return;
        }
        final long before = copy.step();
        final long nowNs = clock.nanoTime();
        call(() -> log.submitAsync(TreeRequest.follow()), (answer, ex) ->
        {
            later(TimeUnit.NANOSECONDS.toMillis(maxAgeNs) / 4, this::follow);
            if (ex == null)
            {
                found.complete(null);
                onFollowed(before, Position.read(answer).step(), nowNs);
            }
        });
    }

    private void onFollowed(final long before, final long step, final long commandNs)
    {
        if (step <= before)
        {
            // A follow command always adds a step. If the copy had that step before the command was sent, it is a copy
            // of another cluster. Start over with a new query, because the pending query may be waiting for a sequence
            // number of that other cluster.
            copy.forget();
            leastSequence = 0;
            ask();
        }
        stepToReach = step;
        sentNs = commandNs;
        checkReached();
    }

    private void checkReached()
    {
        if (copy.isComplete() && copy.step() >= stepToReach)
        {
            currentNs = sentNs;
        }
    }
}
