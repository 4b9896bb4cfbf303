// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.port.Inbox;
import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.protocol.AppendRequest;
import io.synod.protocol.Ballot;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Proposal;
import io.synod.protocol.Role;
import io.synod.protocol.Slot;
import io.synod.quorum.CurrentMembership;
import io.synod.role.FillSource;
import io.synod.role.Pulses;
import io.synod.role.ReadRounds;
import io.synod.role.ReplicatedClock;
import io.synod.role.StandingLinks;
import io.synod.session.Claimant;
import io.synod.session.LogState;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.session.SavedPositions;
import io.synod.session.SessionTable;

/**
 * One member of one Multi-Paxos group, as specified in {@code docs/internals/protocol.md}. It is deterministic: its
 * behavior depends only on its configuration, its journal and the order of its inputs. All calls must come from one
 * thread. No call blocks. It allocates only in a campaign that recovers more than {@code 2 * windowSlots} slots, and
 * for fetched entries that arrive out of order.
 * <p>
 * The inputs are messages from peers ({@link #inbox}), local events ({@link #onDurable}, {@link #doWork}) and client
 * requests ({@link #offer}, {@link #openSession} and others). The journal and the outbox are called synchronously, and
 * must not call back. A leader collects consecutive offers in an <em>open batch</em>, which any other input closes and
 * proposes. After an {@link io.synod.protocol.InvariantViolation} or any other exception, every further input throws.
 */
@Internal
public final class Replica extends ReplicaPart
{
    /** The {@link #restNs} of a replica that has nothing to do until an input arrives. */
    public static final long UNTIL_WOKEN = Long.MAX_VALUE;

    private final ReplicatedClock replicatedClock = new ReplicatedClock();
    private final FillSource fillSource;
    private final EntryRepair repair;
    private final Follower follower;
    private final EarlyDecisions early;
    private final Leader leader;
    private final ListOffers lists;
    private final MemberRole memberRole;
    private final ReplicaReads reads;
    private final Heartbeats heartbeats;
    private final PeerInputs peerInputs;
    private final ReplicaSnapshots snapshots;
    private final IdleDeadline rest;

    /** Starts a member by replaying its journal. Everything in the journal counts as durable. */
    public Replica(final ReplicaConfig config, final Journal journal, final Outbox outbox)
    {
        this(config, new CurrentMembership(config.membership()), journal, outbox, LogState.EMPTY);
    }

    /** Starts a member of a cluster that was not restored from a backup. */
    public Replica(
        final ReplicaConfig config,
        final CurrentMembership membership,
        final Journal journal,
        final Outbox outbox,
        final LogState snapshot)
    {
        this(config, membership, journal, outbox, decidedThrough -> snapshot, Slot.NONE);
    }

    /**
     * Starts a member that knows its peers' incarnations (data directories), so that the membership can change.
     *
     * @param membership the log's initial membership. The replica takes ownership of this object.
     * @param journal the journal to replay. Everything in it counts as durable.
     * @param startFrom    gets the last slot that the journal shows to be decided, and returns the newest snapshot on
     *                     this member's disk that is not beyond it. A later snapshot would be installed.
     * @param restoredSlot the first slot after the backup that the cluster was restored from, or {@link Slot#NONE}. The
     *                     leader proposes a {@link io.synod.protocol.EntryKind#RESTORED} entry there.
     */
    public Replica(
        final ReplicaConfig config,
        final CurrentMembership membership,
        final Journal journal,
        final Outbox outbox,
        final StartSnapshots startFrom,
        final long restoredSlot)
    {
        super(config, membership, journal, outbox, startFrom);
        fillSource = new FillSource(journal, outbox, config.limits());
        repair = new EntryRepair(this);
        follower = new Follower(this);
        final Candidate candidate = new Candidate(this);
        early = new EarlyDecisions(this);
        leader = new Leader(this, early, restoredSlot);
        lists = new ListOffers(leader);
        memberRole = new MemberRole(this, follower, candidate, leader, repair);
        final ReadRounds rounds =
            new ReadRounds(memberId, membership, links, lease, config.timing().heartbeatIntervalNs());
        heartbeats = new Heartbeats(this, memberRole, leader, rounds, fillSource);
        reads = new ReplicaReads(memberRole, leader, rounds, lease);
        peerInputs =
            new PeerInputs(this, fillSource, repair, memberRole, follower, candidate, leader, early, heartbeats);
        rest = new IdleDeadline(this, memberRole, leader, heartbeats);
        snapshots = new ReplicaSnapshots(this, memberRole, leader);
    }

