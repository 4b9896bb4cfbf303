// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.CommandHandler;
import io.synod.LogTruncatedException;
import io.synod.ReadMark;
import io.synod.SynodException;
import io.synod.client.ClientTimes;
import io.synod.client.Members;
import io.synod.client.SubscriberCore;
import io.synod.client.sharing.CommandSource;
import io.synod.failure.Reason;
import io.synod.handle.Closing;
import io.synod.handle.VirtualThreads;
import io.synod.protocol.MemberSet;
import io.synod.support.SubjectFilter;
import io.synod.transport.aeron.Sleeper;

/**
 * A subscription over Aeron. The thread that polls it does all its work; the {@link BackgroundPoller} takes over if the
 * application polls rarely. Any thread may close it.
 */
public final class RemoteSubscription extends CommandSource
{
    /**
     * The first sleep of a waiting thread. Each further sleep is twice as long. Sleeps stay short, because nothing
     * wakes the thread for the transport's timers.
     */
    private static final long FIRST_NAP_NS = 1_000_000L;
    private static final long IDLE_NAP_NS = 64_000_000L;
    /** The longest sleep while connecting, or when arriving datagrams do not wake the thread. */
    private static final long SHORT_NAP_NS = 4_000_000L;
    /**
     * A work count up to this is assumed to be only heartbeats and status messages. The media driver adds the bytes
     * that it transfers to its work count.
     */
    private static final int HEARTBEAT_WORK = 256;
    /** How many times a poll may refill the inbox to reach its limit, after the application has paused polling. */
    private static final int MAX_REFILLS = 256;

    /** The timers of an idle subscription to a named log are checked no more often than this. */
    private static final long IDLE_STEP_NS = 10_000_000L;
    /** A subscription that has delivered nothing for this long frees its buffers. */
    private static final long TRIM_NS = 1_000_000_000L;

    private final ClientConnection connection;
    private final SubscriberCore core;
    private volatile long formation;
    private volatile boolean hasEnded;
    private volatile boolean isWoken;
    private volatile boolean isServed;
    private volatile boolean isAccepted;
    /** The position at the last check for an {@link #obstacle}. */
    private long watchedSequence;
    private long napNs = FIRST_NAP_NS;
    private boolean wasPolledInBackground;
    private long trimCheckNs = System.nanoTime();
    private long trimCheckSequence;

    // Only for named logs.

    private long steppedNs;
    /** Whether the last iteration has left a command or a failure for a poll to report. */
    private volatile boolean hasNews;

    /** {@code fromSequence} is at least 1, and {@code formation} is as for {@link CommandSource.Opener}. */
    public RemoteSubscription(
        final ClientConnection connection,
        final ClientTimes times,
        final long fromSequence,
        final long formation,
        final SubjectFilter filter,
        final CommandHandler handler)
    {
        this.connection = connection;
        this.formation = formation;
        connection.openSubscriptionStream();
        final int[] memberIds = connection.links().memberIds();
        final int preferred = memberIds.length == 0 ? Members.NOBODY :
            memberIds[(int)Long.remainderUnsigned(connection.memberSeed(), memberIds.length)];
        core = new SubscriberCore(connection.links(), times, fromSequence, handler, preferred);
        core.filter(filter);
        core.members().expectFormation(formation);
        connection.receiveWith(core, core);
        connection.pollInBackgroundWith(use, this::pollInBackground);
    }

    @Override
    public int poll(final int limit)
    {
        if (!use.tryUse())
        {
            return 0;
        }
        try
        {
            connection.refuseIfFailed();
            final long before = core.deliveries();
            final long nowNs = System.nanoTime();
            connection.markPolledUntil(nowNs);
            step(nowNs, limit);
            if (wasPolledInBackground)
            {
                wasPolledInBackground = false;
                refill();
            }
            final int delivered = (int)(core.deliveries() - before);
            if (delivered > 0)
            {
                napNs = FIRST_NAP_NS;
            }
            if (delivered == 0 && core.isTruncated())
            {
                throw new LogTruncatedException(core.nextSequence(), core.firstSequence());
            }
            if (delivered == 0 && core.isDamaged())
            {
                throw new SynodException(Reason.DAMAGED, "command " + core.nextSequence() + " is damaged on the disk " +
                    "of every reachable member that has it. Run 'synod doctor'. A later poll continues here if the " +
                    "entry has been repaired");
            }
            if (delivered == 0 && core.isReplaced())
            {
                throw replaced();
            }
            if (delivered == 0 && !core.isServed() && core.members().areOutdated())
            {
                throw new SynodException(Reason.UNSUPPORTED, WaitCause.OUTDATED_MEMBERS.text());
            }
            return delivered;
        }
        finally
        {
            endUse();
        }
    }

