// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.time.Duration;

import io.synod.NamedLogs;
import io.synod.client.logs.NamedLogAccess;

/** A named log, as {@link NamedLogs#log} returns it. */
final class NamedLog extends FutureLog
{
    private final NamedLogAccess access;

    NamedLog(final NamedLogAccess access)
    {
        this.access = access;
    }

    @Override
    NamedLogAccess access()
    {
        return access;
    }

    @Override
    public int logId()
    {
        return access.route().id();
    }

    @Override
    public String logName()
    {
        return access.route().name();
    }

    @Override
    public boolean awaitLeader(final Duration timeout) throws InterruptedException
    {
        return access.awaitLeader(timeout);
    }

    /** Returns an administration interface for this log. Closing it has no effect. */
    ClusterAdmin admin(final ClientConfig config)
    {
        access.connector().refuseIfEnded();
        return new ClusterAdmin(access.party(), access.connector().main().party(),
            new AdminCalls(config, new AdminPoller.Shared(access.connector().loop(), futures())));
    }

    /** Waits for the queued commands. The log stays usable, because all users of the client or node share it. */
    @Override
    public void close()
    {
        // Nothing leaks: a log has no resources while it is not in use.
        futures().flush().run();
    }

    @Override
    public String toString()
    {
        return "log '" + logName() + "'";
    }
}
