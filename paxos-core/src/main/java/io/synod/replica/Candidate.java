// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.Ballot;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Slot;
import io.synod.role.Campaign;
import io.synod.role.FetchTimer;

/**
 * The candidate role. It asks the voters for promises, which report the values that earlier ballots may have chosen. It
 * then accepts these <em>recovered</em> values into its own journal, in order, and has won once the last one (the
 * <em>recovery end</em>) is stored. {@link Campaign} tracks the promises and the values.
 */
final class Candidate extends ReplicaPart
{
    private static final int RECOVERED_PER_STEP = 64;

    /**
     * While a campaign fetches a slot from a reachable peer, its timeout is multiplied by {@code MAX_FETCH_TIMEOUTS},
     * unless more than this many fetches of the slot were lost. One fetch may take longer than the normal timeout, and
     * a new campaign would have to fetch all entry bodies again.
     */
    private static final int TOLERATED_LOSSES = 3;
    private static final int MAX_FETCH_TIMEOUTS = 8;

    private final Entry value = new Entry();
    private final FetchTimer fetchTimer = new FetchTimer(times);

    /** The highest ballot seen so far. The next campaign uses a higher one. */
    private long seenBallot = Ballot.NONE;

    /** The end (exclusive) of the slots that the last fetch requested from the peer {@code lastHolder}. */
    private long fetchLimit;
    private int lastHolder;
    private long missedSlot;

    Candidate(final ReplicaPart replica)
    {
        super(replica);
    }

    void noteBallot(final long ballot)
    {
        seenBallot = Math.max(seenBallot, ballot);
    }

    long ballot()
    {
        return campaign.ballot();
    }

    /**
     * Starts a campaign at a new ballot. The prepares are sent once this member's promise to itself is durable. Returns
     * false, without starting, if the journal is full.
     */
    boolean start()
    {
        final long ballot = nextBallot();
        final long fromSlot = log.decidedThrough() + 1;
        if (!log.promise(ballot, fromSlot))
        {
            return false;
        }
        campaign.start(ballot, fromSlot, step.nowNs());
        fetchLimit = fromSlot;
        missedSlot = Slot.NONE;
        return true;
    }

    void end()
    {
        fetchTimer.cancelRest(outbox, campaign.nextSlot(), fetchLimit, MemberSet.NOBODY, step.nowNs());
        campaign.end();
    }

    boolean hasWon()
    {
        return campaign.stage() == Campaign.Stage.RECOVERING && campaign.nextSlot() > campaign.recoveryEnd();
    }

    /** Whether the recovered entries are still intact. Storing all of them may have taken long. */
    boolean canReadRecovered()
    {
        long slot = campaign.fromSlot();
        while (slot <= campaign.recoveryEnd() && (journal.read(slot, value) || !journal.isFaulty(slot)))
        {
            slot++;
        }
        return slot > campaign.recoveryEnd();
    }

    boolean hasFailed()
    {
        return campaign.stage() == Campaign.Stage.IDLE;
    }

    /** Whether the campaign ended because it discovered a newer membership, which this member has now adopted. */
    boolean hasFoundMembership()
    {
        return campaign.hasFoundMembership();
    }

    void onPromise(final int from, final long ballot, final PromisePart part)
    {
        if (campaign.stage() == Campaign.Stage.IDLE || ballot != campaign.ballot() ||
            !membership.isVoter(from))
        {
            step.ignore(Ignored.OTHER_BALLOT);
            return;
        }
        campaign.onPromise(from, part, step.nowNs());
    }

    /**
     * Extends the fetch timeout if the accept is from the peer that this member is fetching from. That peer is a former
     * leader, whose response may be queued behind further accepts.
     */
    void onAnyAccept(final int from)
    {
        fetchTimer.onAccept(from, step.nowNs());
    }

    /** Handles a fetched entry, which may supply the missing body of the next recovered value. */
    void onFill(final int from, final Entry entry)
    {
        final boolean isRecovering = campaign.stage() == Campaign.Stage.RECOVERING &&
            campaign.nextSlot() <= campaign.recoveryEnd();
        if (!isRecovering || entry.slot() != campaign.nextSlot())
        {
            if (isRecovering && fetchTimer.onOther(from, entry.slot() - campaign.nextSlot(), step.nowNs()) &&
                missedSlot != campaign.nextSlot())
            {
                // The fetched entry for the next slot was lost. Fetch it again at once, but only once per slot.
                missedSlot = campaign.nextSlot();
                fetchLimit = campaign.nextSlot();
            }
            step.ignore(Ignored.UNWANTED_FILL);
            return;
        }
        campaign.nextValue(value);
        if (entry.originBallot() != value.originBallot() || entry.checksum() != value.checksum())
        {
            fetchTimer.onDropped();
            step.ignore(Ignored.UNWANTED_FILL);
            return;
        }
        if (log.gate.isFull())
        {
            fetchTimer.onDropped();
            step.ignore(Ignored.GATE_FULL);
            return;
        }
        final boolean isStored = campaign.isNextCertain() ?
            log.storeDecided(entry.ballot(campaign.nextBallot())) :
            log.accept(campaign.fromSlot(), campaign.recoveryEnd(), entry.ballot(campaign.ballot()));
        if (isStored)
        {
            campaign.onStored(step.nowNs());
            fetchTimer.onStored(from, step.nowNs());
        }
    }

