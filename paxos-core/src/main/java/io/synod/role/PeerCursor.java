// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;

/**
 * The leader's replication state for one peer, like Raft's {@code nextIndex} and {@code matchIndex}. The leader sends
 * the peer a <em>stream</em> of consecutive slots. Under back pressure the cursor stays in place. A peer that lags by
 * more than a window, or returns from an outage, gets the newest slots immediately so that its votes count again. The
 * skipped slots are a <em>hole</em>, which the peer fetches itself ({@link CatchUp}).
 * <p>
 * Silence may only mean that the link is slow. So if much data is in flight, the leader resends it only after a
 * <em>probe</em> has shown a loss. A probe is a {@code reAccept} message for an unacknowledged entry. It has no body,
 * and arrives after everything in flight. If the peer lacks that entry, it responds with a {@code gap} message, which
 * names the slot that it needs.
 */
public final class PeerCursor
{
    /**
     * The number of gap messages that trigger a retransmission. As in TCP's fast retransmit (RFC 5681, 3.2), one or two
     * may come from reordering, but three mean a loss.
     */
    private static final int GAPS_TO_REWIND = 3;

    /** If no accept was sent for this long, a heartbeat carries the leader's {@code decidedThrough} to the peer. */
    private static final long LONE_DECIDED_NS = 100_000;

    /** The approximate size of an accept on the wire, without its body. */
    private static final int ACCEPT_LENGTH = 160;

    private final int peer;
    private final Journal journal;
    private final Outbox outbox;
    private final int windowSlots;
    private final LinkTimes times;
    private final Entry scratch = new Entry();

    /** First slot of the stream to this peer; never below the first slot that the leader proposed at its ballot. */
    private long chainFrom;
    private long nextSlot;
    private long ackedThrough;
    /** The slot that the peer needs next, according to its last response. Slots from here to nextSlot are in flight. */
    private long expectedSlot;
    private long sentDecided;
    /** The highest vote of the leader that the peer was sent, and with which it can decide by itself. */
    private long announcedThrough;
    private long sentNs;
    private long progressNs;
    private int gapCount;
    private long rewoundNs;
    /**
     * Whether only one accept may be in flight. It is true from a timeout, or from a refusal by a link that is down,
     * until the peer responds. A dead link then costs little.
     */
    private boolean isProbing;
    /**
     * The number of probes since the last progress. {@code isProbeOpen} is true while the last probe may still be
     * answered with a gap message.
     */
    private int probes;
    private boolean isProbeOpen;
    /**
     * Whether much data was in flight at the last timeout. If that data was lost, sending more entries would only delay
     * its retransmission.
     */
    private boolean isInDoubt;
    /**
     * Whether the link was down. Acknowledgements then do not show that the data in flight has arrived: the peer may
     * acknowledge slots that it already had or has fetched, and still lack the rest.
     */
    private boolean wasDown;
    /**
     * Whether the peer has reported <em>staged</em> slots: recovered ones that it has stored, but cannot acknowledge
     * until the last of them arrives. If so, its response to a probe of a staged slot is a progress report, not a sign
     * of loss.
     */
    private boolean isReporting;
    /**
     * Whether the peer reported a gap at its expected slot. It may no longer have the values that its promise reported,
     * so it must be sent full accepts instead of re-accepts.
     */
    private boolean needsBodies;
    /**
     * The length of the longest entry sent since the peer was last up to date; 0 if none exceeded {@link
     * LinkTimes#SHORT_LENGTH}.
     */
    private int sendingLength;

    public PeerCursor(
        final int peer, final Journal journal, final Outbox outbox, final Limits limits, final LinkTimes times)
    {
        this.peer = peer;
        this.journal = journal;
        this.outbox = outbox;
        this.windowSlots = limits.windowSlots();
        this.times = times;
    }

    /** Starts the stream at the first undecided slot, after an election or a membership change. */
    public void start(final long firstUndecided, final long nowNs)
    {
        ackedThrough = Slot.NONE;
        sentDecided = Slot.NONE;
        announcedThrough = Slot.NONE;
        sentNs = nowNs;
        rewoundNs = Long.MIN_VALUE / 2;
        isProbing = false;
        isReporting = false;
        needsBodies = false;
        sendingLength = 0;
        startStream(firstUndecided, nowNs);
    }

    public void onAccepted(final long acceptedThrough, final long nowNs)
    {
        ackedThrough = Math.max(ackedThrough, acceptedThrough);
        isProbing &= isInDoubt;
        onExpected(acceptedThrough + 1, nowNs);
    }

    /**
     * Handles a report that the peer has staged the recovered slots before {@code slot}, which it must not acknowledge
     * yet. The peer repeats the report for each probe and duplicate, so a report without progress triggers no
     * retransmission.
     */
    public void onReport(final long slot, final Pipeline pipeline, final long nowNs)
    {
        isReporting = true;
        if (slot > expectedSlot)
        {
            onGap(slot, pipeline, nowNs);
        }
    }