    public Inbox inbox()
    {
        return peerInputs;
    }

    /**
     * Called when data arrives from a peer, even part of a message. The peer then counts as alive, even while its
     * heartbeats are queued behind its entries. Does not close the open batch.
     */
    public void onTraffic(final int from)
    {
        if (MemberSet.contains(membership.peersOf(memberId), from))
        {
            links.onTraffic(from, step.nowNs());
        }
    }

    /**
     * Sets whether the application could serve clients if this member led; initially true. While it is false, a leader
     * does not hand over to this member merely because this member has a better priority. Elections and other transfers
     * are not affected.
     */
    public void applicationReady(final boolean isReady)
    {
        heartbeats.applicationReady(isReady);
    }

    /**
     * Sets whether the wall clock passed to {@link #doWork} may become replicated time; initially true. While it is
     * false, this member does not campaign, because a new leader stamps an entry at once. It still votes.
     */
    public void timeSettled(final boolean isSettled)
    {
        memberRole.isTimeSettled = isSettled;
    }

    /**
     * Makes the leader check a voter's demotion to learner as strictly as its removal. Use it if the node may shut down
     * the log's learners before this log has decided their removal.
     */
    public void treatDemotionsAsRemovals()
    {
        leader.isDemotionFinal = true;
    }

    /**
     * Lets this member announce its votes as a leader, so that followers can decide with them. Call this once all
     * members know the message.
     */
    public void enableEarlyDecisions()
    {
        early.enable();
    }

    /** Whether this member is a follower that decides with its leader's vote, and so no later than the leader. */
    public boolean decidesEarly()
    {
        return role() == Role.FOLLOWER && early.isExpected();
    }

    /**
     * Lets node-wide {@link Pulses} replace unchanged heartbeats. All members must enable this. Call it
     * before the first input.
     */
    public void enableStandingHeartbeats(final StandingLinks standing)
    {
        heartbeats.enableStanding(standing);
    }

    /**
     * Gives a replica without standing heartbeats the longer timeouts that the node's other logs have during an
     * overload. The same thread must run both, and the pulses first.
     */
    public void useGraceOf(final Pulses pulses)
    {
        heartbeats.useGraceOf(pulses);
    }

    /**
     * Returns how long the replica can sleep after a {@link #doWork} that returned 0. The result is 0 if it needs calls
     * at the usual short intervals, which is always the case without {@link #enableStandingHeartbeats}. Any input, or a
     * change in a peer's pulses, ends the sleep. Call {@code doWork} before such an input, so that the replica has the
     * current time.
     */
    public long restNs()
    {
        return Math.min(rest.restNs(), repair.restNs());
    }

    /** Called when the journal is durable up to a position, which never decreases. Releases the waiting responses. */
    public void onDurable(final long position)
    {
        leader.beginInput();
        log.gate.onDurable(position);
        early.decide();
        step.end();
    }

    /**
     * Proposes the open batch, if there is one. If appended records count as durable at once, call this and {@link
     * #onDurable} before {@link #doWork}, so that the leader's vote is sent together with the entry.
     */
    public void closeBatch()
    {
        leader.beginInput();
        step.end();
    }

