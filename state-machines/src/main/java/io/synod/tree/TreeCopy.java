// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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
import io.synod.tree.TreeRequest.Position;

/**
 * Copies the tree into a process without a member, and goes on with each step. It asks one member at a time, and the
 * next one if that is lost. A command once a second says that the tree is copied, and shows how far the copy should be.
 * All is done on one thread.
 */
@Internal
public final class TreeCopy implements AutoCloseable
{
    private static final long RETRY_MS = 100;
    private static final long PAUSE_MS = 5;
    /** Without news, members hold an answer back for longer, unless they are asked too much. */
    private static final long HELD_BACK_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_AGE_MS = 4_000;

    private final OrderedLog log;
    private final ScheduledExecutorService loop;
    private final NanoClock clock;
    private final long maxAgeNs;
    private final CopiedTree copy = new CopiedTree();
    private final CompletableFuture<Void> found = new CompletableFuture<>();
    private boolean isClosed;
    private boolean isFollowing;
    /** Of the last query: answers to earlier ones are not wanted any more. */
    private long asked;
    /** The member that is asked must have this command. */
    private long leastSequence;
    /** The last one that a command has made, and when that was sent. */
    private long stepToReach = Long.MAX_VALUE;
    private long sentNs;
    /** The copy has all that had happened then. */
    private long currentNs;

    /**
     * Copies nothing yet. The log takes the tree's own commands and queries, and stays open. The loop runs one task at
     * a time, and the clock is monotonic.
     */
    public TreeCopy(final OrderedLog log, final ScheduledExecutorService loop, final NanoClock clock)
    {
        this(log, loop, clock, MAX_AGE_MS);
    }

    /** With another time after which a copy is too old. */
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
     * Begins to copy, and tells the follower each step. {@link TreeFollower#onReplaced} is called when the copy becomes
     * whole, and when it stops being whole.
     */
    public void start(final TreeFollower follower)
    {
        execute(() ->
        {
            copy.follow(follower);
            ask();
        });
    }

    /** Done when a leader has answered; failed if the members have no tree, or this process no right to it. */
    public CompletableFuture<Void> found()
    {
        return found;
    }

    /** Whether the copy shows all but what has happened in the last seconds. Call this on the loop. */
    public boolean isCurrent()
    {
        return copy.isWhole() && clock.nanoTime() - currentNs < maxAgeNs;
    }

    /** The {@link TreeMachine#clusterVersion} of the member that answered last. Call this on the loop. */
    public int clusterVersion()
    {
        return copy.clusterVersion();
    }

    /** Ends all. The loop may end after this. */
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
            // The loop has ended, and this with it.
        }
    }

    private void later(final long delayMs, final Runnable task)
    {
        if (!isClosed)
        {
            final var unused = loop.schedule(task, delayMs, TimeUnit.MILLISECONDS);
        }
    }

    /** Asks, and hands over the answer unless it comes too late. */
    private <T> void call(final Supplier<CompletableFuture<T>> query, final BiConsumer<T, Throwable> next)
    {
        CompletableFuture<T> answer;
        try
        {
            answer = query.get();
        }
        catch (final RuntimeException ex)
        {
            // This process has no right to ask, or the log was closed.
            found.completeExceptionally(ex);
            answer = CompletableFuture.failedFuture(ex);
        }
        final var unused = answer.whenComplete((value, ex) -> execute(() ->
        {
            if (!isClosed)
            {
                next.accept(value, ex instanceof CompletionException && ex.getCause() != null ? ex.getCause() : ex);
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
                onAnswer(answer, ex, clock.nanoTime() - askedNs < HELD_BACK_NS);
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
            // Only now is it sure that there is a tree. Members without one must not get commands for it.
            isFollowing = true;
            follow();
        }
        checkReached();
        if (kind == CopyQuery.NOT_KEPT || kind == CopyQuery.GONE || kind == CopyQuery.NO_NEWS && wasSoon)
        {
            later(PAUSE_MS, this::ask);
        }
        else
        {
            ask();
        }
    }

    /** The cluster may have been replaced, and have fewer commands. */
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
            // This command makes a step, so that was another cluster, and the query may wait for its commands.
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
        if (copy.isWhole() && copy.step() >= stepToReach)
        {
            currentNs = sentNs;
        }
    }
}
