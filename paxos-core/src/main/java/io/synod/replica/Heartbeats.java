// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.Ballot;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.role.FillSource;
import io.synod.role.Pulses;
import io.synod.role.ReadRounds;
import io.synod.role.StandingLinks;

/**
 * Sends heartbeats to each peer at intervals, and immediately when this member's role changes. A leader also sends one
 * to announce decisions that no accept has carried. With {@link StandingLinks}, a heartbeat that the peer already has
 * is omitted. The node's <em>pulse</em>, one periodic message for all its logs, then counts as a repeat of that
 * heartbeat.
 */
final class Heartbeats extends ReplicaPart
{
    private final MemberRole memberRole;
    private final Leader leader;
    private final FillSource fills;
    private final long intervalNs;
    private final ReadRounds reads;
    private final Heartbeat heartbeat = new Heartbeat();
    private long answeredRound;
    private long nextNs = Long.MIN_VALUE;
    private long due;
    /** The log's {@code decidedThrough} in the previous call of {@link #work}. */
    private long decidedThrough;
    private boolean wasDeferring;
    private boolean hadLostLeader;
    private boolean isApplicationReady = true;
    private Role lastRole = Role.FOLLOWER;
    /** Null if every heartbeat is sent. */
    private StandingLinks standing;
    private int standingEpoch;
    /** Null unless this is the main log of a node with named logs. */
    private Pulses graceSource;

    Heartbeats(
        final ReplicaPart replica,
        final MemberRole memberRole,
        final Leader leader,
        final ReadRounds reads,
        final FillSource fills)
    {
        super(replica);
        this.reads = reads;
        this.fills = fills;
        this.memberRole = memberRole;
        this.leader = leader;
        this.intervalNs = config.timing().heartbeatIntervalNs();
    }

    void applicationReady(final boolean isReady)
    {
        isApplicationReady = isReady;
    }

    void enableStanding(final StandingLinks newStanding)
    {
        standing = newStanding;
        standingEpoch = membership.epoch();
    }

    void useGraceOf(final Pulses pulses)
    {
        graceSource = pulses;
    }

    void onHeartbeat(final int from, final Heartbeat received)
    {
        if (standing != null)
        {
            standing.onHeartbeat(from, received);
        }
    }

    boolean isCampaignLimitReached()
    {
        return standing != null && standing.isCampaignLimitReached();
    }

    /** The peers whose last heartbeats are repeated by pulses. */
    long pulsing()
    {
        return standing == null ? MemberSet.EMPTY : standing.trusted();
    }

    /** Processes the pulses received since the last call, and returns the peers whose heartbeats they repeated. */
    long takePulses()
    {
        if (graceSource != null)
        {
            graceSource.shareGrace(links, membership.peersOf(memberId));
        }
        return standing == null ? MemberSet.EMPTY : standing.repeat(links) & membership.peersOf(memberId);
    }

    /** Returns the time until a heartbeat is due or a peer can time out; see {@link Replica#restNs}. */
    long restNs()
    {
        if (standing == null || due != MemberSet.EMPTY || memberRole.isLeader() && reads.isWaiting())
        {
            return 0;
        }
        fill();
        long restNs = Replica.UNTIL_WOKEN;
        final long peers = membership.peersOf(memberId);
        for (int peer = MemberSet.first(peers); peer != MemberSet.NOBODY; peer = MemberSet.next(peers, peer))
        {
            fillLog(peer);
            heartbeat.link(0, 0, sendingLength(peer));
            final boolean isNeeded = isNeededBy(peer);
            if (links.isHeard(peer, step.nowNs()) && (isNeeded || !standing.isStanding(peer)))
            {
                return 0;
            }
            // A peer that is not heard may still need a heartbeat: its node may be alive while its replica is not
            // running, or messages may have been lost. Rest for only a leader timeout in that case.
            restNs = isNeeded ? config.timing().leaderTimeoutNs() : restNs;
        }
        return restNs;
    }

    /**
     * Adds the serial numbers of {@link StandingLinks} to the heartbeat, and returns whether the peer needs the
     * heartbeat. A former member gets heartbeats only while this member hears from it.
     */
    private boolean isNeededBy(final int peer)
    {
        return standing.stamp(peer, heartbeat) &&
            (membership.get().isMember(peer) || links.isHeard(peer, step.nowNs()));
    }

    private void workStanding()
    {
        standing.campaigning(memberRole.role() == Role.CANDIDATE);
        due |= standing.overdue(step.nowNs()) & links.heard(step.nowNs());
        if (membership.epoch() != standingEpoch)
        {
            // Former peers get no more heartbeats, so pulses must not repeat the last one forever.
            standingEpoch = membership.epoch();
            standing.revoke();
        }
    }

