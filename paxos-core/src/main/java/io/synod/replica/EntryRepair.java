// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.port.JournalRepairs;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;

/**
 * Fetches intact copies of the entries that were found damaged while this member runs, in every role ({@code
 * docs/internals/damage.md}). A <em>round</em> asks one peer for all of them, one range of slots at a time. A peer that
 * has no copy does not respond, so the next round asks the next peer.
 */
final class EntryRepair extends ReplicaPart
{
    /** How long all peers must have been reachable, and have sent no copy, before the search has failed. */
    static final long GIVE_UP_NS = 10_000_000_000L;

    /** The pause between fetches after the first rounds. Each fetch cancels any other that the peer is serving. */
    private static final long SLOW_NS = 1_000_000_000L;
    private static final int ROUNDS_PER_PEER = 2;

    private final JournalRepairs repairs;
    private boolean isActive;
    private long found;
    private int peer = MemberSet.NOBODY;

    /** The end (exclusive) of the slots that the last fetch requested. The round continues there. */
    private long askedLimit;
    private long dueNs;
    private int rounds;

    /** Since when all peers have been reachable without any repair, and the rounds begun since then. */
    private long fruitlessSinceNs;
    private int fruitlessRounds;

    EntryRepair(final ReplicaPart replica)
    {
        super(replica);
        repairs = journal.repairs();
    }

    int work()
    {
        final long nowNs = step.nowNs();
        final int workCount = repairs.review(nowNs);
        if (repairs.nextDamaged(Slot.FIRST) == Slot.NONE)
        {
            isActive = false;
            return workCount;
        }
        if (!isActive || found != repairs.found())
        {
            start(nowNs);
        }
        final long peers = membership.peersOf(memberId);
        final long heard = peers & links.heard(nowNs);
        if (heard != peers)
        {
            restartGivingUp(nowNs);
        }
        repairs.noCopy(peers == MemberSet.EMPTY ||
            fruitlessRounds > ROUNDS_PER_PEER * MemberSet.size(peers) && nowNs - fruitlessSinceNs >= GIVE_UP_NS);
        return workCount + (nowNs - dueNs >= 0 ? ask(heard, nowNs) : 0);
    }

    /** How long the replica may sleep, as far as repairs are concerned. */
    long restNs()
    {
        return isActive ? Math.max(0, dueNs - step.nowNs()) : Replica.UNTIL_WOKEN;
    }

    /** Whether an entry in {@code [fromSlot, throughSlot]} is known to be damaged. */
    boolean isAnyDamaged(final long fromSlot, final long throughSlot)
    {
        final long slot = repairs.nextDamaged(fromSlot);
        return slot != Slot.NONE && slot <= throughSlot;
    }

    /**
     * Handles a fetched entry. Returns true if it was for a damaged slot that is decided here, in which case no role
     * has a use for it.
     */
    boolean onFill(final long peerDecidedThrough, final Entry entry)
    {
        final long slot = entry.slot();
        if (!isAnyDamaged(slot, slot))
        {
            return false;
        }
        final boolean isDecided = slot <= log.decidedThrough();
        if (log.repairInPlace(entry) || isDecided && slot <= peerDecidedThrough && log.storeAgain(entry))
        {
            rounds = 0;
            restartGivingUp(step.nowNs());
            dueNs = slot + 1 == askedLimit ? step.nowNs() : dueNs;
        }
        return isDecided;
    }

    private void start(final long nowNs)
    {
        if (!isActive)
        {
            askedLimit = Long.MAX_VALUE;
        }
        dueNs = !isActive || isSlow() ? nowNs : dueNs;
        isActive = true;
        found = repairs.found();
        rounds = 0;
        restartGivingUp(nowNs);
    }

    private void restartGivingUp(final long nowNs)
    {
        fruitlessSinceNs = nowNs;
        fruitlessRounds = 0;
    }

    private boolean isSlow()
    {
        return rounds > ROUNDS_PER_PEER * MemberSet.size(membership.peersOf(memberId));
    }

    private int ask(final long heard, final long nowNs)
    {
        long slot = repairs.nextDamaged(askedLimit);
        if (slot == Slot.NONE || heard != MemberSet.EMPTY && !MemberSet.contains(heard, peer))
        {
            slot = repairs.nextDamaged(Slot.FIRST);
            peer = heard == MemberSet.EMPTY ? peer : MemberSet.nextInTurn(heard, peer);
            rounds++;
            fruitlessRounds++;
        }
        repairs.recheck(slot);
        askedLimit = slot + 1;
        if (heard == MemberSet.EMPTY)
        {
            dueNs = nowNs + (isSlow() ? SLOW_NS : config.timing().heartbeatIntervalNs());
            return 0;
        }
        while (askedLimit - slot < config.limits().fetchSlots() && isAnyDamaged(askedLimit, askedLimit))
        {
            askedLimit++;
        }
        if (isSlow() && rounds / MemberSet.size(heard) % 2 == 1)
        {
            // A peer that has truncated the start of a range sends nothing of it, so try each later start in turn.
            slot = askedLimit - 1 - (rounds / MemberSet.size(heard) / 2 - 1) % (askedLimit - slot);
        }
        final long timeoutNs = 2 * times.retransmitNs(peer) + times.deliveryNs(peer, nowNs);
        dueNs = nowNs + Math.max(timeoutNs, isSlow() ? SLOW_NS : 0);
        // A fetch that is back-pressured is like one that is lost.
        return outbox.sendFetch(peer, slot, askedLimit) ? 1 : 0;
    }
}
