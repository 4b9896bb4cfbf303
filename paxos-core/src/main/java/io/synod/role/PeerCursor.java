// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import io.synod.annotation.Internal;
import io.synod.port.Journal;
import io.synod.port.Outbox;
import io.synod.protocol.Entry;
import io.synod.protocol.MemberSet;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;

/**
 * A leader's position in its own journal for one peer: what was sent to it, and what it has accepted. If the outbox has
 * no room, the position stays. A peer that is more than a window behind, or back from an outage, gets the newest
 * slots at once, so that its votes count again; it fetches the older ones itself ({@link CatchUp}).
 * <p>
 * A silence may only mean that the link is slow. So unless little is in flight, the leader sends no entry again until
 * the peer reports it missing in response to a probe: a {@code reAccept}, which has no body and arrives after the rest.
 */
@Internal
public final class PeerCursor
{
    /** As in TCP's fast retransmit (RFC 5681, 3.2): one or two gaps may come from reordering, three mean a loss. */
    private static final int GAPS_TO_REWIND = 3;

    /** After this many nanoseconds without an accept, a heartbeat tells the peer how far the leader has decided. */
    private static final long LONE_DECIDED_NS = 100_000;

    /** About the bytes that an accept takes on a link without its body. */
    private static final int ACCEPT_LENGTH = 160;

    private final int peer;
    private final Journal journal;
    private final Outbox outbox;
    private final int windowSlots;
    private final LinkTimes times;
    private final Entry scratch = new Entry();

    /** First slot of the stream to this peer; never below the first slot of the leader's chain. */
    private long chainFrom;
    private long nextSlot;
    private long ackedThrough;
    /** The slot that the peer needs next, by its last answer. Slots from here to nextSlot are on their way. */
    private long expectedSlot;
    private long toldDecided;
    private long sentNs;
    private long progressNs;
    private int gapCount;
    private long rewoundNs;
    /** After a silence only one accept is sent until the peer answers, so that a dead link costs little. */
    private boolean isProbing;
    /** Probes without a body since the last progress, and whether the last one may still be answered with a gap. */
    private int probes;
    private boolean isProbeOpen;
    /** Much was in flight at the last silence. If it is lost, more would only queue ahead of its repair. */
    private boolean isInDoubt;
    /** The link was down: the peer may acknowledge what it had before, or has fetched, and still lack the rest. */
    private boolean wasDown;
    /** The peer marks its reports of staged slots, so its response to a probe of such a slot shows no loss. */
    private boolean isReporting;
    /** The peer has failed to take the slot that it expects. It may have truncated the values that it promised with. */
    private boolean needsBodies;
    /** The longest entry sent since the peer last had them all; 0 if all were short. */
    private int sendingLength;

    /** A cursor without a stream. */
    public PeerCursor(
        final int peer, final Journal journal, final Outbox outbox, final Limits limits, final LinkTimes times)
    {
        this.peer = peer;
        this.journal = journal;
        this.outbox = outbox;
        this.windowSlots = limits.windowSlots();
        this.times = times;
    }

    /** Begins a leadership: the stream starts at the first slot of the chain. */
    public void start(final long firstUndecided, final long nowNs)
    {
        ackedThrough = Slot.NONE;
        toldDecided = Slot.NONE;
        sentNs = nowNs;
        rewoundNs = Long.MIN_VALUE / 2;
        isProbing = false;
        isReporting = false;
        needsBodies = false;
        sendingLength = 0;
        startStream(firstUndecided, nowNs);
    }

    /** The peer has accepted the chain up to a slot. */
    public void onAccepted(final long acceptedThrough, final long nowNs)
    {
        ackedThrough = Math.max(ackedThrough, acceptedThrough);
        isProbing &= isInDoubt;
        onExpected(acceptedThrough + 1, nowNs);
    }

