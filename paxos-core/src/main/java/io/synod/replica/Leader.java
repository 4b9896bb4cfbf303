// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import org.agrona.DirectBuffer;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Proposal;
import io.synod.protocol.Slot;
import io.synod.protocol.SubscriptionDescriptor;
import io.synod.protocol.Verify;
import io.synod.role.HandOver;
import io.synod.role.Limits;
import io.synod.role.PeerCursor;
import io.synod.role.Pipeline;
import io.synod.role.Proposer;
import io.synod.session.Claimant;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.session.ProducerTable;

/**
 * The leader role for one ballot: proposes, replicates and decides entries, and transfers leadership. Its
 * <em>chain</em> is the slots that it has proposed at this ballot: first those recovered from earlier ballots, up to
 * the <em>recovery end</em>, and then new ones. It sends them to each peer in order, as a <em>stream</em>.
 */
final class Leader extends ReplicaPart
{
    /** No log reaches this sequence. */
    private static final long MAX_START = (1L << 60) - 1;

    private final Limits limits;
    final Proposer proposer;
    final Pipeline pipeline;
    final PeerStreams streams;
    private final MembershipRules rules;
    final PositionRules positions;
    private final StartRules starts;
    private final HandOver handOver;
    private final Successor successor;
    final Preference preference;
    final Abstention abstention;
    boolean isDemotionFinal;
    /** If the cluster was restored from a backup, the first slot after that backup. */
    private final long restoredSlot;
    /** Whether this ballot's first new entry has yet to be proposed. */
    private boolean isFirstDue;
    private boolean isDecisionDelayed;
    private boolean isHandOverAutomatic;

    Leader(final ReplicaPart replica, final EarlyDecisions early, final long restoredSlot)
    {
        super(replica);
        this.restoredSlot = restoredSlot;
        this.limits = config.limits();
        proposer = new Proposer(journal, limits, membership);
        pipeline = new Pipeline(membership, limits);
        handOver = new HandOver(config.timing());
        streams = new PeerStreams(this, early);
        rules = new MembershipRules(config, membership, step, links);
        positions = new PositionRules(log.positions, pipeline, this::proposePosition);
        starts = new StartRules(journal, log.positions, pipeline, proposer);
        successor = new Successor(this);
        preference = new Preference(this);
        abstention = new Abstention(this);
    }

    /** Starts leading at the winning campaign's ballot. Each peer's stream starts at the campaign's first slot. */
    void start(final boolean isOperatorsChoice)
    {
        final long ballot = campaign.ballot();
        final long fromSlot = campaign.fromSlot();
        final long recoveryEnd = campaign.recoveryEnd();
        proposer.start(ballot, log.sessions, log.learner);
        long recoveredBytes = 0;
        for (long slot = fromSlot; slot <= recoveryEnd; slot++)
        {
            recoveredBytes += proposer.onRecovered(slot);
        }
        pipeline.start(ballot, fromSlot, recoveryEnd, recoveredBytes);
        verifyLeads();
        handOver.end();
        successor.start();
        preference.start(isOperatorsChoice);
        positions.start();
        lease.onElected(step.nowNs());
        isDecisionDelayed = false;
        isFirstDue = true;
        streams.start(fromSlot);
        proposeFirst();
    }

    void end()
    {
        if (handOver.isActive() && times.isMeasured(handOver.to()))
        {
            // Give the successor time to win. If it is distant, its prepare may arrive long after a near peer's nack.
            elector.deferToCandidate(step.nowNs(), MemberSet.of(handOver.to()));
        }
        proposer.stop();
        handOver.end();
    }

    long ballot()
    {
        return pipeline.ballot();
    }

    boolean isUnsent(final int peer, final long decidedThrough)
    {
        return streams.isOpen(peer) && streams.to(peer).isDecidedUnsent(decidedThrough, step.nowNs());
    }

    int sendingLength(final int peer)
    {
        return streams.isOpen(peer) ? streams.to(peer).sendingLength() : 0;
    }

    void sentDecided(final int peer)
    {
        if (streams.isOpen(peer))
        {
            streams.to(peer).sentDecided(pipeline.decidedThrough());
        }
    }

    long offer(
        final long sessionId, final long requestId, final DirectBuffer buffer, final int offset, final int length)
    {
        if (handOver.isActive())
        {
            return Proposal.HANDING_OVER;
        }
        if (length > limits.maxCommandLength())
        {
            return Proposal.TOO_LONG;
        }
        if (!proposer.fits(length))
        {
            closeBatch();
        }
        final int bytes = proposer.openLength() + BatchDescriptor.alignedLength(length);
        if (!pipeline.hasCapacity(bytes) || log.gate.isFull() || isMembershipUndecided() || isRestoredDue())
        {
            // A retry of a request that is already in the chain needs no capacity, so it still gets its sequence.
            final long known = proposer.lookUp(sessionId, requestId);
            return known != 0 ? known : Proposal.WINDOW_FULL;
        }
        final long result = proposer.offer(sessionId, requestId, buffer, offset, length, step.timeNs());
        return result == Proposal.JOURNAL_FULL ? refusalForNoSpace() : result;
    }

