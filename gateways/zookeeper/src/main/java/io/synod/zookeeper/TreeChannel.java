// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.security.SecureRandom;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

import org.agrona.collections.Long2ObjectHashMap;

import io.synod.OrderedLog;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.support.QueueMemory;
import io.synod.tree.Applied;
import io.synod.tree.TreeFollower;
import io.synod.tree.TreeRequest.Origin;
import io.synod.tree.TreeView;

/**
 * Sends commands to the replicated tree, and receives every <em>step</em>: the update of the tree by one command that
 * the local member has applied. A command is complete once its step has been processed here, after all earlier steps.
 * Everything runs on the connection thread, except the {@link TreeFollower} methods, which the member calls.
 */
final class TreeChannel implements TreeFollower
{
    interface Listener
    {
        /** Called for each step, before the callback of the step's command. */
        void onStep(Applied step);

        /** Called when steps were missed, because the tree was replaced, for example by a snapshot. */
        void onReplaced();

        /** Called when all available steps have been delivered. */
        void onBatchEnd();

        /** Called when a command was decided or lost, so that there may be capacity for another. */
        void onCapacity();
    }

    /** This many queued steps wake the connection thread, because each retains an old version of the tree. */
    private static final int MAX_UNSEEN = 64;
    private static final long RECHECK_MS = 10;
    /**
     * The limit on undecided commands. At 4,096 of them, submitting to the log would block. The margin is for the few
     * commands that ignore this limit.
     */
    static final int MAX_PENDING = 3_000;
    /** Likewise, half of the bytes at which submitting would block. */
    static final int MAX_PENDING_BYTES = (int)Math.min(16 << 20, QueueMemory.bytes() / 4);

    private final OrderedLog log;
    private final Executor loop;
    private final Listener listener;
    private final long sender = new SecureRandom().nextLong();
    private final Long2ObjectHashMap<Consumer<Applied>> waiters = new Long2ObjectHashMap<>();
    /** The steps that have not been processed yet. An empty element means that steps were missed. */
    private final Queue<Optional<Applied>> steps = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isWakeUpPending = new AtomicBoolean();
    private volatile boolean isWatching;
    /** The steps queued since the connection thread was last woken. Only the applying thread uses this. */
    private int unseen;
    private long number;
    /** Commands that are not decided yet. */
    private int pending;
    private int pendingBytes;
    private TreeView view;
    private BooleanSupplier isConfirmed = () -> true;

    TreeChannel(final OrderedLog log, final Executor loop, final Listener listener)
    {
        this.log = log;
        this.loop = loop;
        this.listener = listener;
    }

    /**
     * Holds back the steps of this gateway's commands while the local tree may differ from the other members'. Every
     * connection begins with such a command, so no client sees that tree. Call this before the first step.
     */
    void holdUntil(final BooleanSupplier isTreeConfirmed)
    {
        isConfirmed = isTreeConfirmed;
    }

    /** The tree after the last step that was seen here; null before the first one. */
    TreeView view()
    {
        return view;
    }

    int waiting()
    {
        return waiters.size();
    }

    /** Whether further commands have to wait for {@link Listener#onCapacity}. */
    boolean isFull()
    {
        return pending >= MAX_PENDING || pendingBytes >= MAX_PENDING_BYTES;
    }

    /**
     * Sends a command, and passes its step to {@code waiter}. The waiter gets null if the outcome is unknown. Commands
     * are applied in the order of the calls.
     */
    void send(final Function<Origin, byte[]> command, final Consumer<Applied> waiter)
    {
        final Origin origin = new Origin(sender, ++number);
        waiters.put(origin.number(), waiter);
        submit(command.apply(origin), isKnown ->
        {
            if (!isKnown)
            {
                giveUp(origin.number());
            }
        });
    }

    /** Sends a command that causes no step. Runs {@code done} when it is decided or lost. */
    void report(final Function<Origin, byte[]> command, final Runnable done)
    {
        submit(command.apply(new Origin(sender, ++number)), isKnown -> done.run());
    }