    /**
     * The peer has staged the recovered slots before this one, and must not acknowledge them yet. It repeats that for
     * each probe and duplicate, so a report without progress is no reason to send anything again.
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
     * The peer says which slot it needs next, because later ones came. Older releases also send their reports in this
     * way. {@link Slot#NONE} means that the peer has nothing of this stream.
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
            rewind(Math.max(wanted, firstUnvouched()), nowNs);
        }
        else if (wanted == expectedSlot && ++gapCount >= GAPS_TO_REWIND &&
            nowNs - rewoundNs >= times.retransmitNs(peer))
        {
            // At most once in the interval, because gaps come twice where messages do.
            rewoundNs = nowNs;
            gapCount = 0;
            // Only one accept until the peer has taken it: else each gap would make the leader send a whole window.
            nextSlot = wanted;
            isProbing = true;
        }
    }

    /**
     * Sends entries as far as the window allows. The campaign that won the ballot knows which peer holds which
     * recovered value.
     */
    public int send(final Pipeline pipeline, final Campaign campaign, final long nowNs)
    {
        final long decidedThrough = pipeline.decidedThrough();
        final boolean isAwaited = Math.min(firstUnvouched(), expectedSlot) < nextSlot;
        if (isAwaited && nowNs - progressNs >= times.backedOffNs(peer, times.retransmitNs(peer), probes, nowNs))
        {
            onSilence(pipeline, nowNs);
        }
        final boolean isBack = nextSlot <= decidedThrough && checkReturn(pipeline, nowNs);
        if (isBack || nextSlot <= decidedThrough - windowSlots || nextSlot < journal.firstSlotKept())
        {
            startStream(decidedThrough + 1, nowNs);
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
            toldDecided = decidedThrough;
            sentNs = nowNs;
            nextSlot++;
            sent++;
        }
        return sent;
    }

    /**
     * Whether a heartbeat must tell the peer how far the leader has decided. That waits until no accept was sent to it
     * for a while, because the next accept usually says it.
     */
    public boolean isDecidedUntold(final long decidedThrough, final long nowNs)
    {
        return toldDecided < decidedThrough && nowNs - sentNs >= LONE_DECIDED_NS;
    }

    /** Whether the peer has acknowledged its whole stream. */
    public boolean isDrained(final Pipeline pipeline)
    {
        return nextSlot >= pipeline.nextSlot() && Math.min(firstUnvouched(), expectedSlot) >= nextSlot;
    }

    /** A message has told the peer how far the leader has decided. */
    public void toldDecided(final long decidedThrough)
    {
        toldDecided = decidedThrough;
    }

    public long nextSlot()
    {
        return nextSlot;
    }

    public long ackedThrough()
    {
        return ackedThrough;
    }

    /** The {@link io.synod.protocol.Heartbeat#sendingLength} for the peer. */
    public int sendingLength()
    {
        return sendingLength;
    }

    /**
     * Whether the peer is back from an outage, and an undecided entry can show it its hole. It may have begun to fetch
     * the decided slots before it heard this leader, so the stream leaves them out.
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
            // If in doubt, the next probe is due at once.
            progressNs = isInDoubt ? nowNs - times.retransmitNs(peer) : nowNs;
            gapCount = 0;
            isProbing = isInDoubt;
            probes = 0;
            isProbeOpen = false;
            sendingLength = slot == nextSlot ? 0 : sendingLength;
        }
    }

    /** A crash of the peer loses stored slots that it had not acknowledged: after a silence, these are sent again. */
    private long firstUnvouched()
    {
        return Math.max(ackedThrough + 1, chainFrom);
    }

    private void onSilence(final Pipeline pipeline, final long nowNs)
    {
        if (!isMuchInFlight() || !journal.read(firstUnvouched(), scratch))
        {
            rewind(firstUnvouched(), nowNs);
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
            if (isReporting && unreported > firstUnvouched() && journal.read(unreported, scratch))
            {
                probe(pipeline);
            }
        }
    }

    /** Asks whether the peer has the entry that was read last. */
    private boolean probe(final Pipeline pipeline)
    {
        return outbox.sendReAccept(
            peer, pipeline.ballot(), chainFrom, pipeline.fence(), pipeline.decidedThrough(), scratch);
    }

    private boolean isMuchInFlight()
    {
        long bytes = 0;
        for (long slot = firstUnvouched(); slot < nextSlot && journal.read(slot, scratch); slot++)
        {
            bytes += ACCEPT_LENGTH + scratch.length();
            if (bytes > LinkTimes.SHORT_LENGTH)
            {
                return true;
            }
        }
        return false;
    }

    /** Sends again from a slot that the peer has not acknowledged. */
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
        Verify.that(journal.read(nextSlot, scratch), "a leader holds its chain", nextSlot, pipeline.ballot());
        Verify.that(
            scratch.ballot() == pipeline.ballot(), "a leader's chain is at its ballot", scratch.ballot(), nextSlot);
        final long fence = pipeline.fence();
        final long decidedThrough = pipeline.decidedThrough();
        if (!isProbing && !needsBodies && nextSlot <= fence && MemberSet.contains(campaign.holders(nextSlot), peer))
        {
            return outbox.sendReAccept(peer, pipeline.ballot(), chainFrom, fence, decidedThrough, scratch);
        }
        return outbox.sendAccept(peer, pipeline.ballot(), chainFrom, fence, decidedThrough, scratch);
    }
}
