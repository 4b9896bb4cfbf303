// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import io.synod.client.loop.ClientLoop;

/** What the queues of a client and of its children share: their threads and their memory. Thread-safe. */
final class ClientContext implements AppendFuture.Owner
{
    final ClientLoop loop;
    final Callbacks callbacks;
    /** Only for the loop. */
    final CallbackWakeUps wakeUps;
    final QueueCapacity.Budgets budgets = QueueCapacity.Budgets.ofProcess();
    final Set<Gap> unseenGaps = ConcurrentHashMap.newKeySet();
    /** The ledgers that have commands of a {@link LedgerTracker}. */
    final Set<CommandLedger> holdingLedgers = ConcurrentHashMap.newKeySet();
    private final AtomicInteger waitingCallbacks = new AtomicInteger();
    /** The clients that have a request or a connection. No others are kept, so a dropped log leaks no memory. */
    private final Set<FutureClient> active = ConcurrentHashMap.newKeySet();
    private final BooleanSupplier hasFutures = this::hasFutures;
    private volatile boolean isEnded;
    private volatile Throwable fault;
    /** The sum of the clients' request buffers. Only for the loop. */
    long buffersLength;

    ClientContext(final ClientLoop loop, final Callbacks callbacks)
    {
        this.loop = loop;
        this.callbacks = callbacks;
        wakeUps = new CallbackWakeUps(callbacks::wake, loop::nanoTime);
    }

    void add(final FutureClient client)
    {
        active.add(client);
        if (isEnded)
        {
            client.close(fault);
        }
    }

    void remove(final FutureClient client)
    {
        active.remove(client);
    }

    /** Call this after adding a request. Its future must complete, although the application may never poll. */
    void keepLoopRunning()
    {
        loop.host().runWhile(hasFutures);
    }

    private boolean hasFutures()
    {
        return wakeUps.hasDeferred() || active.stream().anyMatch(FutureClient::hasRequests);
    }

    List<FutureClient> active()
    {
        return List.copyOf(active);
    }

    /** Closes all clients, now and when they become active. {@code reason} is a fault, or null. */
    void end(final Throwable reason)
    {
        // Never write null, which could erase a fault that another thread has just recorded.
        if (reason != null && fault == null)
        {
            fault = reason;
        }
        isEnded = true;
        active.forEach(client -> client.close(fault));
    }

    /** False on the loop, in a continuation, and on an event loop that runs callbacks: requests need these. */
    boolean canWait()
    {
        return !loop.isInside() && !Continuation.isRunning() && (!callbacks.isInside() || CallbackThreads.isCurrent());
    }

    /** Called with 1 before any thread waits for a request to be sent or answered, and with -1 afterwards. */
    @Override
    public void onWaiting(final int change)
    {
        if (CallbackThreads.isCurrent())
        {
            waitingCallbacks.addAndGet(change);
        }
    }

    @Override
    public void onCallbacks(final int answerLength)
    {
        // The future of an administrative call takes no capacity.
    }

    @Override
    public void park(final long maxNs)
    {
        loop.host().park(maxNs);
    }

    @Override
    public void unpark(final Thread waiter)
    {
        if (loop.isInside() && !wakeUps.tryWakeWaiter())
        {
            callbacks.unpark(waiter);
        }
        else
        {
            LockSupport.unpark(waiter);
        }
    }

    /** Whether a callback waits for a request. Requests must then not wait for callbacks. */
    boolean isCallbackWaiting()
    {
        return waitingCallbacks.get() > 0;
    }
}