    /**
     * Appends a command of up to {@code maxCommandLength} bytes, if this member leads. Consecutive offers share a
     * batch. The request id must be the session's next one, or an earlier one for a retry. The buffer is read only
     * during the call.
     * <p>
     * Returns the command's sequence, or a {@link Proposal} code. The sequence is final once {@link #decidedSequence()}
     * reaches it while this member still leads at the same ballot.
     */
    public long offer(
        final long sessionId, final long requestId, final DirectBuffer buffer, final int offset, final int length)
    {
        step.begin();
        return step.end(memberRole.isLeader() ?
            leader.offer(sessionId, requestId, buffer, offset, length) : Proposal.NOT_LEADER);
    }

    /**
     * As the other {@code offer}, for well-formed commands that all go into one entry, or none does. Returns the last
     * one's sequence, or a code of {@link Proposal}. If a condition fails, the requests are used up, and the result is
     * a {@link io.synod.protocol.Rejection}, which becomes final like a sequence.
     */
    public long offer(final AppendRequest request)
    {
        step.begin();
        return step.end(memberRole.isLeader() ? lists.offer(request) : Proposal.NOT_LEADER);
    }

    /** As {@code offer}, but packs empty commands if the entry would be too long. All members must read that. */
    public long offerPacked(final AppendRequest untagged)
    {
        step.begin();
        return step.end(memberRole.isLeader() ? lists.offerPacked(untagged) : Proposal.NOT_LEADER);
    }

    /**
     * Declares that the commands offered from now on are substitutes for refused ones, whose outcome is a
     * {@link io.synod.protocol.Rejection} with this cause. The cause 0 ends that.
     */
    public void substituteFor(final int cause)
    {
        leader.proposer.substituteFor(cause);
    }

    /** Uses up a session's next requests, which are refused for a cause of {@link io.synod.protocol.Rejection}. */
    public long refuse(final AppendRequest request, final int cause)
    {
        step.begin();
        return step.end(memberRole.isLeader() ? lists.refuse(request, cause) : Proposal.NOT_LEADER);
    }

    /**
     * As {@code offer} for each of a request's first commands, but only while they are new, fit into the open batch,
     * and their conditions hold. Returns their number, which is at most {@code maxCount} and may be 0.
     */
    public int offerRun(final AppendRequest request, final int maxCount)
    {
        step.begin();
        return (int)step.end(memberRole.isLeader() ? lists.offerRun(request, maxCount) : 0);
    }

    /** Whether the leader's chain {@link SessionTable#retains} these requests. True on any other member. */
    public boolean retains(final long sessionId, final long requestId, final int count)
    {
        return !memberRole.isLeader() || leader.retains(sessionId, requestId, count);
    }

    public long openSession()
    {
        return openSession(0);
    }

    /**
     * Opens a session and returns its id, or a {@link Proposal} code. The session is open once {@link
     * #decidedThrough()} reaches the id while this member still leads at the same ballot. The owner is as in {@link
     * SessionTable#ownerOf}. 0 means no owner.
     */
    public long openSession(final long owner)
    {
        leader.beginInput();
        return step.end(memberRole.isLeader() ? leader.openSession(owner) : Proposal.NOT_LEADER);
    }

    /**
     * Like {@link #openSession(long)}, for a producer. A rejection of the producer's claim to its name may depend on
     * undecided entries, so it is final only once a later entry of the same ballot is decided.
     */
    public long openProducer(final ProducerClaim claim, final Claimant claimant, final long owner)
    {
        leader.beginInput();
        return step.end(memberRole.isLeader() ? leader.openProducer(claim, claimant, owner) : Proposal.NOT_LEADER);
    }

    /**
     * Closes a session. The reason is {@code BatchDescriptor.CLOSED} or {@code EXPIRED}. Returns the slot of the entry,
     * or a code of {@link Proposal}.
     */
    public long closeSession(final long sessionId, final int reason)
    {
        leader.beginInput();
        return step.end(memberRole.isLeader() ? leader.closeSession(sessionId, reason) : Proposal.NOT_LEADER);
    }

