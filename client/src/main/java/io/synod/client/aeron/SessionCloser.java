// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import io.synod.client.ClientCore;
import io.synod.client.ClientTimes;

/** Ends the session of a {@link RemoteClient} that is closing. Only the thread that uses the client may call it. */
final class SessionCloser
{
    private final ClientConnection connection;
    private final ClientCore core;
    private final ClientTimes times;
    /** When {@link #prepare} asked to close the session; 0 if it has not. */
    private long preparedNs;

    SessionCloser(final ClientConnection connection, final ClientCore core, final ClientTimes times)
    {
        this.connection = connection;
        this.core = core;
        this.times = times;
    }

    /** Asks the leader to close the session, without waiting. */
    void prepare()
    {
        preparedNs = System.nanoTime();
        core.closeSession();
    }

    boolean isPrepared()
    {
        return preparedNs != 0;
    }

    /** Returns whether the session has ended, or the leader has had enough time. Does not wait. */
    boolean tryEnd()
    {
        if (!isPrepared())
        {
            prepare();
        }
        receiveReplies();
        return !core.isConnected() || System.nanoTime() - preparedNs >= 2 * times.retryIntervalNs();
    }

    /**
     * Closes the session if the leader responds soon. Otherwise the session counts toward {@code limits.maxSessions}
     * until it expires.
     */
    void close()
    {
        // Count the timeout from prepare, so that appenders that are closed together wait concurrently. If each
        // waited in turn for an unresponsive leader, closing thousands of them would take an hour.
        final long deadlineNs = preparedNs == 0 ?
            System.nanoTime() + times.retryIntervalNs() : preparedNs + 2 * times.retryIntervalNs();
        long askedNs = Long.MIN_VALUE / 2;
        // The session may be closed already.
        receiveReplies();
        while (core.isConnected() && System.nanoTime() - deadlineNs < 0)
        {
            if (System.nanoTime() - askedNs >= times.connectIntervalNs())
            {
                askedNs = System.nanoTime();
                core.closeSession();
            }
            final int workCount = connection.workWhileClosing() + receiveReplies();
            // Do no further work when the session is closed: that would open another one.
            if (core.isConnected() && workCount + core.work() == 0)
            {
                Thread.onSpinWait();
            }
        }
    }

    private int receiveReplies()
    {
        core.onTime(System.nanoTime());
        return connection.pollReplies();
    }
}
