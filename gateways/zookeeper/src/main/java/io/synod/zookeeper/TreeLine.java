// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.security.SecureRandom;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

import org.agrona.collections.Long2ObjectHashMap;

import io.synod.OrderedLog;
import io.synod.tree.Applied;
import io.synod.tree.TreeFollower;
import io.synod.tree.TreeRequest.Origin;
import io.synod.tree.TreeView;

/**
 * Sends commands to the tree, and learns each step of the member beside. So a command has been done when its step is
 * seen here, and all steps before it were. All is done on the thread of the connections, but for what the member calls.
 */
final class TreeLine implements TreeFollower
{
    /** What a step is handed to. */
    interface Listener
    {
        /** Called for each step, before whoever waits for it. */
        void onStep(Applied step);

        /** Steps were missed. */
        void onReplaced();

        /** Called when no further step is there now. */
        void onRest();

        /** The members have taken a command, or it was lost: the line may be full no more. */
        void onRoom();
    }

    /** Waits for the step of a command; null stands for one that may or may not come. */
    interface Waiter extends Consumer<Applied>
    {
    }

    /** Steps that wait hold old parts of the tree in memory. */
    private static final int MAX_UNSEEN = 64;
    /** Well below the 4,096 from which the log blocks whoever sends one more: a few are sent though it is full. */
    static final int MAX_PENDING = 3_000;
    static final int MAX_PENDING_BYTES = 16 << 20;

    private final OrderedLog log;
    private final Executor loop;
    private final Listener listener;
    private final long sender = new SecureRandom().nextLong();
    private final Long2ObjectHashMap<Waiter> waiters = new Long2ObjectHashMap<>();
    /** Empty stands for steps that were missed. */
    private final Queue<Optional<Applied>> steps = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isDue = new AtomicBoolean();
    private volatile boolean isWatching;
    /** Steps of others behind the last one that was told at once. Of the thread that applies them. */
    private int unseen;
    private long number;
    /** Commands that the members do not have yet. */
    private int pending;
    private int pendingBytes;
    private TreeView view;

    TreeLine(final OrderedLog log, final Executor loop, final Listener listener)
    {
        this.log = log;
        this.loop = loop;
        this.listener = listener;
    }

    /** The tree behind the last step that was seen here; null before the first one. */
    TreeView view()
    {
        return view;
    }

    int waiting()
    {
        return waiters.size();
    }

    /** Whether further commands have to wait for {@link Listener#onRoom}. */
    boolean isFull()
    {
        return pending >= MAX_PENDING || pendingBytes >= MAX_PENDING_BYTES;
    }

    /** Sends a command. Those that are sent one after the other are done in that order. */
    void send(final Function<Origin, byte[]> command, final Waiter waiter)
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

    /** Sends a command that makes no step. Runs {@code done} when the members have it, or it was lost. */
    void report(final Function<Origin, byte[]> command, final Runnable done)
    {
        submit(command.apply(new Origin(sender, ++number)), isKnown -> done.run());
    }

    /** Tells whether the members have the command; if not, it may still be done. */
    @SuppressWarnings("FutureReturnValueIgnored") // The listener is told.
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
                onEnd.accept(thrown == null);
                listener.onRoom();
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
        final Waiter waiter = waiters.remove(lost);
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
            if (!isDue.get() && isDue.compareAndSet(false, true))
            {
                execute(this::work);
            }
        }
    }

    /** Whether a client here may wait for a step. If not, the step wakes nobody: it is seen before the next answer. */
    private boolean isAwaited(final Optional<Applied> step)
    {
        return isWatching || step.isEmpty() || step.get().session() != null ||
            step.get().origin() != null && step.get().origin().sender() == sender;
    }

    /** Says whether there are watches, which any step may concern. */
    void watch(final boolean isWatchingNow)
    {
        if (isWatching == isWatchingNow)
        {
            return;
        }
        isWatching = isWatchingNow;
        if (isWatchingNow)
        {
            // Steps that have come just before may have woken nobody.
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
            // The gateway was closed, and so are all connections.
        }
    }

    private void work()
    {
        isDue.set(false);
        catchUp();
        listener.onRest();
    }

    /** Sees all steps that are there. To be called before a client is answered: it may know them from elsewhere. */
    void catchUp()
    {
        for (Optional<Applied> next = steps.poll(); next != null; next = steps.poll())
        {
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

    private void onStep(final Applied step)
    {
        view = step.view();
        listener.onStep(step);
        if (step.origin() != null && step.origin().sender() == sender)
        {
            final Waiter waiter = waiters.remove(step.origin().number());
            if (waiter != null)
            {
                waiter.accept(step);
            }
        }
    }

    /** The steps of some commands may never be seen here. */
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
