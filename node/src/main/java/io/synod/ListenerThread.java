// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

import org.agrona.DirectBuffer;

import io.synod.failure.Reason;

/** A listener: a thread that polls a subscription until it is closed or fails. It works with any log. */
final class ListenerThread implements Listener
{
    private static final int MAX_LIMIT = 1024;
    /** Positions are saved and published between polls, so a slow handler gets fewer commands per poll. */
    private static final long SLOW_POLL_NS = 10_000_000L;
    private static final long RECHECK_NS = 50_000_000L;
    private static final Duration WAIT = Duration.ofMillis(500);

    private final CommandHandler handler;
    private final String description;
    private final Subscription subscription;
    private final Thread thread;
    /** Completes once the subscription is closed; with the failure, or null. Has no application callbacks. */
    private final CompletableFuture<Throwable> stopped = new CompletableFuture<>();
    private final CompletableFuture<Void> completion = new CompletableFuture<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition progress = lock.newCondition();
    private volatile boolean isClosing;
    private volatile boolean isServed;
    private volatile long nextSequence;
    /** 0 until the subscription knows where it starts. */
    private final AtomicLong passedThrough = new AtomicLong();
    /** The lowest sequence that a thread in {@link #awaitHandled} waits for. Written under the lock. */
    private volatile long awaited = Long.MAX_VALUE;
    /** Stays true if the handler throws. */
    private boolean isInHandler;

    private ListenerThread(
        final String name, final Function<CommandHandler, Subscription> subscribe, final CommandHandler handler)
    {
        this.handler = Objects.requireNonNull(handler, "handler");
        description = name == null ? "the listener" : "the listener '" + name + "'";
        thread = new Thread(this::run, name == null ? "synod-listener" : "synod-listener-" + name);
        thread.setDaemon(true);
        subscription = subscribe.apply(this::onCommand);
        nextSequence = subscription.nextSequence();
    }

    /** Subscribes on the calling thread, and starts the listener's thread. The name is null if there is none. */
    static Listener start(
        final String name, final Function<CommandHandler, Subscription> subscribe, final CommandHandler handler)
    {
        final ListenerThread listener = new ListenerThread(name, subscribe, handler);
        try
        {
            listener.thread.start();
        }
        catch (final OutOfMemoryError ex)
        {
            listener.subscription.close();
            throw ex;
        }
        return listener;
    }

    private void onCommand(
        final long sequence,
        final long timeNs,
        final long sessionId,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        isInHandler = true;
        handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
        isInHandler = false;
        pass(sequence);
        if (isClosing)
        {
            // Ends this poll.
            subscription.close();
        }
    }

    private void run()
    {
        Throwable failure = null;
        try (subscription)
        {
            pollUntilClosed();
        }
        catch (final Throwable ex)
        {
            final boolean isLogClosed =
                !isInHandler && ex instanceof SynodException closed && closed.reason() == Reason.CLOSED;
            failure = isLogClosed ? null : ex;
        }
        finally
        {
            finish(failure);
        }
    }

    private void pollUntilClosed() throws InterruptedException
    {
        int limit = 1;
        while (!isClosing)
        {
            final long startNs = System.nanoTime();
            int handed = 0;
            try
            {
                handed = subscription.poll(limit, WAIT);
            }
            catch (final InterruptedException ex)
            {
                // A handler may leave its thread interrupted, which does not stop the listener. It may also throw this
                // exception, in a language that does not check exceptions.
                if (isInHandler)
                {
                    throw ex;
                }
            }
            final boolean isSlow = System.nanoTime() - startNs > SLOW_POLL_NS;
            limit = isSlow ? 1 : handed == limit ? Math.min(2 * limit, MAX_LIMIT) : limit;
            publish(handed > 0);
        }
    }

    private void publish(final boolean hasRead)
    {
        final long next = subscription.nextSequence();
        nextSequence = next;
        isServed = subscription.isServed();
        if ((hasRead || isServed) && next - 1 > passedThrough.getPlain())
        {
            pass(next - 1);
        }
    }

    /** Does without a memory fence per command. A waiter that this misses looks again after {@link #RECHECK_NS}. */
    private void pass(final long sequence)
    {
        passedThrough.setRelease(sequence);
        if (sequence >= awaited)
        {
            signal();
        }
    }

    private void signal()
    {
        lock.lock();
        try
        {
            awaited = Long.MAX_VALUE;
            progress.signalAll();
        }
        finally
        {
            lock.unlock();
        }
    }

    private void finish(final Throwable failure)
    {
        try
        {
            publish(isInHandler);
            isServed = false;
            stopped.complete(failure);
            signal();
            if (failure != null)
            {
                System.getLogger("io.synod").log(
                    Level.ERROR, description + " has stopped before command " + nextSequence, failure);
            }
        }
        finally
        {
            stopped.complete(failure);
            complete(failure);
        }
    }

    private void complete(final Throwable failure)
    {
        if (failure == null)
        {
            completion.complete(null);
        }
        else
        {
            completion.completeExceptionally(failure);
        }
    }

    @Override
    public CompletableFuture<Void> completion()
    {
        return completion;
    }

    @Override
    public boolean awaitHandled(final long sequence, final Duration timeout) throws InterruptedException
    {
        long leftNs = TimeUnit.NANOSECONDS.convert(timeout);
        lock.lockInterruptibly();
        try
        {
            while (true)
            {
                final boolean isStopped = stopped.isDone();
                awaited = Math.min(awaited, sequence);
                if (passedThrough.get() >= sequence)
                {
                    return true;
                }
                if (isStopped)
                {
                    throw new SynodException(Reason.CLOSED, description + " has stopped before command " +
                        nextSequence + (stopped.join() == null ? "" : ": " + stopped.join()), stopped.join());
                }
                if (Thread.currentThread() == thread)
                {
                    throw new SynodException(Reason.MISUSE, "a handler must not wait for its own listener");
                }
                if (leftNs <= 0)
                {
                    return false;
                }
                final long sliceNs = Math.min(leftNs, RECHECK_NS);
                leftNs -= sliceNs - progress.awaitNanos(sliceNs);
            }
        }
        finally
        {
            lock.unlock();
        }
    }

    @Override
    public long nextSequence()
    {
        return Math.max(nextSequence, passedThrough.get() + 1);
    }

    @Override
    public boolean isServed()
    {
        return isServed;
    }

    @Override
    public void close()
    {
        isClosing = true;
        if (Thread.currentThread() != thread)
        {
            // Ends a blocking poll.
            subscription.close();
            complete(stopped.join());
        }
    }
}