    /** Returns {@code WINDOW_FULL} while a lack of journal space may be temporary, and then {@code JOURNAL_FULL}. */
    long refusalForNoSpace()
    {
        return isJournalFull() ? Proposal.JOURNAL_FULL : Proposal.WINDOW_FULL;
    }

    boolean retains(final long sessionId, final long requestId, final int count)
    {
        return proposer.retains(sessionId, requestId, count);
    }

    /** Opens a session: its id is the slot of the entry. */
    long openSession(final long owner)
    {
        final long refusal = proposer.isSessionTableFull() ? Proposal.SESSION_LIMIT : refusal(0);
        return refusal != 0 ? refusal : propose(proposer.makeOpen(pipeline.nextSlot(), owner, step.timeNs()));
    }

    /**
     * Opens a producer's session. It first closes the producer's previous session, which fences that session, so that
     * the number of the producer's last command can no longer change.
     */
    long openProducer(final ProducerClaim claim, final Claimant claimant, final long owner)
    {
        final ProducerTable producers = proposer.producers();
        final long timeNs = proposer.entryTimeNs(step.timeNs());
        final long rejection = producers.judge(claim, claimant, timeNs);
        if (rejection != 0)
        {
            return rejection;
        }
        final ProducerTable.Row known = producers.find(claim.name(), timeNs);
        final long closed =
            known != null && known.hasSession() ? closeSession(known.sessionId(), BatchDescriptor.CLOSED) : 0;
        if (closed < 0)
        {
            return closed;
        }
        final DirectBuffer state = producers.grant(claim, claimant, timeNs).encode();
        final long noRoom = proposer.isSessionTableFull() ? Proposal.SESSION_LIMIT : refusal(0);
        return noRoom != 0 ? noRoom : propose(proposer.makeOpen(pipeline.nextSlot(), owner, state, timeNs));
    }

    long closeSession(final long sessionId, final int reason)
    {
        if (!proposer.isSessionOpen(sessionId))
        {
            return Proposal.SESSION_UNKNOWN;
        }
        final long refusal = refusal(BatchDescriptor.CLOSE_LENGTH);
        if (refusal != 0)
        {
            return refusal;
        }
        return propose(proposer.makeClose(pipeline.nextSlot(), sessionId, reason, step.timeNs()));
    }

    long savePosition(
        final DirectBuffer name, final int offset, final int length, final long nextSequence, final NameReader reader,
        final Claimant claimant)
    {
        final long position = starts.positionFor(name, offset, length, nextSequence, step.timeNs());
        return position < 0 ? position : positions.save(name, offset, length, position, reader, claimant);
    }

    long saveStart(final DirectBuffer name, final long sequence, final long timeNs, final Claimant claimant)
    {
        return sequence == 0 ? positions.saveStartTime(name, 0, name.capacity(), timeNs, claimant) :
            positions.save(name, 0, name.capacity(), Math.min(sequence, MAX_START), NameReader.NONE, claimant);
    }

    private long proposePosition(final long nextSequence, final DirectBuffer name, final int offset, final int length)
    {
        final long refusal = refusal(SubscriptionDescriptor.alignedLength(length));
        return refusal != 0 ? refusal : propose(proposer.makeSubscription(
            pipeline.nextSlot(), nextSequence, name, offset, length, step.timeNs()));
    }

    /** Proposes a new membership. Later proposals wait until it is decided, because its quorums apply to them. */
    long changeMembership(final DirectBuffer description)
    {
        abstention.onChangeRequested();
        final long refusal = pipeline.hasDecidedOwn() ? refusal(0) : Proposal.WINDOW_FULL;
        final long judgement = refusal != 0 ? refusal : rules.judge(description, pipeline, isDemotionFinal);
        return judgement != 0 ? judgement : propose(proposer.makeMembership(
            pipeline.nextSlot(), description, 0, description.capacity(), step.timeNs()));
    }

    /** Whether this leader must step down, because its undecided entries block a membership change on full disks. */
    boolean checkBlocksChange()
    {
        return abstention.checkDue(pipeline, isMembershipUndecided());
    }

    private boolean isMembershipUndecided()
    {
        return proposer.membershipSlot() > log.decidedThrough();
    }

