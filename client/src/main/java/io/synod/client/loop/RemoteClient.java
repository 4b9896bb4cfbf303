// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import org.agrona.DirectBuffer;

import io.synod.Appender;
import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.client.ClientCore;
import io.synod.client.ClientTimes;
import io.synod.client.Members;
import io.synod.client.ProducerCore;
import io.synod.transport.aeron.MemberAddresses;

/**
 * A connection with a {@link ClientCore}, for commands, queries and administration. Only the loop may use it, except
 * where noted.
 */
public final class RemoteClient
{
    /** The limit on the bytes of unacknowledged commands, and so also on the length of one. */
    public static final int MAX_BYTES = 16 << 20;

    static final int MAX_REQUESTS = 1 << 13;

    /** Gives a task its connection. Runs on the loop. */
    @FunctionalInterface
    public interface Opener
    {
        RemoteClient open(LoopTask task);
    }

    private final ClientConnection connection;
    private final ClientCore core;
    private final ClientTimes times;
    private boolean isAppender;
    private boolean areCommandsWaiting;
    private boolean isLookup;
    private boolean isClosing;
    private long closingSinceNs;
    private long closeAskedNs;

    /**
     * Has no session yet.
     *
     * @param nearest          the preferred member when any will do; {@link Members#NOBODY} for no preference.
     * @param maxCommandLength the limit in bytes until the leader reports its own.
     */
    public RemoteClient(final ClientConnection connection, final int nearest, final int maxCommandLength)
    {
        this.connection = connection;
        times = connection.loop.times();
        core = new ClientCore(
            connection.links(), times, nearest, MAX_REQUESTS, MAX_BYTES, maxCommandLength, connection.seed());
        connection.receiveWith(core, null);
    }

    /** Opens a session for commands as soon as there is a leader. */
    RemoteClient asAppender()
    {
        core.wantSession();
        isAppender = true;
        return this;
    }

    /** Opens a producer's sessions as soon as there is a leader. Append only with {@link #offerAll}. */
    public RemoteClient asProducer(final ProducerCore producer)
    {
        core.produceAs(producer);
        return asAppender();
    }

    /** Marks this as a connection that looks up where a subscription starts, so that a long wait is logged. */
    public RemoteClient asLookup()
    {
        isLookup = true;
        return this;
    }

    public ClientCore core()
    {
        return core;
    }

    /** Call this before offering commands, in case the machine has just woken from sleep. */
    public void checkSilence()
    {
        core.checkSilence(connection.loop.environment.wallClock().time());
    }

    /**
     * Appends commands atomically. For a producer, this calls {@link ClientCore#produce}. Otherwise it calls {@link
     * ClientCore#offerAll}, and ignores {@code firstNumber}.
     */
    public long offerAll(final long firstNumber, final DirectBuffer commands, final int count)
    {
        return core.producer() == null ? core.offerAll(commands, 0, commands.capacity(), count) :
            core.produce(firstNumber, commands, 0, commands.capacity(), count);
    }

    /** As {@link io.synod.Querier#ask}. */
    public long ask(final DirectBuffer query, final Consistency consistency)
    {
        return query.capacity() > maxQueryLength(connection.loop) ?
            Appender.TOO_LONG : core.queries().ask(consistency.leastSequence(), query, 0, query.capacity());
    }

    static int maxQueryLength(final ClientLoop loop)
    {
        return Math.min(loop.channels.maxCommandLength(), ReplicatedStateMachine.Query.MAX_LENGTH);
    }

    /** Sends the offered requests, and whatever else is due. */
    public int work(final long nowNs)
    {
        if (connection.takeHeard())
        {
            core.onHeard(connection.loop.environment.wallClock().time());
        }
        final int workCount = core.work();
        if (connection.waits.isDue(nowNs))
        {
            watchWait(nowNs);
        }
        return workCount;
    }

    private void watchWait(final long nowNs)
    {
        if (core.waitsForStuckMachine())
        {
            connection.waits.update(nowNs, "a request", WaitWatch.MACHINE_STUCK, core.members());
        }
        else if (isAppender || areCommandsWaiting)
        {
            connection.waits.update(nowNs, isAppender ? "an appender" : "append", core.obstacle(), core.members());
        }
        else if (isLookup)
        {
            connection.waits.update(nowNs, "subscribe", core.members().obstacle(), core.members());
        }
        else
        {
            final long obstacle = core.queries().waiting() > 0 ? core.queries().obstacle() : 0;
            connection.waits.update(nowNs, "a query", obstacle, core.members());
        }
    }

    /** Records whether commands are waiting to be appended, so that a long wait is logged. */
    public void onCommandsWaiting(final boolean areWaiting)
    {
        areCommandsWaiting = areWaiting;
    }

    /** Why requests are waiting. Any thread may call this. */
    public WaitCause waitCause()
    {
        return connection.waits.cause();
    }

    /** The members that this is connected to. */
    public MemberAddresses addresses()
    {
        return connection.addresses();
    }

    /** Whether {@link #tryClose} has been called. */
    public boolean isClosing()
    {
        return isClosing;
    }

    /**
     * Closes the session, and then the connection. Call this instead of {@link #work} until it returns true. If the
     * leader does not respond soon, the session counts toward {@code limits.maxSessions} until it expires.
     */
    public boolean tryClose(final long nowNs)
    {
        if (!isClosing)
        {
            isClosing = true;
            closingSinceNs = nowNs;
            closeAskedNs = nowNs - times.connectIntervalNs();
        }
        if (nowNs - closeAskedNs >= times.connectIntervalNs())
        {
            closeAskedNs = nowNs;
            core.closeSession();
        }
        // Do no further work when the session is closed: that would open another one.
        if (core.isConnected() && nowNs - closingSinceNs < 2 * times.retryIntervalNs())
        {
            core.work();
            return false;
        }
        core.members().disconnect();
        core.trim();
        connection.close();
        return true;
    }
}
