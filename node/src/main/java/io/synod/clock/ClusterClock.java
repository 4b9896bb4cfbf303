// SPDX-License-Identifier: Apache-2.0
package io.synod.clock;

import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;

import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaView;
import io.synod.transport.ClockInbox;
import io.synod.transport.FrameSink;
import io.synod.transport.PeerIdentity;

/**
 * The time of all logs on a node: its wall clock if the majority of the main log's voters agrees with it, and otherwise
 * the majority's time. The replica thread calls all methods, except where stated. Nothing allocates after {@link
 * #connect}.
 */
public final class ClusterClock implements ExpiryClock
{
    /** Clocks agree if they differ by no more than this, plus the error of the readings. */
    public static final long TOLERANCE_NS = 250_000_000L;

    /** How long a member without an agreed time waits for the clocks of absent members. */
    public static final long PATIENCE_NS = ClockExchange.PATIENCE_NS;
    private static final long REVIEW_INTERVAL_NS = 100_000_000L;
    /** A greater change of the wall clock against the monotonic clock is reviewed at once. */
    private static final long STEP_NS = 10_000_000L;

    /** What the node's time rests on. */
    private enum Basis
    {
        /** The node has not known the clocks of a majority since it started. */
        NONE,
        /** The clocks of a majority are known, but cannot show which of them are right. */
        DISPUTE,
        /** A majority agreed at some point since the node started. The monotonic clock has carried its time on. */
        AGREEMENT
    }

    private final int memberId;
    private final NanoClock monotonic;
    private final EpochNanoClock wall;
    private final Readings readings = new Readings();
    private final UncheckedTime unchecked = new UncheckedTime();
    /** Null until the member takes part in the main log. */
    private ClockExchange exchange;
    private long connectedNs;
    private Basis basis = Basis.NONE;
    private boolean isSettled;
    /** Whether this node has led a log with clients before it knew an agreed time. */
    private boolean hasUsedUncheckedTime;
    /** The best estimate of the time, minus the monotonic clock. */
    private long offsetNs;
    /** As {@link #offsetNs}, for a time that has certainly been reached. */
    private long pastOffsetNs;
    private long reviewedNs;
    private long reviewedOwnOffsetNs;
    private long reviewedLogTimeNs;
    private long nowNs;
    private long timeNs;
    /** The time of the latest decided entry in any log of this node. */
    private long logTimeNs;

    private volatile long publishedOffsetNs;
    /** How far the latest clock that may be right is ahead of this node's time. */
    private volatile long rivalLeadNs;
    /** The offset of {@link #checkedTimeNs}, or {@link PeerClock#NONE}. */
    private volatile long checkedOffsetNs = PeerClock.NONE;
    private volatile long skewNs;
    private volatile long errorNs;
    private volatile int disputedMember = MemberSet.NOBODY;
    private volatile long logLeadNs;

    /** The wall clock may be set to any time, at any moment. */
    public ClusterClock(final int memberId, final NanoClock monotonic, final EpochNanoClock wall)
    {
        this.memberId = memberId;
        this.monotonic = monotonic;
        this.wall = wall;
        publishedOffsetNs = wall.nanoTime() - monotonic.nanoTime();
    }

    /** Starts to exchange readings with the members of the main log. */
    public void connect(final ReplicaView main, final PeerIdentity identity, final FrameSink sink)
    {
        exchange = new ClockExchange(monotonic, wall, identity, sink, main);
        connectedNs = monotonic.nanoTime();
        reviewedNs = connectedNs - REVIEW_INTERVAL_NS;
        logTimeNs = Math.max(logTimeNs, main.decidedTimeNs());
    }

