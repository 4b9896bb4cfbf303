// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

import io.synod.Attempts;
import io.synod.CommandHandler;
import io.synod.DecodingException;
import io.synod.ErrorPolicy;
import io.synod.ErrorReports;
import io.synod.Listener;
import io.synod.ListenerStatus;
import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;

/** A listener that polls in virtual time, as a task of a simulated process. It has no thread. */
final class SimulatedListener implements Listener
{
    private static final long POLL_INTERVAL_NS = 5 * VirtualWorld.MS;
    private static final int POLL_LIMIT = 64;

    private final VirtualProcess process;
    private final OrderedLog log;
    private final CommandHandler handler;
    private final ErrorReports reports = new ErrorReports(System.Logger.Level.OFF);
    private final Attempts attempts;
    private final Subscription subscription;
    private final CompletableFuture<Void> completion;
    private long handledThrough;
    private boolean isStopped;
    private Throwable failure;

    /** Ends a poll without consuming the current command. */
    private static final class NotNow extends RuntimeException
    {
        private static final long serialVersionUID = 1;
    }

    SimulatedListener(
        final VirtualProcess process, final OrderedLog log, final Start start, final ErrorPolicy policy,
        final CommandHandler handler)
    {
        this.process = process;
        this.log = log;
        this.handler = Objects.requireNonNull(handler, "handler");
        attempts =
            new Attempts(policy, new Attempts.Origin(log.logName(), OptionalInt.empty(), Optional.empty()), reports);
        subscription = log.subscribe(start, this::onCommand);
        completion = process.executor.newFuture();
        process.after(0, this::poll);
    }

    private void poll()
    {
        try
        {
            if (!isStopped)
            {
                subscription.poll(POLL_LIMIT);
                // A filter also advances the position without a command.
                handledThrough = subscription.isServed() ? subscription.nextSequence() - 1 : handledThrough;
            }
        }
        catch (final NotNow ex)
        {
            // The next poll delivers the command again.
        }
        catch (final Throwable ex)
        {
            failure = ex;
            close();
            if (ex instanceof Error)
            {
                // A failed assertion fails the run, even if the program never looks at the listener.
                process.fail(ex);
            }
        }
        if (!isStopped)
        {
            process.after(POLL_INTERVAL_NS, this::poll);
        }
        else
        {
            subscription.close();
            if (failure == null)
            {
                completion.complete(null);
            }
            else
            {
                completion.completeExceptionally(failure);
            }
        }
    }

    private void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        final Attempts.Step step = isStopped ? Attempts.Step.WAIT : attempts.next(process.nowNs());
        if (step == Attempts.Step.STOP)
        {
            LangUtil.rethrowUnchecked(attempts.stopCause());
        }
        if (step == Attempts.Step.WAIT)
        {
            throw new NotNow();
        }
        if (step == Attempts.Step.DELIVER)
        {
            try
            {
                handler.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
                attempts.clear();
            }
            catch (final Exception ex)
            {
                final byte[] command = new byte[length];
                buffer.getBytes(offset, command);
                final boolean isUndecodable = ex instanceof DecodingException bad && bad.sequence() == sequence;
                attempts.onFailure(new Attempts.Failed(sequence, timeNs, command, ex, isUndecodable), process.nowNs());
                throw new NotNow();
            }
        }
        handledThrough = sequence;
    }

    @Override
    public CompletableFuture<Void> completion()
    {
        return completion;
    }

    /** Never waits, because the whole simulation runs on the caller's thread. */
    @Override
    public boolean awaitHandled(final long sequence, final Duration timeout)
    {
        if (handledThrough < sequence && !timeout.isZero())
        {
            throw new SynodException(Reason.MISUSE, "a program in a simulation must not wait for a listener: " +
                "complete a future in the handler instead", failure);
        }
        return handledThrough >= sequence;
    }

    @Override
    public boolean awaitCaughtUp(final Duration timeout)
    {
        throw new SynodException(Reason.MISUSE, "a program in a simulation must not wait for a listener: use lag()");
    }

    @Override
    public CompletableFuture<Long> lag()
    {
        return log.endSequence().thenApply(end ->
        {
            if (failure != null)
            {
                throw new SynodException(Reason.CLOSED, "the listener has stopped: " + failure, failure);
            }
            return Math.max(0, end - nextSequence());
        });
    }

    @Override
    public LogPosition position()
    {
        return subscription.position(log);
    }

    @Override
    public long nextSequence()
    {
        return subscription.nextSequence();
    }

    @Override
    public boolean isServed()
    {
        return !isStopped && subscription.isServed();
    }

    @Override
    public ListenerStatus status()
    {
        return reports.status(isStopped, failure, attempts.failure().stream().toList());
    }

    /** No further command is handled. {@link #completion} completes when the next poll is due. */
    @Override
    public void close()
    {
        isStopped = true;
    }
}