    /**
     * Submits a command, and passes true to {@code onEnd} if it was decided. False means that the outcome is unknown:
     * the command may still be applied.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The callback handles both outcomes.
    private void submit(final byte[] command, final Consumer<Boolean> onEnd)
    {
        try
        {
            final CompletableFuture<Void> taken = log.submitWithoutAnswer(command);
            final int length = command.length;
            pending++;
            pendingBytes += length;
            taken.whenComplete((nothing, thrown) -> execute(() ->
            {
                pending--;
                pendingBytes -= length;
                // The substitute for a refused command causes a step too, which has the error for the client.
                onEnd.accept(thrown == null || Causes.hasReason(thrown, Reason.LIMIT_REACHED) ||
                    Causes.hasReason(thrown, Reason.NOT_PERMITTED));
                listener.onCapacity();
            }));
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            onEnd.accept(false);
        }
        catch (final IllegalStateException ex)
        {
            // The log was closed.
            onEnd.accept(false);
        }
    }

    private void giveUp(final long lost)
    {
        final Consumer<Applied> waiter = waiters.remove(lost);
        if (waiter != null)
        {
            waiter.accept(null);
        }
    }

    @Override
    public void onApplied(final Applied step)
    {
        add(Optional.of(step));
    }

    @Override
    public void onReplaced()
    {
        add(Optional.empty());
    }

    private void add(final Optional<Applied> step)
    {
        steps.add(step);
        if (isAwaited(step) || ++unseen == MAX_UNSEEN)
        {
            unseen = 0;
            if (!isWakeUpPending.get() && isWakeUpPending.compareAndSet(false, true))
            {
                execute(this::work);
            }
        }
    }

    /** Whether a local client may be waiting for this step. Other steps can wait until the next response is due. */
    private boolean isAwaited(final Optional<Applied> step)
    {
        return isWatching || step.isEmpty() || step.get().session() != null || isOwn(step.get());
    }

    private boolean isOwn(final Applied step)
    {
        return step.origin() != null && step.origin().sender() == sender;
    }

    /** Sets whether there are any watches. If so, every step wakes the connection thread. */
    void watch(final boolean isWatchingNow)
    {
        if (isWatching == isWatchingNow)
        {
            return;
        }
        isWatching = isWatchingNow;
        if (isWatchingNow)
        {
            // Process any steps that were queued just before the flag was set, and so did not wake the thread.
            execute(this::work);
        }
    }

    void execute(final Runnable task)
    {
        try
        {
            loop.execute(task);
        }
        catch (final RejectedExecutionException ex)
        {
            // The gateway is closed, and so are all its connections.
        }
    }

    private void work()
    {
        isWakeUpPending.set(false);
        catchUp();
        listener.onBatchEnd();
    }

    /**
     * Processes all queued steps. Call this before responding to a client, because the client may already have seen
     * their effects on another server.
     */
    void catchUp()
    {
        for (Optional<Applied> next = steps.peek(); next != null; next = steps.peek())
        {
            if (next.isPresent() && isOwn(next.get()) && !isConfirmed.getAsBoolean())
            {
                workLater();
                return;
            }
            steps.remove();
            if (next.isPresent())
            {
                onStep(next.get());
            }
            else
            {
                replace();
            }
        }
    }

    private void workLater()
    {
        if (isWakeUpPending.compareAndSet(false, true))
        {
            CompletableFuture.delayedExecutor(RECHECK_MS, TimeUnit.MILLISECONDS, this::execute).execute(this::work);
        }
    }

    private void onStep(final Applied step)
    {
        view = step.view();
        listener.onStep(step);
        if (isOwn(step))
        {
            final Consumer<Applied> waiter = waiters.remove(step.origin().number());
            if (waiter != null)
            {
                waiter.accept(step);
            }
        }
    }

    /** Fails all waiters, because their steps may have been missed. */
    private void replace()
    {
        listener.onReplaced();
        final long[] all = waiters.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
        for (final long waiting : all)
        {
            giveUp(waiting);
        }
    }
}
