// SPDX-License-Identifier: Apache-2.0
package io.synod.client.logs;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.synod.Dependent;
import io.synod.LogOptions;
import io.synod.SynodException;
import io.synod.client.AdminRequests;
import io.synod.client.futures.Callbacks;
import io.synod.client.futures.LogFutures;
import io.synod.client.loop.AdminCall;
import io.synod.client.loop.ClientLoop;
import io.synod.client.loop.LogRoute;
import io.synod.client.sharing.RingBudget;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.handle.Handle;
import io.synod.handle.OpenHandles;
import io.synod.protocol.Ballot;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.keys.Party;

/** The loop, futures and open handles of one client or node, which all of its logs share. Thread-safe. */
public final class LogConnector
{
    /** How long an idle connection stays open. Closing and reopening its session would cost two log entries. */
    static final long LINGER_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long SEARCH_NS = TimeUnit.MILLISECONDS.toNanos(200);
    /**
     * The time that {@link Dependent}s get for finishing their work before the connections close. It is shorter than
     * the timeout of the shutdown hook ({@code AtExit}). A limit is needed because a handler may be waiting for a
     * request that ends only when the connections close.
     */
    private static final long HANDOVER_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long HANDLERS_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * The settings of the client or node that owns the connector.
     *
     * @param name the name of the client or node in error messages.
     * @param nearest the member in this process, or {@link io.synod.client.Members#NOBODY}.
     */
    public record Owner(String name, Party party, boolean hasCredentials, int nearest, int maxCommandLength)
    {
    }

    final Owner owner;
    final ClientLoop loop;
    final RingBudget rings;
    /** Serves the future-based API of the main log. */
    final LogFutures futures;
    private final LogAccess main;
    private final AtomicBoolean isSearching = new AtomicBoolean();
    private final List<Dependent> dependents = new CopyOnWriteArrayList<>();
    private final OpenHandles handles = new OpenHandles();
    private final ReentrantLock closing = new ReentrantLock();
    private volatile boolean isClosed;
    private volatile boolean areHandlesClosed;
    private volatile boolean areCommandsAbandoned;

    public LogConnector(final Owner owner, final ClientLoop loop, final Callbacks callbacks)
    {
        this(owner, loop, callbacks, RingBudget.OF_PROCESS);
    }

    /** For a client that is not the JVM's, such as a simulated one. Its subscriptions have their own memory limit. */
    public LogConnector(final Owner owner, final ClientLoop loop, final Callbacks callbacks, final RingBudget rings)
    {
        this.owner = owner;
        this.loop = loop;
        this.rings = rings;
        main = new LogAccess(this);
        futures = new LogFutures(loop, callbacks, main::connect, this::refuseIfEnded);
        // Search by requesting statuses. Each one lists the nodes, and the loop then connects to the new nodes.
        loop.searchNodesWith(() -> askNodes(isSearching, statuses -> {}));
    }

    public ClientLoop loop()
    {
        return loop;
    }

    public LogAccess main()
    {
        return main;
    }

    /**
     * Opens a named log without sending anything. The log is usable until the client or node closes, or its route
     * fails. The connection that serves its futures closes after {@code lingerNs} without a request.
     */
    public NamedLogAccess open(final LogRoute route, final LogOptions options, final long lingerNs)
    {
        route.belongTo(loop);
        return new NamedLogAccess(this, route, options.machine().orElse(null), lingerNs);
    }

    /** Waits until {@code leaderBallot} is not {@link Ballot#NONE}. Returns false if the timeout expires first. */
    public boolean awaitLeader(final LongSupplier leaderBallot, final Duration timeout) throws InterruptedException
    {
        final long timeoutNs = TimeUnit.NANOSECONDS.convert(timeout);
        final long startNs = loop.nanoTime();
        refuseIfEnded();
        while (leaderBallot.getAsLong() == Ballot.NONE)
        {
            if (loop.nanoTime() - startNs >= timeoutNs)
            {
                return false;
            }
            if (Thread.interrupted())
            {
                throw new InterruptedException();
            }
            loop.host().park(TimeUnit.MILLISECONDS.toNanos(1));
            refuseIfEnded();
        }
        return true;
    }

    public void refuseIfEnded()
    {
        refuseIfClosed();
        final Throwable fault = loop.fault();
        if (fault != null)
        {
            throw new SynodException(
                Reason.FAULTED, owner.name() + " has stopped because of a fault: " + fault.getMessage(), fault);
        }
    }

    /**
     * Asks the members of the main log for their status, unless the caller's previous request is still running.
     *
     * @param isAsking   true while the caller's request is running.
     * @param onStatuses gets the statuses that have arrived after a short time, by member id.
     */
    void askNodes(final AtomicBoolean isAsking, final Consumer<Map<Integer, MemberStatus>> onStatuses)
    {
        if (!isAsking.compareAndSet(false, true))
        {
            return;
        }
        final Map<Integer, MemberStatus> statuses = new ConcurrentSkipListMap<>();
        final long startNs = loop.nanoTime();
        try
        {
            final CompletableFuture<Void> unused = futures.client().call(new AdminCall(
                requests -> requests.ask(AdminRequests.ALL, SEARCH_NS, RequestOutbox::sendAskStatus,
                    MemberStatus.class, (memberId, status) ->
                    {
                        statuses.put(memberId, status);
                        return true;
                    }),
                client -> !client.core().admin().isWaiting() || loop.nanoTime() - startNs >= SEARCH_NS))
                .whenComplete((nothing, failure) ->
                {
                    isAsking.set(false);
                    onStatuses.accept(statuses);
                });
        }
        catch (final SynodException ex)
        {
            // The client is closing, which ends its requests.
        }
    }

    /** Registers a handle for {@link #close}. It is closed even if another thread is closing the log concurrently. */
    public <T extends Handle> T register(final T handle)
    {
        handles.add(handle);
        if (isClosed)
        {
            handle.close();
            refuseIfClosed();
        }
        return handle;
    }

    /** As {@link #register}, for a handle with a connection. Closes it and throws if the channels cannot be opened. */
    <T extends Handle> T registerConnected(final T handle)
    {
        register(handle);
        try
        {
            loop.awaitOpen();
            return handle;
        }
        catch (final Throwable ex)
        {
            handle.close();
            throw ex;
        }
    }

    /** Called when a handle has released its resources. */
    public void remove(final Handle handle)
    {
        handles.remove(handle);
        closeLoopIfUnused();
    }

    /** A handler that closes the log keeps its own handle, and so the loop, until it returns. */
    private void closeLoopIfUnused()
    {
        if (areHandlesClosed && handles.isEmpty())
        {
            loop.close();
        }
    }

    private void closeHandles()
    {
        try
        {
            handles.closeAll();
        }
        finally
        {
            areHandlesClosed = true;
            closeLoopIfUnused();
        }
    }

    /** Makes {@link #close} close the dependent first. Returns an action that cancels the registration. */
    public Runnable closeFirst(final Dependent dependent)
    {
        dependents.add(dependent);
        return () -> dependents.remove(dependent);
    }

    private void closeDependents(final long timeoutNs)
    {
        final long deadlineNs = System.nanoTime() + timeoutNs;
        dependents.forEach(Dependent::beginClose);
        dependents.forEach(dependent -> dependent.finishClose(deadlineNs));
    }

    public void refuseIfClosed()
    {
        if (isClosed)
        {
            throw new SynodException(Reason.CLOSED, owner.name() + " was closed");
        }
    }

    /** True once {@link #close} has begun. */
    public boolean isClosed()
    {
        return isClosed;
    }

    /**
     * Waits for the queued commands, and closes {@link #futures}, all handles and then {@code rest}, which may be null.
     * Throws afterward if commands were not stored. Later calls only wait until all is closed.
     */
    public void close(final AutoCloseable rest)
    {
        Closing.closeAll(this::handOver, () -> flushAndRelease(rest), this::awaitHandlers);
    }

    /** Makes {@link #close} neither wait for commands nor report them. */
    public void abandonCommands()
    {
        areCommandsAbandoned = true;
        handles.abandonCommands();
    }

    private boolean isHandling()
    {
        return handles.isHandling() || futures.isInCallback();
    }

    private void handOver()
    {
        if (!isClosed)
        {
            closeDependents(HANDOVER_NS);
        }
    }

    private void flushAndRelease(final AutoCloseable rest)
    {
        if (!isHandling())
        {
            closing.lock();
        }
        else if (!closing.tryLock())
        {
            // Do not wait for the lock, because the thread that is closing the log may be waiting for this handler.
            return;
        }
        try
        {
            if (!isClosed)
            {
                final Runnable report = areCommandsAbandoned ? () -> {} : flush();
                isClosed = true;
                Closing.closeAll(futures, report::run, this::closeHandles, rest);
            }
        }
        finally
        {
            closing.unlock();
        }
    }

    private Runnable flush()
    {
        handles.beginFlush();
        return futures.flushAll();
    }

    private void awaitHandlers()
    {
        if (!isHandling())
        {
            // A handler skips these waits, as it would wait for itself. Its connection closes when it returns.
            handles.awaitReleased();
            closeDependents(HANDLERS_NS);
            futures.awaitCallbacks();
        }
    }
}