    /**
     * Saves the next sequence that a named subscription needs; 0 removes the subscription. A name has 1 to {@code
     * SubscriptionDescriptor.MAX_NAME_LENGTH} bytes. Returns the slot of the entry, or a code of {@link Proposal}.
     */
    public long savePosition(final DirectBuffer name, final int offset, final int length, final long nextSequence)
    {
        return savePosition(name, offset, length, nextSequence, NameReader.NONE, Claimant.ANONYMOUS);
    }

    /**
     * Saves a subscription's position on behalf of a client, which must own the subscription. If there is no owner, the
     * client becomes the owner. That takes additional entries, so call this again after {@link Proposal#WINDOW_FULL}.
     * The subscription keeps the first filter that a reader states, and belongs to its newest reader.
     */
    public long savePosition(
        final DirectBuffer name, final int offset, final int length, final long nextSequence, final NameReader reader,
        final Claimant claimant)
    {
        leader.beginInput();
        return step.end(memberRole.isLeader() ?
            leader.savePosition(name, offset, length, nextSequence, reader, claimant) : Proposal.NOT_LEADER);
    }

    /**
     * As {@code savePosition}, for the start of a new name that the log has not reached yet: a sequence, or a time if
     * the sequence is 0. The name fills its buffer.
     */
    public long saveStart(final DirectBuffer name, final long sequence, final long timeNs, final Claimant claimant)
    {
        leader.beginInput();
        return step.end(
            memberRole.isLeader() ? leader.saveStart(name, sequence, timeNs, claimant) : Proposal.NOT_LEADER);
    }

    /**
     * Gives a named subscription to another owner, whose name has 1 to {@code OwnerRecord.MAX_OWNER_LENGTH} characters.
     * Returns the slot of the entry, or a code of {@link Proposal}: {@code NO_CHANGE} if there is no such name.
     */
    public long assignSubscription(final DirectBuffer name, final int offset, final int length, final String owner)
    {
        leader.beginInput();
        return step.end(memberRole.isLeader() ?
            leader.positions.assign(name, offset, length, owner) : Proposal.NOT_LEADER);
    }

    /**
     * Replaces the membership with the given {@link io.synod.protocol.MembershipDescriptor}, which must have the next
     * epoch. Commands wait until the change is decided; then the new members participate. Returns the slot of the
     * entry, or a code of {@link Proposal}.
     */
    public long changeMembership(final DirectBuffer description)
    {
        leader.beginInput();
        return step.end(memberRole.isLeader() ? leader.changeMembership(description) : Proposal.NOT_LEADER);
    }

    /**
     * Appends an entry that activates a version of a state machine, given as a {@link
     * io.synod.protocol.VersionDescriptor}. Returns its slot, or a {@link Proposal} code.
     */
    public long activateVersion(final DirectBuffer body)
    {
        leader.beginInput();
        return step.end(memberRole.isLeader() ? leader.activateVersion(body) : Proposal.NOT_LEADER);
    }

    /**
     * Appends an entry without commands, so that replicated time advances while no client appends anything. Returns its
     * slot, or a {@link Proposal} code.
     */
    public long tick()
    {
        leader.beginInput();
        return step.end(memberRole.isLeader() ? leader.tick() : Proposal.NOT_LEADER);
    }

    /**
     * Transfers leadership to another voter once that voter has accepted the whole log. Until then, nothing new is
     * proposed. Returns the slot that the voter must reach, {@link Proposal#NOT_LEADER} or
     * {@link Proposal#NOT_A_VOTER}.
     */
    public long transferLeadership(final int to)
    {
        leader.beginInput();
        return step.end(memberRole.isLeader() ? leader.handOver(to, false) : Proposal.NOT_LEADER);
    }

    /**
     * As {@link #transferLeadership}, for a transfer that no operator requested. The new leader may then still hand
     * over to a voter with a better priority.
     */
    public long handOver(final int to)
    {
        leader.beginInput();
        return step.end(memberRole.isLeader() ? leader.handOver(to, true) : Proposal.NOT_LEADER);
    }