    /**
     * Why the subscription cannot read, or 0. Any member can serve what it has, but without a leader, silence does not
     * mean that there are no new commands.
     */
    private long obstacle()
    {
        final Members members = core.members();
        final boolean isSilent = watchedSequence == core.nextSequence();
        watchedSequence = core.nextSequence();
        if (members.nextServing(Members.NOBODY, MemberSet.EMPTY) == Members.NOBODY ||
            isSilent && !members.hasLeader())
        {
            return members.obstacle();
        }
        return core.isStalled() && !hasEnded ? WaitWatch.NO_COMMANDS : 0;
    }

    private int step(final long nowNs, final int limit)
    {
        if (nowNs - trimCheckNs >= TRIM_NS)
        {
            trimIfIdle(nowNs);
        }

        return connection.sharesCommands() ? stepShared(nowNs, limit) : stepAlone(nowNs, limit);
    }

    private void trimIfIdle(final long nowNs)
    {
        if (trimCheckSequence == core.nextSequence())
        {
            core.trim();
            connection.commands().trim();
        }
        trimCheckSequence = core.nextSequence();
        trimCheckNs = nowNs;
    }

    private void publishState()
    {
        if (formation == 0 && !core.isReplaced())
        {
            formation = core.members().formation();
        }
        if (isServed != core.isServed())
        {
            isServed = core.isServed();
        }
        if (isAccepted != core.isAccepted())
        {
            isAccepted = true;
        }
        final boolean isUnavailable = core.isTruncated() || core.isDamaged() || core.isReplaced();
        if (hasEnded != isUnavailable)
        {
            hasEnded = isUnavailable;
        }
    }

    /**
     * Polls a subscription on the shared stream. This must be cheap when there are no new frames, because a thread may
     * poll hundreds of subscriptions.
     */
    private int stepShared(final long nowNs, final int limit)
    {
        connection.workIfOverdue(nowNs);
        if (isServed && !hasNews && nowNs - steppedNs < IDLE_STEP_NS && !connection.hasNewCommands())
        {
            return 0;
        }
        steppedNs = nowNs;
        core.onTime(nowNs, limit);
        // True while the handler runs, because it may throw and leave frames in the inbox.
        hasNews = true;
        final int received = connection.work() + connection.pollReplies() + connection.pollCommands();
        final int sent = core.work();
        if (sent > 0)
        {
            connection.flush();
        }
        publishState();
        hasNews = connection.hasBlockedCommands() || hasEnded;
        watchWait(nowNs);
        return received + sent;
    }

    private int stepAlone(final long nowNs, final int limit)
    {
        core.onTime(nowNs, limit);
        final int received = connection.work() + connection.pollReplies();
        // An idle thread is woken for every heartbeat. Do not count that as work, so that it sleeps again at once.
        final boolean isHeartbeat = napNs == IDLE_NAP_NS && received <= HEARTBEAT_WORK;
        final int workCount = (isHeartbeat ? 0 : received) + connection.pollCommands() + core.work();
        publishState();
        watchWait(nowNs);
        return workCount;
    }

    private void watchWait(final long nowNs)
    {
        if (connection.waits().isDue(nowNs))
        {
            connection.waits().update(nowNs, "a subscription", obstacle(), core.members());
        }
    }

    /** Delivers the rest of what arrived while the application did not poll, because its next poll may be far off. */
    private void refill()
    {
        int left = MAX_REFILLS;
        while (left > 0 && !connection.hasBlockedCommands() && connection.work() + connection.pollCommands() > 0)
        {
            left--;
        }
    }

    private int pollInBackground()
    {
        wasPolledInBackground = !connection.sharesCommands();
        return step(System.nanoTime(), 0);
    }

    @Override
    public void endWait()
    {
        connection.unparkOnArrival(null);
    }

