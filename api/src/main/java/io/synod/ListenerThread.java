// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.lang.System.Logger.Level;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongUnaryOperator;

import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.support.ListenerLoop;
import io.synod.support.ListenerScheduler;

/** Implements {@link Listener}: polls a subscription to any log, and applies the error policy to its commands. */
final class ListenerThread implements Listener, ListenerLoop.Task
{
    private static final long RECHECK_NS = 50_000_000L;
    private static final Duration WAIT = Duration.ofMillis(500);
    /** For a subscription that ends the wait itself whenever there is something to publish. */
    private static final Duration IDLE_WAIT = Duration.ofHours(1);
    /** Publishes the start position soon, even if no command follows it and the subscription does not end the wait. */
    private static final Duration FIRST_WAIT = Duration.ofMillis(10);
    /** How long to wait for a dead letter in flight. A closing listener also waits, so a restart need not resend it. */
    private static final long DEAD_LETTER_MS = 1000;

    private final OrderedLog log;
    /** Null except in a simulation, where the listener has no thread and must never wait. */
    private final ListenerScheduler scheduler;
    private final CommandHandler handler;
    private final ErrorReports reports;
    private final Attempts attempts;
    private final String description;
    private final Subscription subscription;
    private final boolean returnsOnChange;
    private final ListenerLoop loop;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition progress = lock.newCondition();
    /** Advances before {@link #handledThrough}. */
    private final ReadMark mark = new ReadMark();
    /** Completes once {@link #nextSequence()} is where the listener really reads, or the listener has stopped. */
    private final CompletableFuture<Void> started;
    private volatile boolean isClosing;
    private volatile boolean isServed;
    private volatile long nextSequence;
    /** The last command that was handled or skipped; 0 until the subscription knows where it starts. */
    private final AtomicLong handledThrough = new AtomicLong();
    /** The lowest sequence that a thread in {@link #awaitHandled} waits for. Written under the lock. */
    private volatile long awaited = Long.MAX_VALUE;
    /** Whether the handler is running. It stays true if the handler's failure stops the listener. */
    private boolean isInHandler;
    private boolean hasStarted;