    /**
     * Campaigns now, even if there is a leader: for operators and tests. Returns false if this member leads, campaigns
     * or does not vote, or if its journal is full.
     */
    public boolean campaign()
    {
        leader.beginInput();
        final boolean result = membership.isVoter(memberId()) && memberRole.campaign(RoleCause.ORDERED);
        step.end();
        return result;
    }

    /**
     * Runs one iteration of the event loop: sends the responses, entries and heartbeats that are due, and starts or
     * ends campaigns. The work per call is bounded. {@code wallNs} is in nanoseconds since 1970, and may jump. Returns
     * 0 if there was nothing to do.
     */
    public int doWork(final long nowNs, final long wallNs)
    {
        leader.beginInput();
        final long pauseNs = nowNs - step.nowNs();
        if (pauseNs >= config.timing().leaderTimeoutNs() / 2)
        {
            links.onPause(step.nowNs(), nowNs, heartbeats.pulsing());
            memberRole.onPause(pauseNs);
            space.onPause(pauseNs);
        }
        space.watch(nowNs);
        times.work(nowNs);
        step.time(nowNs, replicatedClock.timeNs(nowNs, wallNs, log.learner.lastTimeNs()));
        final int repairWork = repair.work();
        peerInputs.takePulses();
        elector.reviewDeferral(nowNs);
        int workCount = log.sendDurable();
        workCount += repairWork;
        workCount += follower.sendGap();
        fillSource.abandonLost(times, nowNs);
        workCount += fillSource.work(log.decidedThrough());
        workCount += role() == Role.FOLLOWER ? follower.fetchMissing() : 0;
        workCount += log.marks.work(space);
        workCount += log.workCopy();
        workCount += lists.conditions.work(memberRole.isLeader());
        workCount += memberRole.work(!heartbeats.isCampaignLimitReached());
        workCount += heartbeats.work();
        step.end();
        return workCount;
    }

    /** Replicated time at the last {@link #doWork}, in nanoseconds since 1970. A leader stamps new entries with it. */
    public long timeNs()
    {
        return step.timeNs();
    }

    public int memberId()
    {
        return config.memberId();
    }

    public Role role()
    {
        return memberRole.role();
    }

    /** Why this member last campaigned or stepped down; {@link RoleCause#NONE} if it has done neither since startup. */
    public RoleCause roleCause()
    {
        return memberRole.cause();
    }

    /** The ballot of the leader that this member follows, its own if it leads, or else {@link Ballot#NONE}. */
    public long leaderBallot()
    {
        return elector.followedBallot();
    }

    /** The last slot up to which this member has all decided entries. It decreases only at a restart. */
    public long decidedThrough()
    {
        return log.decidedThrough();
    }

    /** The sequence of the last command in the slots up to {@link #decidedThrough()}; 0 if there is none. */
    public long decidedSequence()
    {
        return log.learner.nextSequence() - 1;
    }

    /** The table of sessions at {@link #decidedThrough()}. Read only, on the replica's thread. */
    public SessionTable sessions()
    {
        return log.sessions;
    }

    /** Positions of named subscriptions at {@link #decidedThrough()}. Read only, on the replica's thread. */
    public SavedPositions positions()
    {
        return log.positions;
    }

    public ReplicaSnapshots snapshots()
    {
        return snapshots;
    }

    public ReplicaReads reads()
    {
        return reads;
    }

    public long ignored(final Ignored reason)
    {
        return step.ignoredCount(reason);
    }

    /**
     * Whether this member leads but cannot take commands, because its disk is full and no other member can take over.
     * False while the journal's next segment file is merely late, or leadership is being transferred. Stays true until
     * space is freed on this or another member.
     */
    public boolean isJournalFull()
    {
        return memberRole.isLeader() && leader.isJournalFull();
    }

    public ReplicaView view()
    {
        return new ReplicaView(this, leader);
    }
}
