// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.synod.Appender;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.client.AdminRequests;
import io.synod.client.ClientCore;
import io.synod.client.PositionSaver;
import io.synod.client.StartFinder;
import io.synod.client.futures.FutureClient;
import io.synod.client.futures.LogFutures;
import io.synod.client.loop.AdminCall;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.WaitCause;
import io.synod.failure.Reason;
import io.synod.protocol.ConfigException;
import io.synod.support.Causes;
import io.synod.transport.client.StartFound;

/** Looks up where a subscription starts, blocking. All its requests share one connection and one deadline. */
final class StartLookup implements AutoCloseable
{
    private final LogAccess access;
    private final ClientLoop loop;
    private final LogFutures calls;
    private final Start start;
    private final Duration timeout;
    private final long beganNs;
    private boolean isWaiting;

    /** One request, which runs on the loop. */
    @FunctionalInterface
    private interface Step<T>
    {
        /** Sends the request. The returned supplier has null until the result is known. */
        Supplier<T> begin(ClientCore core);
    }

    StartLookup(final LogAccess access, final Start start, final Duration timeout)
    {
        this.access = access;
        loop = access.connector.loop;
        calls = access.takeLookups();
        this.start = start;
        this.timeout = timeout;
        beganNs = loop.nanoTime();
    }

    StartFound findEnd(final String name)
    {
        return find(finder -> finder.findEnd(AdminRequests.LEADER, name));
    }

    long findTime(final int memberId, final long timeNs)
    {
        return find(finder -> finder.findTime(memberId, timeNs)).sequence();
    }

    private StartFound find(final Consumer<StartFinder> request)
    {
        return run(core ->
        {
            final StartFinder finder = new StartFinder(core);
            request.accept(finder);
            return () -> finder.isDone() ? finder.result() : null;
        });
    }

    /** Saves a position. A refusal is ignored here, because the subscription asks again and reports it. */
    void save(final String name, final long sequence)
    {
        save(saver -> saver.save(name, sequence));
    }

    /** As {@link #save(String, long)}, for {@link PositionSaver#saveStart}. */
    void saveStart(final String name, final long sequence, final long timeNs)
    {
        save(saver -> saver.saveStart(name, sequence, timeNs));
    }

    private void save(final Consumer<PositionSaver> request)
    {
        run(core ->
        {
            final PositionSaver saver = new PositionSaver(core);
            request.accept(saver);
            return () -> saver.isWaiting() ? null : saver;
        });
    }

    private <T> T run(final Step<T> step)
    {
        final AtomicReference<Supplier<T>> request = new AtomicReference<>();
        final AtomicReference<T> result = new AtomicReference<>();
        await(new AdminCall(requests -> {}, client ->
        {
            result.set(request.updateAndGet(begun -> begun == null ? step.begin(client.core()) : begun).get());
            return result.get() != null || client.core().obstacle() == Appender.UNSUPPORTED;
        }));
        if (result.get() == null)
        {
            throw failure(Reason.UNSUPPORTED, WaitCause.OUTDATED_MEMBERS.text());
        }
        return result.get();
    }

    private void await(final AdminCall call)
    {
        try
        {
            if (Thread.interrupted())
            {
                throw new InterruptedException();
            }
            isWaiting = true;
            final FutureClient client = calls.client();
            final CompletableFuture<Void> over = client.call(call);
            if (!loop.await(over, timeout.toNanos() - (loop.nanoTime() - beganNs)))
            {
                throw timedOut(client.waitCause());
            }
            over.get();
            isWaiting = false;
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            throw failure(Reason.INTERRUPTED, "the thread was interrupted");
        }
        catch (final ExecutionException ex)
        {
            if (ex.getCause().getCause() instanceof ConfigException invalid)
            {
                throw invalid;
            }
            throw new SynodException(Causes.reasonOf(ex),
                "cannot subscribe from " + start + ": " + ex.getCause().getMessage(), ex.getCause());
        }
    }

    private SynodException timedOut(final WaitCause cause)
    {
        // If no cause is known, report NO_LEADER. A leader that was just cut off from the other members still looks
        // healthy to its clients.
        final Reason reason = cause.reason() == Reason.TIMED_OUT ? Reason.NO_LEADER : cause.reason();
        return failure(reason, "no result within " + timeout.toSeconds() + " s: " + cause.text());
    }

    private SynodException failure(final Reason reason, final String cause)
    {
        return new SynodException(reason, "cannot subscribe from " + start + ": " + cause);
    }

    @Override
    public void close()
    {
        if (isWaiting || !access.offerLookups(calls))
        {
            calls.close();
        }
    }
}