    long activateVersion(final DirectBuffer body)
    {
        final long refusal = body.capacity() > limits.maxBatchLength() ? Proposal.TOO_LONG : refusal(body.capacity());
        return refusal != 0 ? refusal : propose(proposer.makeVersion(pipeline.nextSlot(), body, step.timeNs()));
    }

    boolean hasCommands()
    {
        return proposer.isOpen() || proposer.nextSequence() > 1;
    }

    long tick()
    {
        final long refusal = refusal(0);
        return refusal != 0 ? refusal :
            propose(proposer.makeEmpty(pipeline.nextSlot(), EntryKind.NO_OP, step.timeNs()));
    }

    /**
     * Proposes this ballot's first new entry. Once that is decided, so are all earlier slots. The entry waits for
     * capacity in the window, so that rapid leader changes do not pile up undecided slots.
     */
    private void proposeFirst()
    {
        final byte kind = isFirstAfterBackup() ? EntryKind.RESTORED : EntryKind.NO_OP;
        isFirstDue = backPressure(0) != 0 ||
            propose(proposer.makeFirst(pipeline.nextSlot(), kind, step.timeNs())) < 0;
    }

    private boolean isFirstAfterBackup()
    {
        return pipeline.nextSlot() == restoredSlot;
    }

    /** Whether other proposals must wait, so that the first slot after a backup gets the {@code RESTORED} entry. */
    private boolean isRestoredDue()
    {
        return isFirstDue && isFirstAfterBackup();
    }

    /**
     * Called at the start of any input other than an offered command. The open batch is closed first, because nothing
     * else can be appended to the journal while a batch is being written at its tail.
     */
    void beginInput()
    {
        step.begin();
        closeBatch();
    }

    void closeBatch()
    {
        if (proposer.isOpen())
        {
            propose(proposer.closeBatch(pipeline.nextSlot()));
        }
    }

    void onAccepted(final int from, final long through)
    {
        if (through > pipeline.proposedThrough())
        {
            step.ignore(Ignored.OTHER_BALLOT);
            return;
        }
        if (from != memberId && streams.isOpen(from))
        {
            streams.to(from).onAccepted(through, step.nowNs());
        }
        decide(pipeline.onAccepted(from, through));
    }

    private void decide(final long decided)
    {
        isDecisionDelayed = decided > pipeline.decidedThrough() && lease.checkWaiting(step.nowNs());
        if (decided > pipeline.decidedThrough() && !isDecisionDelayed)
        {
            verifyLeads();
            Verify.that(
                decided <= pipeline.proposedThrough(),
                "a quorum acknowledged a slot that was never proposed (acknowledged, proposed)",
                decided,
                pipeline.proposedThrough());
            final long bytes = log.learner.advanceTo(decided);
            // The learner stops before a damaged entry.
            isDecisionDelayed = log.decidedThrough() < decided;
            pipeline.onDecided(log.decidedThrough(), bytes);
            if (streams.isMembershipNew())
            {
                streams.start(log.decidedThrough() + 1);
            }
        }
    }

    void onGap(final int from, final long expectedSlot, final boolean isReport)
    {
        if (streams.isOpen(from))
        {
            final PeerCursor stream = streams.to(from);
            if (isReport)
            {
                stream.onReport(expectedSlot, pipeline, step.nowNs());
                return;
            }
            stream.onGap(expectedSlot, pipeline, step.nowNs());
            // The peer may lack a recovered value that its promise reported, so send the body from now on.
            campaign.onValueLost(from, stream.nextSlot());
        }
    }

    long handOver(final int to, final boolean isAutomatic)
    {
        if (to == memberId || !membership.isVoter(to))
        {
            return Proposal.NOT_A_VOTER;
        }
        startHandOver(to, isAutomatic);
        return pipeline.proposedThrough();
    }

    boolean isHandingOver()
    {
        return handOver.isActive();
    }

    int work()
    {
        final long ownThrough = log.gate.takeOwnAccepted(pipeline.ballot());
        int workCount = 0;
        if (ownThrough != Slot.NONE)
        {
            Verify.that(
                ownThrough <= pipeline.proposedThrough(),
                "the leader's disk acknowledged a slot that was never proposed (acknowledged, proposed)",
                ownThrough,
                pipeline.proposedThrough());
            onAccepted(memberId, ownThrough);
            workCount++;
        }
        if (isDecisionDelayed)
        {
            decide(pipeline.acceptedThrough());
        }
        if (isFirstDue)
        {
            proposeFirst();
        }
        workCount += streams.send(pipeline, campaign);
        final int preferred = preference.review(streams, pipeline);
        if (preferred != MemberSet.NOBODY && !handOver.isActive())
        {
            startHandOver(preferred, true);
        }
        return workCount + (handOver.isActive() ? workHandOver() : leaveIfFull());
    }

