// SPDX-License-Identifier: Apache-2.0
package io.synod.logs.agent;

import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.NamedLogs;

/** The context of a spare state machine, which only restores a snapshot on trial. It never leads, and runs no tasks. */
final class TrialContext implements MachineContext
{
    private static final ScheduledThreadPoolExecutor DISCARDING =
        new ScheduledThreadPoolExecutor(0, new ThreadPoolExecutor.DiscardPolicy());

    static
    {
        DISCARDING.shutdown();
    }

    private final MachineContext real;
    private final Queue<Runnable> closers = new ConcurrentLinkedQueue<>();

    TrialContext(final MachineContext real)
    {
        this.real = real;
        real.onClose(this::close);
    }

    /** Runs the actions that the spare state machine has registered, each at most once. */
    void close()
    {
        for (Runnable closer = closers.poll(); closer != null; closer = closers.poll())
        {
            closer.run();
        }
    }

    @Override
    public boolean isTrial()
    {
        return true;
    }

    @Override
    public String logName()
    {
        return real.logName();
    }

    @Override
    public int logId()
    {
        return real.logId();
    }

    @Override
    public LogOptions options()
    {
        return real.options();
    }

    @Override
    public int memberId()
    {
        return real.memberId();
    }

    @Override
    public NamedLogs logs()
    {
        return real.logs();
    }

    @Override
    public boolean isLeader()
    {
        return false;
    }

    @Override
    public ScheduledExecutorService executor()
    {
        return DISCARDING;
    }

    @Override
    public void onClose(final Runnable action)
    {
        closers.add(Objects.requireNonNull(action, "action must not be null"));
    }
}
