// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import org.agrona.concurrent.SystemNanoClock;

/** What the queues of a client and of its children share: their threads and their memory. Thread-safe. */
final class ClientContext
{
    final Callbacks callbacks;
    /** Only for the polling thread. */
    final CallbackWakeUps wakeUps;
    final QueueCapacity.Budgets budgets;
    final Set<Gap> unseenGaps = ConcurrentHashMap.newKeySet();
    /** The ledgers that have commands of a {@link LedgerTracker}. */
    final Set<CommandLedger> holdingLedgers = ConcurrentHashMap.newKeySet();
    private final AtomicInteger waitingCallbacks = new AtomicInteger();
    private volatile Thread poller;

    ClientContext(final Callbacks callbacks)
    {
        this(callbacks, QueueCapacity.Budgets.ofProcess());
    }

    ClientContext(final Callbacks callbacks, final QueueCapacity.Budgets budgets)
    {
        this.callbacks = callbacks;
        wakeUps = new CallbackWakeUps(callbacks::wake, SystemNanoClock.INSTANCE);
        this.budgets = budgets;
    }

    /** Called by the polling thread before it polls for the first time. */
    void onPolling()
    {
        poller = Thread.currentThread();
    }

    boolean isPolling()
    {
        return Thread.currentThread() == poller;
    }

    /** False on the polling thread, which may be an event loop, because only it completes requests. */
    boolean canWait()
    {
        return !isPolling() && (!callbacks.isInside() || CallbackThreads.isCurrent());
    }

    /** Called with 1 before any thread waits for a request to be sent or answered, and with -1 afterwards. */
    void onWaiting(final int change)
    {
        if (CallbackThreads.isCurrent())
        {
            waitingCallbacks.addAndGet(change);
        }
    }

    /** Whether a callback waits for a request. Requests must then not wait for callbacks. */
    boolean isCallbackWaiting()
    {
        return waitingCallbacks.get() > 0;
    }
}
