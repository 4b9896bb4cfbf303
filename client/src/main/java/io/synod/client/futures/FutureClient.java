// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

import io.synod.client.AdminRequests;
import io.synod.client.ClientCore;
import io.synod.client.loop.AdminCall;
import io.synod.client.loop.LoopTask;
import io.synod.client.loop.RemoteClient;
import io.synod.client.loop.WaitCause;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.support.QueueMemory;
import io.synod.transport.client.StartFound;

/**
 * Serves the future-based API of one log or producer: its commands, queries and administrative calls. They share one
 * connection, until a fault ends this client. Any thread may add requests, and the loop sends them. A client that stays
 * idle closes its session and its connection, and costs nothing until its next request.
 */
public final class FutureClient extends LoopTask
{
    /** The linger time of a client that connects without a request, and stays connected. */
    static final long FOREVER = Long.MAX_VALUE;

    private static final long END_LOOKUP_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final WaitCause SLOW_CALLBACKS = new WaitCause(Reason.TIMED_OUT, "the client sends nothing while " +
        "earlier responses wait for their callbacks. Make the callbacks faster, or raise " + QueueMemory.PROPERTY);

    private final RemoteClient.Opener opener;
    private final long lingerNs;
    private final ClientContext context;
    /** Separate queues, so that a query that waits for a later command does not block that command. */
    private final RequestQueue commands;
    private final RequestQueue queries;
    private final AdminQueue adminCalls = new AdminQueue();
    /** Whether the context lists this client as active; stays true after it has ended. */
    private final AtomicBoolean isListed = new AtomicBoolean();
    /** Null while this is idle. */
    private volatile RemoteClient client;
    private volatile boolean isClosed;

    // Used only by the loop.
    private boolean hasFailedRequests;
    private long usedNs;
    private int bufferLength;

    FutureClient(
        final RemoteClient.Opener opener, final long lingerNs, final ClientContext context, final CommandLedger ledger)
    {
        super(context.loop);
        this.opener = opener;
        this.lingerNs = lingerNs;
        this.context = context;
        commands = new RequestQueue(context, ledger, this::waitCause, this::wake);
        queries = new RequestQueue(context, ledger, this::waitCause, this::wake);
    }

    void wake()
    {
        list();
        signal();
        context.keepLoopRunning();
    }

    private void list()
    {
        if (!isListed.get() && isListed.compareAndSet(false, true))
        {
            context.add(this);
        }
    }

    public RequestQueue commands()
    {
        return commands;
    }

    public RequestQueue queries()
    {
        return queries;
    }

    /** Why requests are waiting. */
    public WaitCause waitCause()
    {
        if (commands.isBackedUp() || queries.isBackedUp())
        {
            return SLOW_CALLBACKS;
        }
        final RemoteClient started = client;
        return started == null ? WaitCause.CONNECTING : started.waitCause();
    }

    /** Whether a fault has stopped this client, so that another can be started. */
    boolean hasEnded()
    {
        return commands.hasFailed();
    }

    /**
     * Runs an administrative call on the loop. Cancelling the future ends the call. The loop completes the future, so
     * the application must get none that depends on it: even an asynchronous stage passes a failure on at once.
     */
    public CompletableFuture<Void> call(final AdminCall call)
    {
        final CompletableFuture<Void> over = adminCalls.add(call);
        wake();
        return over;
    }

    /**
     * Runs an administrative call for the application. As with a command, the future's callbacks do not run on the
     * loop. Completing the future ends the call.
     *
     * @param result returns the result when the call is over, or throws.
     */
    @SuppressWarnings("FutureReturnValueIgnored")
    public <T> CompletableFuture<T> call(final AdminCall call, final Supplier<T> result)
    {
        final AppendFuture<T> future = new AppendFuture<>(context, this::waitCause);
        final CompletableFuture<Void> over = call(call);
        future.whenComplete((value, failure) -> over.cancel(false));
        over.thenApply(done -> result.get()).whenComplete((value, failure) ->
        {
            future.settle(value, Causes.unwrap(failure));
            context.callbacks.add(future);
            context.callbacks.wake();
        });
        return future;
    }

