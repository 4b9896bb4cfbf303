// SPDX-License-Identifier: Apache-2.0
package io.synod.services.client;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

import io.synod.Dependent;
import io.synod.OrderedLog;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.contract.EncodedCall;
import io.synod.services.contract.PresenceCommands;
import io.synod.services.contract.ServiceInterface;
import io.synod.services.events.EventQuery;
import io.synod.support.Causes;

/**
 * Has the methods of {@code Presence}. Its renewals wait for capacity like any command, on a thread that the client's
 * presences share.
 */
public class HeldPresence implements Dependent
{
    private static final System.Logger LOG = System.getLogger(HeldPresence.class.getName());
    private static final ServiceStub<PresenceCommands> STUB =
        new ServiceStub<>(PresenceCommands.class, ServiceInterface.PRESENCE);
    private static final SecureRandom TOKENS = new SecureRandom();
    private static final long CLOSE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RETRY_MS = 100;

    private final OrderedLog log;
    private final ScheduledExecutorService thread;
    private final String name;
    private final long token = TOKENS.nextLong();
    private final Duration expiresAfter;
    private final long intervalMs;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final AtomicBoolean isClosing = new AtomicBoolean();

    protected HeldPresence(
        final OrderedLog log, final ScheduledExecutorService thread, final String name, final Duration expiresAfter)
    {
        this.log = log;
        this.thread = thread;
        this.name = name;
        this.expiresAfter = expiresAfter;
        intervalMs = TimeUnit.MILLISECONDS.convert(expiresAfter) / 3;
    }

    /** Blocks until the service knows, and starts the renewals. */
    public void hold(final Duration timeout)
    {
        Waits.unchecked(send(encodeHold(name, token, expiresAfter)), timeout, "holdPresence", true);
        final Runnable unregister = log.closeFirst(this);
        final CompletableFuture<?> unused = ended.whenComplete((done, failure) -> unregister.run());
        later(this::renew, intervalMs);
    }

    public static EncodedCall encodeHold(final String name, final long token, final Duration expiresAfter)
    {
        EventQuery.keyBytes(name);
        final long timeoutMs = TimeUnit.MILLISECONDS.convert(expiresAfter);
        if (timeoutMs < PresenceCommands.MIN_TIMEOUT_MS || timeoutMs > PresenceCommands.MAX_TIMEOUT_MS)
        {
            throw new IllegalArgumentException("expiresAfter=" + expiresAfter + " must be from 1 second to 1 hour");
        }
        return STUB.recordAction(commands -> commands.hold(name, token, timeoutMs));
    }

    public static EncodedCall encodeRelease(final String name, final long token)
    {
        return STUB.recordAction(commands -> commands.release(name, token));
    }

    private CompletableFuture<Object> send(final EncodedCall call)
    {
        return call.send(log, call.request(), null, STUB.responses.completionOf(call, (value, sequence) -> value));
    }

    private void later(final Runnable task, final long delayMs)
    {
        final Future<?> unused = thread.schedule(task, delayMs, TimeUnit.MILLISECONDS);
    }

    private void renew()
    {
        if (!isClosing.get())
        {
            submit(STUB.recordAction(commands -> commands.renew(name, token)), this::onRenewed);
        }
    }

    private void onRenewed(final Object isHeld, final Throwable failure)
    {
        if (Boolean.TRUE.equals(isHeld))
        {
            later(this::renew, intervalMs);
        }
        else if (isTransient(failure))
        {
            later(this::renew, RETRY_MS);
        }
        else if (isClosing.compareAndSet(false, true))
        {
            onLost(failure);
        }
    }

    private void onLost(final Throwable failure)
    {
        if (Causes.hasReason(failure, Reason.CLOSED))
        {
            ended.complete(null);
            return;
        }
        final SynodException lost = new SynodException(Reason.LOCK_LOST, "a presence has ended, because " +
            (failure == null ? "it was not renewed in time" : "a renewal has failed") + ": hold a new one",
            Causes.unwrapAll(failure));
        LOG.log(System.Logger.Level.WARNING, lost.getMessage(), lost.getCause());
        ended.completeExceptionally(lost);
    }

    private static boolean isTransient(final Throwable failure)
    {
        return Causes.reasonOf(failure).isTransient();
    }

    private void submit(final EncodedCall call, final BiConsumer<Object, Throwable> next)
    {
        try
        {
            final CompletableFuture<?> unused = send(call).whenComplete(next);
        }
        catch (final RuntimeException ex)
        {
            next.accept(null, ex);
        }
    }

    public CompletableFuture<Void> completion()
    {
        return ended.copy();
    }

    public void close()
    {
        beginClose();
        finishClose(System.nanoTime() + CLOSE_NS);
    }

    @Override
    public void beginClose()
    {
        if (isClosing.compareAndSet(false, true))
        {
            later(this::release, 0);
        }
    }

    private void release()
    {
        submit(encodeRelease(name, token), (done, failure) ->
        {
            if (isTransient(failure) && !ended.isDone())
            {
                later(this::release, RETRY_MS);
            }
            else
            {
                ended.complete(null);
            }
        });
    }

    @Override
    public void finishClose(final long deadlineNs)
    {
        try
        {
            ended.get(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        catch (final ExecutionException | TimeoutException ex)
        {
            LOG.log(System.Logger.Level.DEBUG, "a presence was not released, and expires instead", ex);
        }
        ended.complete(null);
    }
}