    /** Handles a peer's reading. Call this only after {@link #connect}. */
    public void onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        exchange.onFrame(buffer, offset, length);
    }

    /** Sets the time of a step. Call this after the peers' frames, and before the replicas. Returns the frames sent. */
    public int work(final long newNowNs)
    {
        nowNs = newNowNs;
        final long wallNs = ClockExchange.inRange(wall.nanoTime());
        timeNs = wallNs;
        if (exchange == null)
        {
            return 0;
        }
        if (Math.abs(wallNs - nowNs - reviewedOwnOffsetNs) > STEP_NS)
        {
            // If the thread has stalled since the step began, the wall clock only seems to have jumped.
            nowNs = monotonic.nanoTime();
        }
        final long ownOffsetNs = wallNs - nowNs;
        final boolean isDue = exchange.takeNews() || !isSettled || nowNs - reviewedNs >= REVIEW_INTERVAL_NS ||
            Math.abs(ownOffsetNs - reviewedOwnOffsetNs) > STEP_NS ||
            basis != Basis.AGREEMENT && logTimeNs != reviewedLogTimeNs;
        if (isDue)
        {
            review(ownOffsetNs);
        }
        if (Math.abs(ownOffsetNs - offsetNs) > TOLERANCE_NS + readings.errorNs())
        {
            timeNs = nowNs + offsetNs;
        }
        if (basis == Basis.AGREEMENT)
        {
            unchecked.onAgreedTime(timeNs);
        }
        else if (hasUsedUncheckedTime)
        {
            unchecked.onUncheckedTime(Math.min(Math.max(timeNs, logTimeNs), ClockInbox.MAX_TIME_NS));
        }
        if (!isDue)
        {
            return 0;
        }
        publish(ownOffsetNs);
        return exchange.send(nowNs, basis == Basis.AGREEMENT ? offsetNs : PeerClock.NONE);
    }

    private void review(final long ownOffsetNs)
    {
        reviewedNs = nowNs;
        reviewedOwnOffsetNs = ownOffsetNs;
        reviewedLogTimeNs = logTimeNs;
        readings.take(exchange, memberId, ownOffsetNs, nowNs);
        if (basis != Basis.AGREEMENT)
        {
            seekAgreement(ownOffsetNs);
        }
        if (basis == Basis.AGREEMENT && readings.hasMajority())
        {
            // Move only as far as the clocks prove necessary. A wrong clock or a late reading can widen the range, but
            // never shift it.
            final long slackNs = readings.errorNs();
            offsetNs = Math.max(readings.earliestNs() - slackNs, Math.min(offsetNs, readings.latestNs() + slackNs));
        }
        isSettled = basis == Basis.AGREEMENT || readings.isComplete() ||
            nowNs - connectedNs >= ClockExchange.PATIENCE_NS && !readings.isAnyAwaited();
    }

    private void seekAgreement(final long ownOffsetNs)
    {
        final boolean hasMajority = readings.hasMajority();
        if (hasMajority && readings.latestNs() - readings.earliestNs() <= TOLERANCE_NS + readings.errorNs())
        {
            basis = Basis.AGREEMENT;
            offsetNs = ownOffsetNs;
        }
        else if (readings.peersAgreedOffsetNs() != PeerClock.NONE)
        {
            basis = Basis.AGREEMENT;
            offsetNs = readings.peersAgreedOffsetNs();
        }
        else if (hasMajority)
        {
            basis = Basis.DISPUTE;
            offsetNs = guess(ownOffsetNs);
            pastOffsetNs = readings.earliestNs();
        }
        else if (basis != Basis.DISPUTE)
        {
            offsetNs = guess(ownOffsetNs);
        }
    }

    /** Chooses between clocks that disagree. The logs are a witness: their time was the majority's not long ago. */
    private long guess(final long ownOffsetNs)
    {
        return readings.isEmpty() ? ownOffsetNs : readings.offsetNearestTo(logTimeNs - nowNs);
    }

    private void publish(final long ownOffsetNs)
    {
        final boolean isAgreed = basis == Basis.AGREEMENT;
        final boolean hasRival = !isAgreed && !readings.isEmpty();
        publishedOffsetNs = timeNs - nowNs;
        checkedOffsetNs = basis == Basis.NONE || !isSettled ? PeerClock.NONE : isAgreed ? timeNs - nowNs : pastOffsetNs;
        rivalLeadNs = basis == Basis.DISPUTE && readings.hasMajority() ?
            Math.max(0, readings.latestNs() - publishedOffsetNs) : 0;
        errorNs = readings.errorNs();
        disputedMember = hasRival ? readings.memberFarthestFrom(ownOffsetNs) : MemberSet.NOBODY;
        skewNs = ownOffsetNs - (hasRival ? readings.offsetFarthestFrom(ownOffsetNs) : offsetNs);
        logLeadNs = isAgreed ? Math.max(0, logTimeNs - timeNs) : 0;
    }

    /**
     * Runs a replica's iteration with the time of this step. The replica does not campaign while readings that could
     * change that time are under way, because a new leader writes the time into its log at once, and for good.
     * <p>
     * A node that has never met a majority can still lead a log with few replicas. Nobody has checked its clock, so it
     * uses that clock only if the log has clients, whose commands must not look old. Otherwise the log continues from
     * the time of its last entry.
     */
    public int run(final Replica replica, final ReplicaView view, final long stepNowNs, final boolean hasClients)
    {
        logTimeNs = Math.max(logTimeNs, view.decidedTimeNs());
        if (basis != Basis.AGREEMENT && exchange != null && exchange.watchLinks(view, nowNs))
        {
            isSettled = false;
        }
        if (hasClients && basis != Basis.AGREEMENT && replica.role() == Role.LEADER)
        {
            hasUsedUncheckedTime = true;
        }
        replica.timeSettled(isSettled);
        return replica.doWork(stepNowNs, basis != Basis.NONE || hasClients ? timeNs : 0);
    }

    @Override
    public long expiryTimeNs(final long replicatedNs, final long oldestNs)
    {
        if (basis == Basis.NONE || !isSettled)
        {
            return 0;
        }
        final long pastNs = basis == Basis.AGREEMENT ? timeNs : nowNs + pastOffsetNs;
        // Commands from the future were written after replicated time had run ahead, so only it can measure their age.
        final boolean isFromFuture = basis != Basis.DISPUTE && oldestNs > pastNs;
        return isFromFuture ? replicatedNs : Math.min(replicatedNs, pastNs - unchecked.delayOf(oldestNs));
    }

    // Called by any thread.

    /** The node's time, in milliseconds since 1970. */
    public long currentTimeMs()
    {
        return TimeUnit.NANOSECONDS.toMillis(monotonic.nanoTime() + publishedOffsetNs);
    }

    /** As {@link #currentTimeMs}, but by the latest clock that may be right while the clocks disagree. */
    public long latestTimeMs()
    {
        return currentTimeMs() + TimeUnit.NANOSECONDS.toMillis(rivalLeadNs);
    }

    public UncheckedTime unchecked()
    {
        return unchecked;
    }

    /** A time that the majority's clocks have certainly reached, in nanoseconds since 1970; 0 if none is known. */
    public long checkedTimeNs()
    {
        final long offset = checkedOffsetNs;
        return offset == PeerClock.NONE ? 0 : monotonic.nanoTime() + offset;
    }

    /** How far the wall clock is ahead of the majority's time, or of the clock of {@link #disputedMember}. */
    public long skewNs()
    {
        return skewNs;
    }

    /** How much of {@link #skewNs} the delays of the network could explain. */
    public long errorNs()
    {
        return errorNs;
    }

    /** Without an agreed time, the member whose clock is farthest from this one's; else {@link MemberSet#NOBODY}. */
    public int disputedMember()
    {
        return disputedMember;
    }

    /** How far the latest entry of this node's logs is ahead of the majority's time; 0 if it is not. */
    public long logLeadNs()
    {
        return logLeadNs;
    }
}
