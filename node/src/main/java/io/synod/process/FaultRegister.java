// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.status.AtomicCounter;

import io.synod.support.Daemon;

/**
 * Records the first fault in any of a node's threads. That fault stops all threads. This class logs it, and runs the
 * registered actions.
 * <p>
 * The fault may be that memory has run out, or that the error log cannot be written. So the failing thread records the
 * fault without allocating. A helper thread, which was started in advance, starts the actions. It also logs the fault
 * if the failing thread could not. It retries both steps for a few seconds, as memory may become available.
 */
final class FaultRegister implements AutoCloseable
{
    /**
     * The number of pieces in the heap reserve, which is released at the first fault. Small pieces are easier to
     * allocate than one large array.
     */
    private static final int RESERVE_PIECES = 8;
    private static final int RESERVE_PIECE_LENGTH = 128 << 10;

    private static final int MAX_TRIES = 250;
    private static final long BETWEEN_TRIES_NS = 20_000_000L;

    private final ErrorHandler errorLog;
    private final AtomicCounter errorCounter;
    private final String threadName;
    private final Thread thread;
    private final HeapFault heapFault = new HeapFault();
    private final MappingFault mappingFault = new MappingFault();
    private final AtomicReference<Throwable> first = new AtomicReference<>();
    private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();
    /** Never read: it exists only to be released. */
    private volatile byte[][] unusedReserve = new byte[RESERVE_PIECES][RESERVE_PIECE_LENGTH];
    private volatile boolean isLogged;
    private volatile boolean isClosed;

    /** The error log may throw. Actions run on threads named {@code threadName}. */
    FaultRegister(final ErrorHandler errorLog, final AtomicCounter errorCounter, final String threadName)
    {
        this.errorLog = errorLog;
        this.errorCounter = errorCounter;
        this.threadName = threadName;
        thread = new Daemon(threadName).newThread(this::run);
    }

    /** Call this before the threads that may have a fault are started. */
    void start()
    {
        thread.start();
    }

    /** Handles an error that has stopped any of the threads. Never throws. */
    void onError(final Throwable error)
    {
        final Throwable fault = error instanceof OutOfMemoryError ? heapFault :
            MappingFault.isAbout(error) ? mappingFault : error;
        if (first.compareAndSet(null, fault))
        {
            unusedReserve = null;
            if (fault != error)
            {
                fault.initCause(error);
            }
            isLogged = log(fault);
            LockSupport.unpark(thread);
        }
        else if (fault != first.get())
        {
            log(fault);
        }
    }

    /** Returns false if logging failed. */
    private boolean log(final Throwable fault)
    {
        try
        {
            errorLog.onError(new AgentTerminationException(fault));
            errorCounter.increment();
            return true;
        }
        catch (final Throwable ex)
        {
            // Ignored: the original fault is what matters.
            return false;
        }
    }

    /** The first fault; null if there is none. */
    Throwable fault()
    {
        return first.get();
    }

    /** Runs an action once, when there is a fault. */
    void onFault(final Runnable action)
    {
        actions.add(action);
        if (first.get() != null)
        {
            runActions();
        }
    }

    private void run()
    {
        while (first.get() == null && !isClosed)
        {
            LockSupport.park(this);
        }
        if (first.get() != null)
        {
            runActions();
            for (int i = 0; i < MAX_TRIES && !isLogged; i++)
            {
                LockSupport.parkNanos(BETWEEN_TRIES_NS);
                isLogged = log(first.get());
            }
        }
    }

    private void runActions()
    {
        for (Runnable action = actions.poll(); action != null; action = actions.poll())
        {
            start(action);
        }
    }

    /** Each action gets a separate thread, because it may wait for the thread that had the fault. */
    private void start(final Runnable action)
    {
        for (int i = 0; i < MAX_TRIES; i++)
        {
            try
            {
                new Thread(action, threadName).start();
                return;
            }
            catch (final OutOfMemoryError ex)
            {
                LockSupport.parkNanos(BETWEEN_TRIES_NS);
            }
        }
        action.run();
    }

    /** After this call, no action runs for a fault. */
    @Override
    public void close()
    {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