    /**
     * Handles the peer's request for {@code slot}, sent because later slots arrived first. {@link Slot#NONE} means that
     * the peer has nothing from this stream.
     */
    public void onGap(final long slot, final Pipeline pipeline, final long nowNs)
    {
        final boolean isOfStream = slot >= pipeline.chainFrom() && slot <= pipeline.nextSlot();
        final long streamFrom = isOfStream ? chainFrom : pipeline.decidedThrough() + 1;
        final long wanted = Math.max(slot, streamFrom);
        needsBodies |= wanted == expectedSlot;
        if (streamFrom != chainFrom)
        {
            startStream(streamFrom, nowNs);
        }
        else if (wanted > expectedSlot)
        {
            onExpected(wanted, nowNs);
        }
        else if (isProbeOpen)
        {
            rewoundNs = nowNs;
            rewind(Math.max(wanted, firstUnacked()), nowNs);
        }
        else if (wanted == expectedSlot && ++gapCount >= GAPS_TO_REWIND &&
            nowNs - rewoundNs >= times.retransmitNs(peer))
        {
            // Rewind at most once per interval, because duplicated messages cause duplicated gaps.
            rewoundNs = nowNs;
            gapCount = 0;
            // Keep only one accept in flight until it is stored. Otherwise each gap would resend a whole window.
            nextSlot = wanted;
            isProbing = true;
        }
    }

    /**
     * Sends as many entries as the window allows. {@code campaign} is the one that this leader won. It shows which
     * recovered values the peer already has, so that their bodies need not be sent.
     */
    public int send(final Pipeline pipeline, final Campaign campaign, final long nowNs)
    {
        final long decidedThrough = pipeline.decidedThrough();
        final boolean isAwaited = Math.min(firstUnacked(), expectedSlot) < nextSlot;
        if (isAwaited && nowNs - progressNs >= times.backedOffNs(peer, times.retransmitNs(peer), probes, nowNs))
        {
            onSilence(pipeline, nowNs);
        }
        final boolean isBack = nextSlot <= decidedThrough && checkReturn(pipeline, nowNs);
        if (isBack || nextSlot <= decidedThrough - windowSlots || nextSlot < journal.firstSlotKept())
        {
            startStream(decidedThrough + 1, nowNs);
        }
        if (nextSlot <= decidedThrough && journal.isFaulty(nextSlot))
        {
            // The peer fetches the damaged entry from another member, and votes on newer ones meanwhile.
            startStream(pipeline.decidedThrough() + 1, nowNs);
        }
        int sent = 0;
        final long slotLimit = Math.min(pipeline.nextSlot(), expectedSlot + (isProbing ? 1 : windowSlots));
        while (nextSlot < slotLimit && sendNext(pipeline, campaign))
        {
            if (nextSlot == expectedSlot)
            {
                progressNs = nowNs;
            }
            if (scratch.length() > LinkTimes.SHORT_LENGTH)
            {
                sendingLength = Math.max(sendingLength, scratch.length());
            }
            sentDecided = decidedThrough;
            sentNs = nowNs;
            nextSlot++;
            sent++;
        }
        if (nextSlot == expectedSlot && nextSlot < slotLimit && times.isDown(peer, nowNs))
        {
            // The link refuses the first entry, so no timeout will start the probing. A peer that restarts drops all
            // entries until it has checked its directory with this node, and the answer would queue behind them.
            isProbing = true;
        }
        return sent;
    }

    /** Whether the leader's durable vote covers a slot that the peer was sent, and cannot decide yet. */
    public boolean isVoteDue(final long ownThrough, final long decidedThrough)
    {
        return Math.min(ownThrough, nextSlot - 1) > Math.max(announcedThrough, decidedThrough);
    }

    /** Announces the leader's durable vote for the slots that the peer was sent. Returns 0 under back pressure. */
    public int sendVote(final long ballot, final long ownThrough)
    {
        final long through = Math.min(ownThrough, nextSlot - 1);
        if (!outbox.sendLeaderVote(peer, ballot, through))
        {
            return 0;
        }
        announcedThrough = through;
        return 1;
    }

    public long announcedThrough()
    {
        return announcedThrough;
    }

    /** Whether {@link #isDecidedUnsent} is only waiting for its time. */
    public boolean isDecidedHeld(final long decidedThrough, final long nowNs)
    {
        return isUninformed(decidedThrough) && nowNs - sentNs < LONE_DECIDED_NS;
    }

    /** Whether the peer has been sent neither a decision nor the vote with which it can decide by itself. */
    private boolean isUninformed(final long decidedThrough)
    {
        return Math.max(sentDecided, announcedThrough) < decidedThrough;
    }

    /**
     * Whether a heartbeat must carry {@code decidedThrough} to the peer. The next accept usually carries it, so this is
     * true only after no accept has been sent for {@code LONE_DECIDED_NS}.
     */
    public boolean isDecidedUnsent(final long decidedThrough, final long nowNs)
    {
        return isUninformed(decidedThrough) && nowNs - sentNs >= LONE_DECIDED_NS;
    }

    /** Whether the peer has acknowledged its whole stream. */
    public boolean isDrained(final Pipeline pipeline)
    {
        return nextSlot >= pipeline.nextSlot() && Math.min(firstUnacked(), expectedSlot) >= nextSlot;
    }