    /** Advances the campaign. Check {@link #hasWon} and {@link #hasFailed} afterwards. */
    int work()
    {
        if (step.nowNs() - campaign.progressNs() >= timeoutNs() + links.graceNs(membership.voters()))
        {
            campaign.end();
            return 1;
        }
        int workCount = 0;
        if (campaign.stage() == Campaign.Stage.PREPARING && log.gate.isPromiseDurable(campaign.ballot()))
        {
            workCount += prepare();
        }
        if (campaign.stage() == Campaign.Stage.RECOVERING)
        {
            workCount += storeRecovered();
        }
        return workCount;
    }

    /** How long a campaign may run without progress. */
    private long timeoutNs()
    {
        // A slot whose entry was lost counts as being fetched, because it is about to be requested again.
        final boolean isFetching = campaign.stage() == Campaign.Stage.RECOVERING &&
            (campaign.nextSlot() < fetchLimit || campaign.nextSlot() == missedSlot);
        final long timeoutNs =
            config.timing().leaderTimeoutNs() + times.longestRoundTripNs(links.goodVoters(step.nowNs())) +
            (isFetching ? times.deliveryNs(lastHolder, step.nowNs()) : 0);
        final boolean mayFetchAgain = isFetching && times.isMeasured(lastHolder) &&
            MemberSet.contains(links.good(step.nowNs()), lastHolder) && fetchTimer.losses() <= TOLERATED_LOSSES;
        return mayFetchAgain ? MAX_FETCH_TIMEOUTS * timeoutNs : timeoutNs;
    }

    /** Returns a ballot above all that this member knows of, including its own earlier ones. */
    private long nextBallot()
    {
        noteBallot(log.acceptor.promisedBallot());
        noteBallot(links.greatestBallot());
        return Ballot.nextAbove(seenBallot, memberId);
    }

    private int prepare()
    {
        int workCount = takeOwnPromise();
        final long others = MemberSet.without(membership.voters(), memberId);
        for (int peer = MemberSet.first(others); peer != MemberSet.NOBODY; peer = MemberSet.next(others, peer))
        {
            if (campaign.takePrepareTurn(peer, step.nowNs(), times.retransmitNs(peer)) &&
                outbox.sendPrepare(peer, campaign.ballot(), campaign.wantedFrom(peer)))
            {
                workCount++;
            }
        }
        if (!campaign.hasQuorum())
        {
            return workCount;
        }
        if (campaign.isBelowTruncation() || campaign.checkMixesChains())
        {
            campaign.end();
        }
        else
        {
            campaign.recover();
        }
        return workCount + 1;
    }

    private int takeOwnPromise()
    {
        int workCount = 0;
        PromisePart part = log.takeOwnPromise();
        while (part != null)
        {
            campaign.onPromise(memberId, part, step.nowNs());
            part = log.takeOwnPromise();
            workCount++;
        }
        return workCount;
    }

    /** Accepts the recovered values at the new ballot, in order; stops at one whose body must be fetched first. */
    private int storeRecovered()
    {
        int workCount = 0;
        while (campaign.stage() == Campaign.Stage.RECOVERING && campaign.nextSlot() <= campaign.recoveryEnd() &&
            workCount < RECOVERED_PER_STEP && !log.gate.isFull())
        {
            campaign.nextValue(value);
            if (!log.acceptor.hasValue(value))
            {
                return workCount + fetch();
            }
            final boolean isStored = campaign.isNextCertain() ?
                log.storeKnown(value.slot(), campaign.nextBallot()) :
                log.reAccept(campaign.ballot(), campaign.fromSlot(), campaign.recoveryEnd(), value.slot());
            if (!isStored)
            {
                return workCount;
            }
            campaign.onStored(step.nowNs());
            workCount++;
        }
        return workCount;
    }

    private int fetch()
    {
        final long holders = MemberSet.without(campaign.holders(campaign.nextSlot()), memberId);
        final boolean isAnswered = campaign.nextSlot() >= fetchLimit;
        final boolean isAwaited = !isAnswered && !fetchTimer.isLost(step.nowNs());
        if (holders == MemberSet.EMPTY || isAwaited)
        {
            return 0;
        }
        final long linked = holders & links.good(step.nowNs());
        lastHolder = chooseHolder(linked != MemberSet.EMPTY ? linked : holders, isAnswered);
        final long slots = (long)config.limits().fetchSlots() * times.fetchFactor(lastHolder);
        final long slotLimit = Math.min(campaign.recoveryEnd() + 1, campaign.nextSlot() + slots);
        if (!outbox.sendFetch(lastHolder, campaign.nextSlot(), slotLimit))
        {
            return 0;
        }
        fetchTimer.cancelRest(outbox, campaign.nextSlot(), fetchLimit, lastHolder, step.nowNs());
        fetchLimit = slotLimit;
        fetchTimer.onAsked(lastHolder, holders, !isAnswered, step.nowNs());
        return 1;
    }

    /** Returns the last peer asked if it responded, and otherwise the next peer that has the value. */
    private int chooseHolder(final long holders, final boolean hasAnswered)
    {
        return hasAnswered && MemberSet.contains(holders, lastHolder) ?
            lastHolder : MemberSet.nextInTurn(holders, lastHolder);
    }
}
