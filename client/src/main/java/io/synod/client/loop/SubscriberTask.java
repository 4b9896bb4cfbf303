// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import io.synod.client.Members;
import io.synod.client.SubscriberCore;
import io.synod.protocol.MemberSet;
import io.synod.support.QueueMemory;
import io.synod.support.SubjectBuffer;
import io.synod.support.SubjectFilter;
import io.synod.transport.client.SubscriptionCredit;

/**
 * The loop's side of a {@link RemoteSubscription}. Its core delivers commands into a ring. While the ring is full, the
 * core takes no frames: they stay in a dedicated stream, and on the shared stream the member gets no more credit.
 */
final class SubscriberTask extends HandleTask
{
    /** Why the command after those in the ring cannot be read. */
    enum Obstacle
    {
        NONE, OUTDATED, TRUNCATED, DAMAGED, REPLACED
    }

    // A command's record has its sequence, time and session, then its bytes and its subject. Its type is the length of
    // the subject. A skip has the next sequence, and the time and sequence of the core's mark.
    static final int SKIP = Integer.MAX_VALUE;
    static final int TIME_OFFSET = 8;
    static final int SESSION_OFFSET = 16;
    static final int MARK_OFFSET = 16;
    static final int BYTES_OFFSET = 24;

    private static final int USUAL_BYTES = 480 << 10;
    /** An application that leaves a full ring alone for this long polls rarely. */
    private static final long RARE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    /** For this long after a command, the transport's timers must be on time, so that losses are repaired quickly. */
    private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(10);

    final RecordRing commands = new RecordRing();

    // The state as of the last visit, for any thread.
    volatile long formation;
    volatile boolean isServed;
    volatile boolean isAccepted;
    volatile Obstacle obstacle = Obstacle.NONE;
    volatile long firstSequence;
    /** Grows after each change of the state above. */
    volatile int changes;
    volatile Runnable onArrival = () -> {};

    private final SubjectFilter filter;
    /** The ring is full at this size, and stays so until half of it is free. */
    private volatile long maxBytes = USUAL_BYTES;
    private volatile boolean isFull;
    private volatile long fullSinceNs;
    private SubscriberCore core;
    /** The sequence after the last record. */
    private long nextSequence;
    /** The position at the last check of {@link #blockage}. */
    private long watchedSequence;
    private long deliveredNs;
    private boolean wasAccepted;
    /** Whether the waiting threads must be woken at the end of the visit. */
    private boolean hasNews;

    SubscriberTask(final LogEndpoint log, final long fromSequence, final long formation, final SubjectFilter filter)
    {
        super(log.loop(), log.route());
        this.formation = formation;
        this.filter = filter;
        nextSequence = fromSequence;
    }

    private void connect(final long nowNs)
    {
        loop.connect(this, route);
        connection.openCommands(SubscriptionCredit.appliesTo(route != null, filter) ?
            ClientConnection.Stream.SHARED : ClientConnection.Stream.REUSED);
        final int[] memberIds = connection.links().memberIds();
        final int preferred = memberIds.length == 0 ?
            Members.NOBODY : memberIds[(int)Long.remainderUnsigned(connection.seed(), memberIds.length)];
        core = new SubscriberCore(connection.links(), loop.times(), nextSequence, this::onCommand, preferred);
        core.filter(filter);
        core.members().expectFormation(formation);
        connection.receiveWith(core, core);
        waits = connection.waits;
        deliveredNs = nowNs;
        onTime(nowNs);
    }

    @Override
    protected void onTime(final long nowNs)
    {
        if (canResume())
        {
            isFull = false;
        }
        core.onTime(nowNs, isFull || isClosing() ? 0 : Integer.MAX_VALUE);
    }

    /** Whether the ring was full, and has enough space again. Any thread may call this. */
    boolean canResume()
    {
        return isFull && commands.publishedBytes() <= maxBytes / 2;
    }

    /** Whether the ring has been full for a while. Any thread may call this. */
    boolean isNeglected()
    {
        return isFull && loop.nanoTime() - fullSinceNs >= RARE_NS;
    }

    /** Lets the core read further ahead. Only the application's poll may call this. */
    void readFurtherAhead()
    {
        final long doubled = 2 * maxBytes;
        if (doubled <= Math.min(16 * USUAL_BYTES, QueueMemory.bytes() / 4))
        {
            maxBytes = doubled;
        }
    }