    public CompletableFuture<Long> endSequence()
    {
        final AtomicLong end = new AtomicLong();
        return call(new AdminCall(
            requests -> requests.ask(AdminRequests.LEADER, END_LOOKUP_INTERVAL_NS,
                (outbox, nonce) -> outbox.sendAskStart(nonce, StartFound.END_OF_LOG, ""), StartFound.class,
                (memberId, found) -> end.accumulateAndGet(found.sequence(), Math::max) != 0),
            connection -> end.get() != 0), end::get);
    }

    /**
     * Fails all requests that were not sent, now and in future. The loop then fails those that were sent, and closes
     * the session. {@code fault} is null if the log is closed without one.
     */
    void close(final Throwable fault)
    {
        refuse(fault);
        isClosed = true;
        signal();
    }

    private void refuse(final Throwable fault)
    {
        commands.close(fault);
        queries.close(fault);
        adminCalls.close(fault);
    }

    // Called by the loop.

    @Override
    protected void onTime(final long nowNs)
    {
        client.core().onTime(nowNs, commands, queries);
    }

    @Override
    protected int work(final long nowNs)
    {
        if (isClosed)
        {
            return end(nowNs);
        }
        usedNs = hasRequests() ? nowNs : usedNs;
        final boolean isWanted = lingerNs == FOREVER || hasRequests();
        if (client != null && (client.isClosing() || !isWanted && nowNs - usedNs >= lingerNs) && !tryLeave(nowNs))
        {
            return 0;
        }
        if (client == null && !isWanted)
        {
            unlist();
            return 0;
        }
        if (client == null)
        {
            use(opener.open(this));
            onTime(nowNs);
        }
        return serve(nowNs);
    }

    private int serve(final long nowNs)
    {
        final ClientCore core = client.core();
        commands.refuseAfterGap();
        core.pause(commands.isBackedUp(), queries.isBackedUp());
        final int sent = commands.send(core.obstacle()) + queries.send(core.queries().obstacle());
        client.onCommandsWaiting(!commands.isResting());
        final int workCount = sent + adminCalls.work(client) + client.work(nowNs);
        context.wakeUps.afterPoll(commands.isBackedUp() || queries.isBackedUp());
        // Each buffer has grown to hold its largest burst. Together they must not fill the memory.
        if (context.buffersLength - bufferLength > QueueMemory.bytes())
        {
            core.trim();
        }
        countBuffer(core.bufferLength());
        return workCount;
    }

    private void countBuffer(final int length)
    {
        context.buffersLength += length - bufferLength;
        bufferLength = length;
    }

    boolean hasRequests()
    {
        return !(commands.isResting() && queries.isResting() && adminCalls.isResting());
    }

    private void use(final RemoteClient connection)
    {
        client = connection;
        commands.sendOver(connection);
        queries.sendOver(connection);
    }

    private boolean tryLeave(final long nowNs)
    {
        // No later visit may come to wake the callback thread.
        context.wakeUps.flush();
        if (!client.tryClose(nowNs))
        {
            return false;
        }
        use(null);
        countBuffer(0);
        return true;
    }

    private void unlist()
    {
        context.remove(this);
        isListed.set(false);
        if (hasRequests())
        {
            // A request was added while this client still counted as listed.
            list();
        }
    }

    private int end(final long nowNs)
    {
        failRequests();
        if (client != null && !tryLeave(nowNs))
        {
            return 0;
        }
        forget();
        finish();
        return 1;
    }

    private void failRequests()
    {
        if (!hasFailedRequests)
        {
            commands.end();
            queries.end();
            hasFailedRequests = true;
        }
    }

    private void forget()
    {
        isListed.set(true);
        context.remove(this);
    }

    @Override
    protected boolean isBusy()
    {
        return hasRequests() || client.isClosing() || context.wakeUps.hasDeferred();
    }

    @Override
    protected void onOpenFailure(final Throwable failure)
    {
        fail(failure);
    }

    @Override
    protected void onFailure(final Throwable failure)
    {
        // It is no fault if the log is closed.
        refuse(Causes.reasonOf(failure) == Reason.CLOSED && loop.fault() == null ? null : failure);
        failRequests();
        use(null);
        countBuffer(0);
        forget();
        // If no thread can be started, this throws, and the loop repeats this method.
        context.wakeUps.flush();
    }
}