    /** Thrown to end a poll without consuming the current command, which the subscription then delivers again. */
    private static final class RetryLater extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        RetryLater()
        {
            super(null, null, false, false);
        }
    }

    /** Subscribes on the calling thread, and starts the listener's thread. {@code name} may be null. */
    ListenerThread(
        final OrderedLog log, final String name, final Start start, final ErrorPolicy policy,
        final CommandHandler handler)
    {
        this.log = log;
        this.handler = Objects.requireNonNull(handler, "handler");
        scheduler = ForwardingLog.schedulerOf(log);
        started = hasThread() ? new CompletableFuture<>() : scheduler.newFuture();
        reports = new ErrorReports(hasThread() ? Level.ALL : Level.OFF);
        attempts = new Attempts(
            policy, new Attempts.Origin(log.logName(), OptionalInt.empty(), Optional.ofNullable(name)), reports);
        description = name == null ? "the listener" : "the listener '" + name + "'";
        loop = hasThread() ?
            new ListenerLoop(name == null ? "synod-listener" : "synod-listener-" + name, List.of(this)) :
            new ListenerLoop(scheduler, this);
        subscription =
            name == null ? log.subscribe(start, this::onCommand) : log.subscribe(name, start, this::onCommand);
        reports.watch(subscription);
        returnsOnChange = subscription.returnOnChange();
        nextSequence = subscription.nextSequence();
        subscription.advance(mark);
        try
        {
            loop.start();
        }
        catch (final OutOfMemoryError ex)
        {
            subscription.close();
            throw ex;
        }
    }

    private boolean hasThread()
    {
        return scheduler == null;
    }

    private long nowNs()
    {
        return hasThread() ? System.nanoTime() : scheduler.nanoTime();
    }

    private void awaitDeadLetters(final CompletableFuture<?> future)
    {
        if (hasThread())
        {
            future.copy().completeOnTimeout(null, DEAD_LETTER_MS, TimeUnit.MILLISECONDS).join();
        }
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
        if (sequence - 1 > handledThrough.getPlain())
        {
            // A filter has dropped the commands in between.
            subscription.advance(mark);
            publishHandled(sequence - 1);
        }
        publishStarted();
        while (!attempts.isFailing() || isRetryDue())
        {
            try
            {
                handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
                if (attempts.isFailing())
                {
                    attempts.clear();
                }
                break;
            }
            catch (final Throwable ex)
            {
                final byte[] command = new byte[length];
                buffer.getBytes(offset, command);
                final boolean isUndecodable = ex instanceof DecodingException bad && bad.sequence() == sequence;
                attempts.onFailure(new Attempts.Failed(sequence, timeNs, command, ex, isUndecodable), nowNs());
            }
        }
        isInHandler = false;
        mark.advance(sequence + 1, timeNs);
        publishHandled(sequence);
        if (isClosing)
        {
            // Ends this poll.
            subscription.close();
        }
    }

    /** Returns true to retry the failed command, and false to skip it. Throws to leave the command unconsumed. */
    private boolean isRetryDue()
    {
        // While closing, leave the command unconsumed instead of skipping it: the shutdown may have caused the failure.
        Attempts.Step step = isClosing && !attempts.isStopped() && attempts.sending().isEmpty() ?
            Attempts.Step.WAIT : attempts.next(nowNs());
        if (attempts.sending().isPresent())
        {
            awaitDeadLetters(attempts.sending().get());
            step = attempts.next(nowNs());
        }
        if (step == Attempts.Step.STOP)
        {
            LangUtil.rethrowUnchecked(attempts.stopCause());
        }
        if (step == Attempts.Step.WAIT)
        {
            isInHandler = false;
            throw new RetryLater();
        }
        return step == Attempts.Step.DELIVER;
    }

    private void awaitRetry()
    {
        while (hasThread() && !isClosing && !subscription.isClosed() && attempts.waitNs(nowNs()) > 0)
        {
            // Clear any interrupt that the handler has left set, because it would end every sleep immediately.
            Thread.interrupted();
            LockSupport.parkNanos(this, Math.min(RECHECK_NS, attempts.waitNs(nowNs())));
        }
    }

    @Override
    public boolean isClosing()
    {
        return isClosing;
    }

    @Override
    public int poll(final int limit) throws InterruptedException
    {
        try
        {
            final int delivered = hasThread() ? subscription.poll(limit, nextWait()) : pollWithoutWaiting(limit);
            publish(delivered > 0);
            commitDeadLetters();
            return delivered;
        }
        catch (final RetryLater ex)
        {
            publish(true);
            awaitRetry();
            return 0;
        }
    }

    private int pollWithoutWaiting(final int limit)
    {
        if (subscription.isClosed())
        {
            throw new SynodException(Reason.CLOSED, "the subscription or its log was closed");
        }
        return subscription.poll(limit);
    }

    private Duration nextWait()
    {
        if (!hasStarted)
        {
            return FIRST_WAIT;
        }
        return returnsOnChange && isServed && !attempts.awaitsCommit() ? IDLE_WAIT : WAIT;
    }

    /** Only a named listener has such letters. If its position cannot be saved now, the next poll tries again. */
    private void commitDeadLetters() throws InterruptedException
    {
        final long next = nextSequence;
        if (attempts.awaitsCommit() && subscription.savePosition(Duration.ofMillis(hasThread() ? DEAD_LETTER_MS : 0)))
        {
            attempts.onCommitted(next);
        }
    }

    @Override
    public boolean hasHandlerFailed()
    {
        return isInHandler;
    }

    private void publish(final boolean hasRead)
    {
        final long next = subscription.nextSequence();
        subscription.advance(mark);
        nextSequence = next;
        isServed = subscription.isServed();
        // The commands before a stored position count as handled only once the position has proved valid.
        final boolean isValid = !(subscription instanceof DelegatingSubscription resumed) || resumed.isChecked();
        if ((hasRead || isServed) && isValid)
        {
            publishStarted();
        }
        if (hasStarted && next - 1 > handledThrough.getPlain())
        {
            publishHandled(next - 1);
        }
        // A thread that is beginning to wait either sees the progress of this poll, or is seen here.
        VarHandle.fullFence();
        if (handledThrough.getPlain() >= awaited)
        {
            signal();
        }
    }

    private void publishStarted()
    {
        if (!hasStarted)
        {
            hasStarted = true;
            started.complete(null);
        }
    }

    /**
     * Publishes progress without a full memory barrier per command. The signal may therefore miss a waiting thread,
     * until the poll ends or that thread checks again after {@link #RECHECK_NS}.
     */
    private void publishHandled(final long sequence)
    {
        handledThrough.setRelease(sequence);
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

    @Override
    public void release()
    {
        try
        {
            subscription.close();
            awaitDeadLetters(attempts.commitsReported());
        }
        finally
        {
            publish(isInHandler);
            isServed = false;
        }
    }

    @Override
    public void onStopped()
    {
        signal();
        started.complete(null);
        if (loop.failure() != null)
        {
            reports.log(Level.ERROR, description + " has stopped before command " + nextSequence, loop.failure());
        }
    }

    @Override
    public CompletableFuture<Void> completion()
    {
        return loop.completion();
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
                final boolean isStopped = loop.isStopped();
                awaited = Math.min(awaited, sequence);
                if (handledThrough.get() >= sequence && !hasLostItsLog())
                {
                    return true;
                }
                if (isStopped)
                {
                    throw stopped();
                }
                if (loop.isOwnThread())
                {
                    throw new SynodException(Reason.MISUSE, "a handler must not wait for its own listener");
                }
                if (leftNs <= 0)
                {
                    return false;
                }
                refuseWithoutThread();
                final long sliceNs = Math.min(leftNs, RECHECK_NS);
                leftNs -= sliceNs - progress.awaitNanos(sliceNs);
            }
        }
        finally
        {
            lock.unlock();
        }
    }

    private void refuseWithoutThread()
    {
        if (!hasThread())
        {
            throw new SynodException(Reason.MISUSE, "a program in a simulation must not wait for a listener: " +
                "use lag(), or complete a future in the handler");
        }
    }

    /** Whether the sequences that this listener has passed may now belong to other commands. */
    private boolean hasLostItsLog()
    {
        final Throwable failure = loop.failure();
        return failure != null &&
            (Causes.hasReason(failure, Reason.CLUSTER_REPLACED) || Causes.hasReason(failure, Reason.NO_SUCH_LOG));
    }

    private SynodException stopped()
    {
        final Throwable failure = loop.failure();
        return new SynodException(Reason.CLOSED,
            description + " has stopped before command " + nextSequence + (failure == null ? "" : ": " + failure),
            failure);
    }

    @Override
    public boolean awaitCaughtUp(final Duration timeout) throws InterruptedException
    {
        Objects.requireNonNull(timeout, "timeout must not be null");
        refuseWithoutThread();
        final long startNs = System.nanoTime();
        final CompletableFuture<Long> end = withEnd(started, next -> next);
        try
        {
            final long last = end.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS) - 1;
            return awaitHandled(last, timeout.isNegative() ? timeout : timeout.minusNanos(System.nanoTime() - startNs));
        }
        catch (final TimeoutException ex)
        {
            return false;
        }
        catch (final ExecutionException ex)
        {
            throw loop.failure() != null ? stopped() :
                new SynodException(Causes.reasonOf(ex), ex.getCause().getMessage(), ex.getCause());
        }
        finally
        {
            end.cancel(false);
        }
    }

    @Override
    public CompletableFuture<Long> lag()
    {
        // Not on the listener's thread, because the application's callbacks may wait for this listener.
        return withEnd(started.isDone() ? started : started.thenApplyAsync(done -> null),
            next -> Math.max(0, next - nextSequence()));
    }

    /** Applies a function to the end of the log, once that can be compared with this listener's position. */
    private CompletableFuture<Long> withEnd(final CompletableFuture<Void> start, final LongUnaryOperator function)
    {
        if (loop.failure() != null)
        {
            return CompletableFuture.failedFuture(stopped());
        }
        final LogPosition before = position();
        final CompletableFuture<Long> end = log.endSequence();
        final CompletableFuture<Long> result = end.thenCompose(next -> start.thenApply(done ->
        {
            if (loop.failure() != null)
            {
                throw stopped();
            }
            // The lookup can reach a restored cluster before the subscription does.
            if (before.timeNs() != LogPosition.UNKNOWN_TIME && before.nextSequence() > next)
            {
                throw new SynodException(Reason.CLUSTER_REPLACED, description + " has passed commands that the log " +
                    "no longer has, perhaps after a restore from a backup: rebuild its state with a new listener");
            }
            return function.applyAsLong(next);
        }));
        final CompletableFuture<?> unused = result.whenComplete((value, failure) -> end.cancel(false));
        return result;
    }

    @Override
    public LogPosition position()
    {
        return mark.position(log);
    }

    @Override
    public long nextSequence()
    {
        return Math.max(nextSequence, handledThrough.get() + 1);
    }

    @Override
    public boolean isServed()
    {
        return isServed && subscription.stall().isEmpty();
    }

    @Override
    public ListenerStatus status()
    {
        final boolean hasEnded = loop.isStopped();
        final Optional<ListenerStatus.Failure> failure = attempts.failure();
        final Throwable stopping =
            failure.filter(ListenerStatus.Failure::isStopped).map(each -> attempts.stopCause()).orElse(null);
        return reports.status(hasEnded, hasEnded ? loop.failure() : stopping, failure.stream().toList());
    }

    @Override
    public void close()
    {
        isClosing = true;
        if (hasThread() && !loop.isOwnThread())
        {
            // Ends a blocking poll.
            subscription.close();
            loop.awaitCompletion();
        }
    }
}