    private void onCommand(
        final long sequence,
        final long timeNs,
        final long sessionId,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        final DirectBuffer subject = SubjectBuffer.subjectOf(buffer);
        final int at = claim(subject.capacity(), length + subject.capacity(), sequence, timeNs);
        final MutableDirectBuffer record = commands.claimed();
        record.putLong(at + SESSION_OFFSET, sessionId);
        record.putBytes(at + BYTES_OFFSET, buffer, offset, length);
        if (subject.capacity() > 0)
        {
            record.putBytes(at + BYTES_OFFSET + length, subject, 0, subject.capacity());
        }
        nextSequence = sequence + 1;
        checkSpace();
    }

    private int claim(final int type, final int length, final long sequence, final long timeNs)
    {
        final int at = commands.claim(type, BYTES_OFFSET + length);
        commands.claimed().putLong(at, sequence);
        commands.claimed().putLong(at + TIME_OFFSET, timeNs);
        return at;
    }

    private void checkSpace()
    {
        if (commands.waitingBytes() >= maxBytes)
        {
            // Publish first, because canResume judges by what is published.
            publishIdentity();
            commands.publish();
            hasNews = true;
            fullSinceNs = loop.nowNs;
            isFull = true;
            core.pause();
            loop.schedule.markReady(this);
        }
    }

    @Override
    protected int work(final long nowNs)
    {
        if (isClosing())
        {
            return disconnect();
        }
        if (core == null)
        {
            connect(nowNs);
        }
        final int workCount = connection.pollCommands() + core.work();
        publish(nowNs);
        commands.trimIfIdle(nowNs);
        if (waits.isDue(nowNs))
        {
            waits.update(nowNs, "a subscription", blockage(), core.members());
        }
        // The application may have made space before it could see that the ring was full.
        return canResume() ? workCount + 1 : workCount;
    }

    private void publish(final long nowNs)
    {
        if (core.nextSequence() != nextSequence)
        {
            final int at = claim(SKIP, 0, core.nextSequence(), core.mark().timeNs());
            commands.claimed().putLong(at + MARK_OFFSET, core.mark().nextSequence());
            nextSequence = core.nextSequence();
            checkSpace();
        }
        publishIdentity();
        hasNews |= commands.publish();
        deliveredNs = hasNews ? nowNs : deliveredNs;
        // Publish an obstacle after the commands before it.
        final Obstacle found = findObstacle();
        if (obstacle != found || isServed != core.isServed() || wasAccepted != isAccepted)
        {
            wasAccepted = isAccepted;
            firstSequence = core.firstSequence();
            isServed = core.isServed();
            obstacle = found;
            final int next = changes + 1;
            changes = next;
            hasNews = true;
        }
        if (hasNews)
        {
            hasNews = false;
            wakeWaiter();
        }
    }

    /** A reader that gets a command must also know which cluster it is from. */
    private void publishIdentity()
    {
        if (formation == 0 && !core.isReplaced())
        {
            formation = core.members().formation();
        }
        if (!isAccepted && core.isAccepted())
        {
            isAccepted = true;
        }
    }

    private Obstacle findObstacle()
    {
        if (core.isTruncated() || core.isDamaged())
        {
            return core.isTruncated() ? Obstacle.TRUNCATED : Obstacle.DAMAGED;
        }
        if (core.isReplaced())
        {
            return Obstacle.REPLACED;
        }
        return !core.isServed() && core.members().areOutdated() ? Obstacle.OUTDATED : Obstacle.NONE;
    }

    /**
     * Why the subscription cannot read, or 0. Any member can serve what it has, but without a leader, silence does not
     * mean that there are no new commands.
     */
    private long blockage()
    {
        final Members members = core.members();
        final boolean isSilent = watchedSequence == core.nextSequence();
        watchedSequence = core.nextSequence();
        if (members.nextServing(Members.NOBODY, MemberSet.EMPTY) == Members.NOBODY || isSilent && !members.hasLeader())
        {
            return members.obstacle();
        }
        return core.isStalled() && !hasEnded() ? WaitWatch.NO_COMMANDS : 0;
    }

    /** Whether the command after those in the ring is unavailable. Any thread may call this. */
    boolean hasEnded()
    {
        return obstacle != Obstacle.NONE && obstacle != Obstacle.OUTDATED || hasFailed();
    }

    @Override
    void wakeWaiter()
    {
        super.wakeWaiter();
        onArrival.run();
    }

    private int disconnect()
    {
        if (core != null)
        {
            // The next subscription may get the same stream, which must not fill up with this one's commands.
            core.unsubscribe();
            core.members().disconnect();
        }
        core = null;
        commands.clear();
        finish();
        return 1;
    }

    @Override
    protected boolean isBusy()
    {
        return !isServed && !hasEnded() || loop.nowNs - deliveredNs < BUSY_NS;
    }
}