    /** Sends the heartbeats that are due. Returns 0 if none was sent and no decision is left for a later call. */
    int work()
    {
        final long nowNs = step.nowNs();
        final boolean isDeferring = elector.hasJustDeferred(nowNs);
        final boolean hasLostLeader = memberRole.role() == Role.FOLLOWER && !elector.isLeaderAlive(nowNs);
        if (nowNs >= nextNs || memberRole.role() != lastRole || isDeferring != wasDeferring || hasLostLeader &&
            !hadLostLeader)
        {
            // Report changes at once: a member campaigns only when enough others report the loss of the leader.
            lastRole = memberRole.role();
            wasDeferring = isDeferring;
            nextNs = nowNs + intervalNs;
            due = membership.peersOf(memberId);
        }
        hadLostLeader = hasLostLeader;
        if (standing != null)
        {
            workStanding();
        }
        due |= fills.takeUninformed() & membership.peersOf(memberId);
        if (memberRole.role() == Role.LEADER)
        {
            addUnsent();
            due |= reads.work(leader.ballot(), nowNs) ? MemberSet.without(membership.voters(), memberId) :
                MemberSet.EMPTY;
        }
        else
        {
            answerRound();
        }
        final boolean isLeft = memberRole.isLeader() &&
            (log.decidedThrough() > decidedThrough || leader.streams.isHoldingDecision(leader.pipeline));
        decidedThrough = log.decidedThrough();
        return (isLeft ? 1 : 0) + (due == MemberSet.EMPTY ? 0 : send());
    }

    /** Answers at once when the leader starts a round to confirm its leadership, because reads are waiting. */
    private void answerRound()
    {
        final long followed = elector.followedBallot();
        final int owner = Ballot.memberId(followed);
        final long round = followed == Ballot.NONE ? 0 : links.readRound(owner, followed);
        if (round != answeredRound)
        {
            answeredRound = round;
            if (round != 0)
            {
                due = MemberSet.with(due, owner);
            }
        }
    }

    /**
     * Schedules heartbeats for the peers that have not been sent the latest decisions. A decision waits for one call of
     * {@link #work} first, so that the accept of a new command can carry it instead.
     */
    private void addUnsent()
    {
        final long others = membership.peersOf(memberId) & ~due;
        for (int peer = MemberSet.first(others); peer != MemberSet.NOBODY; peer = MemberSet.next(others, peer))
        {
            if (leader.isUnsent(peer, decidedThrough))
            {
                due = MemberSet.with(due, peer);
            }
        }
    }

    private int send()
    {
        fill();
        int sent = 0;
        for (int peer = MemberSet.first(due); peer != MemberSet.NOBODY; peer = MemberSet.next(due, peer))
        {
            fillLog(peer);
            heartbeat.link(step.nowNs(), times.echoNs(peer, step.nowNs()), sendingLength(peer));
            final boolean isNeeded = standing == null || isNeededBy(peer) && !standing.delaysResend(peer, step.nowNs());
            if (!isNeeded || sendTo(peer))
            {
                due = MemberSet.without(due, peer);
                sent += isNeeded ? 1 : 0;
                if (memberRole.role() == Role.LEADER)
                {
                    leader.sentDecided(peer);
                }
            }
        }
        return sent;
    }

    private boolean sendTo(final int peer)
    {
        final boolean isSent = outbox.sendHeartbeat(peer, heartbeat);
        if (isSent && standing != null)
        {
            standing.onSent(peer, step.nowNs());
        }
        return isSent;
    }

    private int sendingLength(final int peer)
    {
        return Math.max(
            fills.sendingLength(peer, links.decidedThrough(peer)),
            memberRole.isLeader() ? leader.sendingLength(peer) : 0);
    }

    private int priority()
    {
        final boolean isReady = isApplicationReady && !log.hasHole() && !memberRole.isDiskStalled();
        return isReady ? membership.priority(memberId, config.priority()) : Heartbeat.NOT_READY;
    }

    /**
     * Fills in the heartbeat's log position. A removed peer stops permanently once enough voters report that they know
     * of its removal ({@link RemovalShutdown}). So this member reports the removal only once it is durable. Otherwise
     * it could forget the removal in a crash, and need that peer's vote again.
     */
    private void fillLog(final int peer)
    {
        final boolean isEarly =
            !membership.get().isMember(peer) && !log.marks.isMembershipDurable(log.gate.durablePosition());
        heartbeat.log(log.acceptor.chainBallot(), log.acceptor.acceptedThrough(),
            isEarly ? membership.fromSlot() - 1 : log.decidedThrough());
    }

    private void fill()
    {
        final long nowNs = step.nowNs();
        final boolean isLeader = memberRole.role() == Role.LEADER;
        final boolean isElecting = memberRole.role() == Role.CANDIDATE || elector.hasJustDeferred(nowNs);
        final boolean isQuorumConnected = isLeader ?
            elector.isQuorumConnectedLeader(nowNs) : elector.isQuorumConnectedCandidate(nowNs);
        heartbeat.links(
            log.acceptor.promisedBallot(),
            elector.followedBallot(),
            links.heard(nowNs),
            elector.isLeaderAlive(nowNs) || isElecting,
            isQuorumConnected);
        heartbeat.reads(isLeader ? reads.current() : 0, isLeader ? 0 : answeredRound)
            .decisionDelay(lease.durationNs())
            .priority(priority())
            .firstSlotKept(journal.firstSlotKept())
            .lacksSpace(space.isLacking());
    }
}