    @Override
    public long beginWait(final long nowNs)
    {
        if (!connection.sharesCommands())
        {
            return FIRST_NAP_NS;
        }
        connection.unparkOnArrival(Thread.currentThread());
        // Check in this order, because the background poller sets hasNews before it takes the new commands.
        if (connection.hasNewCommands() || hasNews || connection.hasFailed() || isClosed())
        {
            return 0;
        }
        final long waitNs = isServed ? IDLE_NAP_NS : SHORT_NAP_NS / 2;
        connection.markPolledUntil(nowNs + waitNs);
        return waitNs;
    }

    @Override
    public void await(final long maxNs)
    {
        if (connection.sharesCommands())
        {
            LockSupport.parkNanos(this, Math.min(maxNs, beginWait(System.nanoTime())));
            endWait();
        }
        else if (VirtualThreads.isVirtual(Thread.currentThread()))
        {
            VirtualThreads.await(() -> awaitAtSockets(maxNs), this::wake);
        }
        else
        {
            awaitAtSockets(maxNs);
        }
    }

    private void awaitAtSockets(final long maxNs)
    {
        final long startNs = System.nanoTime();
        final Sleeper sleeper = connection.beginWait();
        try
        {
            long nowNs = startNs;
            while (nowNs - startNs < maxNs && !Thread.currentThread().isInterrupted())
            {
                sleeper.prepare();
                final int workCount = workWhileWaiting(nowNs);
                if (workCount < 0 || isWoken)
                {
                    isWoken = false;
                    return;
                }
                if (workCount == 0 && sleeper.isPrepared())
                {
                    sleep(sleeper, nowNs, maxNs - (nowNs - startNs));
                }
                nowNs = System.nanoTime();
            }
        }
        finally
        {
            connection.endWait();
        }
    }

    /** Returns -1 if a poll has something to report. */
    private int workWhileWaiting(final long nowNs)
    {
        if (!use.tryVisit())
        {
            return -1;
        }
        try
        {
            connection.markPolledUntil(nowNs);
            final int workCount = step(nowNs, 0);
            return connection.hasBlockedCommands() || hasEnded() ? -1 :
                workCount + (connection.hasNewCommands() ? 1 : 0);
        }
        finally
        {
            use.endVisit();
        }
    }

    private void sleep(final Sleeper sleeper, final long nowNs, final long leftNs)
    {
        if (connection.isContended())
        {
            // Yield to the thread that does the shared work. It may need this core. Also, until it has read the
            // sockets, they would wake this thread again at once.
            YieldingIdleStrategy.INSTANCE.idle();
        }
        final long sleepNs = Math.min(napNs, leftNs);
        connection.markPolledUntil(nowNs + sleepNs);
        sleeper.sleep(sleepNs);
        napNs = Math.min(2 * napNs, core.isServed() && connection.isWokenByDatagrams() ? IDLE_NAP_NS : SHORT_NAP_NS);
    }

    static IllegalStateException replaced()
    {
        return new SynodException(Reason.CLUSTER_REPLACED,
            "the members now belong to a new cluster, perhaps restored from a backup, " +
            "whose log may differ from what was read. Subscribe again, from a command that both clusters have");
    }

    @Override
    public Optional<SynodException> stall()
    {
        return connection.waits().stall();
    }

    @Override
    public boolean isServed()
    {
        return isServed;
    }

    @Override
    public boolean isAccepted()
    {
        return isAccepted;
    }

    @Override
    public long formation()
    {
        return formation;
    }

    @Override
    public boolean hasEnded()
    {
        return hasEnded || connection.hasFailed();
    }

    @Override
    public void refuseIfFailed()
    {
        connection.refuseIfFailed();
    }

    @Override
    public void pause()
    {
        core.pause();
    }

    @Override
    public void wake()
    {
        isWoken = true;
        connection.wake();
    }

    @Override
    public boolean onArrival(final Runnable action)
    {
        connection.runOnArrival(action);
        return connection.sharesCommands();
    }

    @Override
    public long nextSequence()
    {
        return core.nextSequence();
    }

    @Override
    public void advance(final ReadMark mark)
    {
        core.mark().copyTo(mark);
    }

    @Override
    protected void releaseResources()
    {
        // The next subscription may get the same stream, which must not fill up with this one's commands.
        Closing.closeAll(() -> connection.disconnect(core.members(), () -> connection.sendNow(core::unsubscribe)),
            connection, connection.commands()::clear, core::trim);
    }
}
