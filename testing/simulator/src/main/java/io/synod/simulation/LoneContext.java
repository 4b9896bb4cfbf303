// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.NamedLogs;

/** The context of a state machine that {@link OtherJvm} replays. It never leads, runs no tasks, and has no peers. */
@SuppressWarnings("serial") // Both JVMs have the same class path.
final class LoneContext implements MachineContext, Serializable
{
    private final String logName;
    private final int logId;
    private final String options;
    /** Null in the other JVM, which exits instead. */
    private final transient List<Runnable> closers = new ArrayList<>();

    LoneContext(final MachineContext replica)
    {
        logName = replica.logName();
        logId = replica.logId();
        options = replica.options().toString();
    }

    @Override
    public String logName()
    {
        return logName;
    }

    @Override
    public int logId()
    {
        return logId;
    }

    @Override
    public LogOptions options()
    {
        return LogOptions.parse(options);
    }

    @Override
    public int memberId()
    {
        return 0;
    }

    @Override
    public NamedLogs logs()
    {
        throw new UnsupportedOperationException("a replay has no other logs");
    }

    @Override
    public boolean isLeader()
    {
        return false;
    }

    @Override
    public ScheduledExecutorService executor()
    {
        final ScheduledExecutorService discarding =
            new ScheduledThreadPoolExecutor(0, new ThreadPoolExecutor.DiscardPolicy());
        discarding.shutdown();
        return discarding;
    }

    @Override
    public void onClose(final Runnable action)
    {
        if (closers != null)
        {
            closers.add(action);
        }
    }

    void close()
    {
        closers.forEach(Runnable::run);
    }
}
