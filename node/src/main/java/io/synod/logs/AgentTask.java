// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import org.agrona.concurrent.Agent;

/**
 * Runs one agent of a named log (its syncer, feeder or applier) on a thread that the logs share. If the agent throws,
 * the exception is reported as a fault of that log, and the agent is not run again.
 */
class AgentTask extends Task
{
    /**
     * How long the task still runs periodically after it last had work. This is long enough for an idle applier to send
     * its last state digests, and for a feeder to send its next heartbeat to subscribers.
     */
    private static final long LINGER_NS = 500_000_000L;

    private final Consumer<Throwable> faults;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    /** Null until the log is open. */
    private volatile Agent agent;
    private volatile boolean isStopping;
    private boolean isStarted;
    private boolean hasFailed;
    private long workedNs;

    AgentTask(final Scheduler scheduler, final Consumer<Throwable> faults)
    {
        super(scheduler);
        this.faults = faults;
    }

    void start(final Agent newAgent)
    {
        agent = newAgent;
        wake();
    }

    /** Returns a future that completes when the agent is closed. */
    CompletableFuture<Void> stop()
    {
        requestStop();
        if (agent == null)
        {
            stopped.complete(null);
        }
        wake();
        return stopped;
    }

    final void requestStop()
    {
        isStopping = true;
    }

    final boolean isStopping()
    {
        return isStopping;
    }

    final void onStopped()
    {
        stopped.complete(null);
    }

    void onFault(final Throwable fault)
    {
        faults.accept(fault);
    }

    @Override
    int work(final long nowNs)
    {
        if (isStopping)
        {
            isEnded = true;
            closeAgent();
            return 0;
        }
        final Agent current = agent;
        if (current == null || hasFailed)
        {
            return 0;
        }
        try
        {
            if (!isStarted)
            {
                isStarted = true;
                workedNs = nowNs;
                current.onStart();
            }
            final int workCount = current.doWork();
            if (workCount > 0)
            {
                workedNs = nowNs;
            }
            return workCount;
        }
        catch (final Throwable ex)
        {
            hasFailed = true;
            onFault(ex);
            return 0;
        }
        finally
        {
            // Clear the interrupt flag. If one state machine left it set, the shared thread would silently stop.
            Thread.interrupted();
        }
    }

    @Override
    boolean needsTicks(final long nowNs)
    {
        return isStarted && nowNs - workedNs < LINGER_NS;
    }

    @Override
    void onThreadEnd()
    {
        closeAgent();
    }

    final void closeAgent()
    {
        try
        {
            if (agent != null)
            {
                agent.onClose();
            }
        }
        catch (final Throwable ex)
        {
            onFault(ex);
        }
        finally
        {
            onStopped();
        }
    }
}