    /** Returns how long this leader can sleep; see {@link Replica#restNs}. */
    long restNs()
    {
        final boolean isProposing = isFirstDue && !space.isFull() || proposer.isOpen() ||
            pipeline.decidedThrough() < pipeline.proposedThrough();
        return isProposing || handOver.isActive() || !streams.isDrained(pipeline) ? 0 : preference.restNs();
    }

    /** Whether clients must wait until space is freed on this member's disk, because no other member can take over. */
    boolean isJournalFull()
    {
        return space.isFull() && !(handOver.isActive() && successor.isFirstTry());
    }

    private int leaveIfFull()
    {
        final int to = successor.find(streams, pipeline.decidedThrough(), step.nowNs());
        if (to == MemberSet.NOBODY)
        {
            return 0;
        }
        startHandOver(to, true);
        return 1;
    }

    private void startHandOver(final int to, final boolean isAutomatic)
    {
        handOver.start(to, step.nowNs());
        isHandOverAutomatic = isAutomatic;
    }

    private int workHandOver()
    {
        if (handOver.isLate(step.nowNs() - 2 * times.roundTripNs(handOver.to())))
        {
            handOver.end();
            if (pipeline.decidedThrough() < pipeline.proposedThrough())
            {
                successor.onTriedTooEarly();
            }
            return 1;
        }
        final long storedThrough = streams.storedThrough(handOver.to());
        if (handOver.isReady(storedThrough, pipeline.decidedThrough(), pipeline.proposedThrough()) &&
            outbox.sendHandOver(handOver.to(), pipeline.ballot(), isHandOverAutomatic))
        {
            handOver.asked();
            return 1;
        }
        return 0;
    }

    long refusal(final int bytes)
    {
        return isRestoredDue() ? Proposal.WINDOW_FULL : backPressure(bytes);
    }

    private long backPressure(final int bytes)
    {
        if (handOver.isActive())
        {
            return Proposal.HANDING_OVER;
        }
        return pipeline.hasCapacity(bytes) && !log.gate.isFull() && !isMembershipUndecided() ? 0 : Proposal.WINDOW_FULL;
    }

    long propose(final Entry entry)
    {
        if (entry == null)
        {
            return refusalForNoSpace();
        }
        final int bytes = entry.length();
        final long slot = entry.slot();
        verifyLeads();
        verifyMayPropose(slot, entry.ballot());
        log.acceptOwn(pipeline.chainFrom(), pipeline.recoveryEnd(), entry);
        pipeline.onProposed(bytes);
        verifyChain();
        return slot;
    }

    /** A higher promise ends the leadership (protocol.md 4.9), and until then only {@link #decide} decides slots. */
    private void verifyLeads()
    {
        Verify.that(
            log.acceptor.promisedBallot() == pipeline.ballot(),
            "the leader's ballot is not the one that it has promised (ballot, promised)",
            pipeline.ballot(),
            log.acceptor.promisedBallot());
        Verify.that(
            log.decidedThrough() == pipeline.decidedThrough(),
            "the leader and its log disagree on the last decided slot (leader, log)",
            pipeline.decidedThrough(),
            log.decidedThrough());
    }

    /** Checks an entry before it reaches the journal. The window's byte limit is not exact, so it is not checked. */
    private void verifyMayPropose(final long slot, final long ballot)
    {
        Verify.that(
            ballot == pipeline.ballot(), "a new entry is not at the leader's ballot (entry, leader)", ballot, ballot());
        Verify.that(
            slot == pipeline.nextSlot(), "a new entry is not in the next slot (slot, next)", slot, pipeline.nextSlot());
        Verify.that(
            slot - pipeline.decidedThrough() <= limits.windowSlots(),
            "a new entry is outside the window (slot, decided)",
            slot,
            pipeline.decidedThrough());
        Verify.that(
            proposer.membershipSlot() <= pipeline.decidedThrough() || proposer.membershipSlot() == slot,
            "a new entry follows an undecided membership entry (slot, membership slot)",
            slot,
            proposer.membershipSlot());
    }

    /** Holds only after a proposal: a leader that recovered nothing still has the chain of an earlier ballot. */
    private void verifyChain()
    {
        Verify.that(
            log.acceptor.chainBallot() == pipeline.ballot(),
            "the leader's chain is at another ballot (chain, leader)",
            log.acceptor.chainBallot(),
            pipeline.ballot());
        Verify.that(
            log.acceptor.acceptedThrough() == pipeline.proposedThrough(),
            "the leader's chain does not end at its last proposal (accepted, proposed)",
            log.acceptor.acceptedThrough(),
            pipeline.proposedThrough());
    }
}
