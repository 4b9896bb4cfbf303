// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery.copy;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.NamedLogs;

/** The context of a state machine that replays a {@link LogCopy}. It never leads, and runs no background tasks. */
public record OfflineContext(LogCopy copy) implements MachineContext
{
    private static final ScheduledExecutorService DISCARDING = discarding();

    private static ScheduledExecutorService discarding()
    {
        final ScheduledExecutorService executor =
            new ScheduledThreadPoolExecutor(0, new ThreadPoolExecutor.DiscardPolicy());
        executor.shutdown();
        return executor;
    }

    @Override
    public String logName()
    {
        return copy.name();
    }

    @Override
    public int logId()
    {
        return copy.id();
    }

    @Override
    public LogOptions options()
    {
        return copy.options();
    }

    @Override
    public int memberId()
    {
        return 0;
    }

    @Override
    public NamedLogs logs()
    {
        throw new UnsupportedOperationException("other logs are not available during a recovery");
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
        // The state machine is used until the process exits.
    }
}