    public void sentDecided(final long decidedThrough)
    {
        sentDecided = decidedThrough;
    }

    public int peer()
    {
        return peer;
    }

    public long nextSlot()
    {
        return nextSlot;
    }

    public long ackedThrough()
    {
        return ackedThrough;
    }

    /**
     * The length of the longest entry that may still be in flight to the peer, which is reported as {@link
     * io.synod.protocol.Heartbeat#sendingLength}.
     */
    public int sendingLength()
    {
        return sendingLength;
    }

    /**
     * Whether the peer has returned from an outage, and there is an undecided entry to restart its stream with. That
     * entry shows the peer that it has a hole. The stream skips the decided slots, because the peer may have started
     * fetching them before it heard this leader.
     */
    private boolean checkReturn(final Pipeline pipeline, final long nowNs)
    {
        final boolean isDown = times.isDown(peer, nowNs);
        wasDown |= isDown;
        return wasDown && !isDown && pipeline.decidedThrough() < pipeline.proposedThrough();
    }

    private void startStream(final long fromSlot, final long nowNs)
    {
        chainFrom = fromSlot;
        nextSlot = fromSlot;
        expectedSlot = fromSlot;
        progressNs = nowNs;
        gapCount = 0;
        probes = 0;
        isProbeOpen = false;
        isInDoubt = false;
        wasDown = false;
    }

    private void onExpected(final long slot, final long nowNs)
    {
        if (slot > expectedSlot)
        {
            expectedSlot = slot;
            nextSlot = Math.max(nextSlot, slot);
            isInDoubt &= wasDown && slot < nextSlot;
            wasDown = isInDoubt;
            // If the data in flight may be lost, the next probe is due at once.
            progressNs = isInDoubt ? nowNs - times.retransmitNs(peer) : nowNs;
            gapCount = 0;
            isProbing = isInDoubt;
            probes = 0;
            isProbeOpen = false;
            sendingLength = slot == nextSlot ? 0 : sendingLength;
        }
    }

    /** The first unacknowledged slot. Retransmission starts here, because the peer may lose such slots in a crash. */
    private long firstUnacked()
    {
        return Math.max(ackedThrough + 1, chainFrom);
    }

    private void onSilence(final Pipeline pipeline, final long nowNs)
    {
        if (!isMuchInFlight() || !journal.read(firstUnacked(), scratch))
        {
            rewind(firstUnacked(), nowNs);
            return;
        }
        progressNs = nowNs;
        isProbing = true;
        isInDoubt = true;
        wasDown |= times.isDown(peer, nowNs);
        if (probe(pipeline))
        {
            probes = times.isDown(peer, nowNs) ? 0 : Math.min(probes + 1, LinkTimes.MAX_BACKOFF);
            isProbeOpen = true;
            final long unreported = Math.min(expectedSlot, nextSlot - 1);
            if (isReporting && unreported > firstUnacked() && journal.read(unreported, scratch))
            {
                probe(pipeline);
            }
        }
    }

    /** Sends a probe, which asks whether the peer has the entry that was last read from the journal. */
    private boolean probe(final Pipeline pipeline)
    {
        return outbox.sendReAccept(
            peer, pipeline.ballot(), chainFrom, pipeline.recoveryEnd(), pipeline.decidedThrough(), scratch);
    }

    private boolean isMuchInFlight()
    {
        long bytes = 0;
        for (long slot = firstUnacked(); slot < nextSlot && journal.read(slot, scratch); slot++)
        {
            bytes += ACCEPT_LENGTH + scratch.length();
            if (bytes > LinkTimes.SHORT_LENGTH)
            {
                return true;
            }
        }
        return false;
    }

    /** Restarts transmission from an unacknowledged slot, one accept at a time until the peer responds. */
    private void rewind(final long slot, final long nowNs)
    {
        nextSlot = slot;
        isProbeOpen = false;
        expectedSlot = nextSlot;
        progressNs = nowNs;
        gapCount = 0;
        isProbing = true;
    }

    private boolean sendNext(final Pipeline pipeline, final Campaign campaign)
    {
        if (!journal.read(nextSlot, scratch))
        {
            Verify.that(journal.isFaulty(nextSlot), "a leader holds its chain", nextSlot, pipeline.ballot());
            return false;
        }
        Verify.that(
            scratch.ballot() == pipeline.ballot(), "a leader's chain is at its ballot", scratch.ballot(), nextSlot);
        final long recoveryEnd = pipeline.recoveryEnd();
        final long decidedThrough = pipeline.decidedThrough();
        if (!isProbing && !needsBodies && nextSlot <= recoveryEnd &&
            MemberSet.contains(campaign.holders(nextSlot), peer))
        {
            return outbox.sendReAccept(peer, pipeline.ballot(), chainFrom, recoveryEnd, decidedThrough, scratch);
        }
        return outbox.sendAccept(peer, pipeline.ballot(), chainFrom, recoveryEnd, decidedThrough, scratch);
    }
}
