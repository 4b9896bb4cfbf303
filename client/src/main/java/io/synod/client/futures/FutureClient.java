// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentTerminationException;

import io.synod.client.AdminRequests;
import io.synod.client.aeron.AdminCall;
import io.synod.client.aeron.RemoteClient;
import io.synod.client.aeron.WaitCause;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.support.QueueMemory;
import io.synod.transport.client.StartFound;

/**
 * Serves the future-based API of one log: its commands, queries and administrative calls. They share one connection,
 * until a fault ends this client. Any thread may add requests, and one thread polls. The client of the main log also
 * polls its <i>children</i>, which are the clients of named logs and producers.
 */
public final class FutureClient implements Agent, AutoCloseable
{
    private static final long END_LOOKUP_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final WaitCause SLOW_CALLBACKS = new WaitCause(Reason.TIMED_OUT, "the client sends nothing while " +
        "earlier responses wait for their callbacks. Make the callbacks faster, or raise " + QueueMemory.PROPERTY);

    private final Supplier<RemoteClient> clients;
    private final ClientContext context;
    /** Separate queues, so that a query that waits for a later command does not block that command. */
    private final RequestQueue commands;
    private final RequestQueue queries;
    private final AdminQueue adminCalls = new AdminQueue();
    /** Empty unless this is the client of the main log. */
    final ChildClients children = new ChildClients(this::wake);
    private final Polled polled;
    /** Null before the start, and while this is an idle child. */
    private volatile RemoteClient client;
    /** Whether there is nothing to do, so that the thread may sleep for a while. */
    private volatile boolean isResting;

    /** Starts polling. {@code start} makes a thread poll this client. */
    FutureClient(
        final Supplier<RemoteClient> clients,
        final Function<FutureClient, Polled> start,
        final ClientContext context,
        final CommandLedger ledger)
    {
        this.clients = clients;
        this.context = context;
        commands = new RequestQueue(context, ledger, this::waitCause, this::wake);
        queries = new RequestQueue(context, ledger, this::waitCause, this::wake);
        polled = start.apply(this);
    }

    private void wake()
    {
        polled.wake();
    }

    public RequestQueue commands()
    {
        return commands;
    }

    public RequestQueue queries()
    {
        return queries;
    }

    boolean isResting()
    {
        return isResting;
    }

    private WaitCause waitCause()
    {
        if (commands.isBackedUp() || queries.isBackedUp())
        {
            return SLOW_CALLBACKS;
        }
        final RemoteClient started = client;
        return started == null ? WaitCause.CONNECTING : started.waitCause();
    }

    void onError(final Throwable error)
    {
        final boolean isWrapped = error instanceof AgentTerminationException && error.getCause() != null;
        final Throwable cause = isWrapped ? error.getCause() : error;
        // It is no fault if the log is closed before the polling thread has connected.
        end(client == null && Causes.reasonOf(cause) == Reason.CLOSED ? null : cause);
    }

    /** Rejects unsent and future requests. Does not wait for the polling thread. */
    void end(final Throwable fault)
    {
        commands.close(fault);
        queries.close(fault);
        adminCalls.close(fault);
        children.end(fault);
    }

    /** Whether a fault has stopped this client, so that another can be started. */
    boolean hasEnded()
    {
        return commands.hasFailed() || polled.hasFailed();
    }

    /** Runs an administrative call on the polling thread. Cancelling the future ends the call. */
    public CompletableFuture<Void> call(final AdminCall call)
    {
        final CompletableFuture<Void> over = adminCalls.add(call);
        polled.wake();
        return over;
    }

    /**
     * Runs an administrative call for the application. As with a command, the future's callbacks do not run on the
     * polling thread. Completing the future ends the call.
     *
     * @param result returns the result when the call is over, or throws.
     */
    @SuppressWarnings("FutureReturnValueIgnored")
    <T> CompletableFuture<T> call(final AdminCall call, final Supplier<T> result)
    {
        final AppendFuture<T> future = new AppendFuture<>(AppendFuture.Owner.NONE, this::waitCause);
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
     * Fails all requests that were not sent; those that were sent but not acknowledged have an unknown outcome. Does
     * not wait for callbacks.
     */
    @Override
    public void close()
    {
        end(null);
        polled.close();
    }

    @Override
    public void onStart()
    {
        context.onPolling();
        client = clients.get().polledAfterOffers();
        commands.sendOver(client);
        queries.sendOver(client);
    }

    @Override
    public int doWork()
    {
        client.core().pause(commands.isBackedUp(), queries.isBackedUp());
        // Requests are offered before the poll, which transmits them.
        final int sent = commands.send(client.obstacle()) + queries.send(client.queryObstacle()) + children.work();
        client.onCommandsWaiting(!commands.isResting());
        final int workCount = sent + client.poll(commands, queries) + adminCalls.work(client);
        commands.afterPoll();
        context.wakeUps.afterPoll(commands.isBackedUp() || queries.isBackedUp());
        final boolean isAtRest = workCount == 0 && !hasRequests() && children.isResting();
        if (isAtRest != isResting)
        {
            isResting = isAtRest;
        }
        return workCount;
    }

    /** Whether a request is unsent or in flight. Only the polling thread may call this and the next six methods. */
    boolean hasRequests()
    {
        return !(commands.isResting() && queries.isResting() && adminCalls.isResting());
    }

    /** Whether the thread may sleep this long: no work is pending here or in a child, and keep-alives stay on time. */
    boolean maySleep(final long sleepNs)
    {
        return !hasRequests() && children.isResting() && sleepNs <= client.times().keepAliveIntervalNs() / 4;
    }

    boolean isStarted()
    {
        return client != null;
    }

    /** The size of the connection's request buffer in bytes, which has grown to hold the largest burst. */
    int bufferLength()
    {
        return client == null ? 0 : client.core().bufferLength();
    }

    /** Frees the request buffer, if it is empty. */
    void trim()
    {
        client.core().trim();
    }

    /** Gives up the connection, which the caller must close. {@link #onStart} opens another one. */
    RemoteClient release()
    {
        final RemoteClient released = client;
        client = null;
        commands.sendOver(null);
        queries.sendOver(null);
        return released;
    }

    /** Fails all requests, because nothing is polled any more. */
    void failRequests()
    {
        commands.end();
        queries.end();
        adminCalls.close(null);
    }

    @Override
    public void onClose()
    {
        failRequests();
        children.prepareClose();
        // Close the connections last, because that waits briefly for the leaders.
        CloseHelper.closeAll(children::close, client);
    }

    @Override
    public String roleName()
    {
        return "synod-futures";
    }
}
