// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.LongStream;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.AcceptDecoder;
import io.synod.codecs.peer.FetchDecoder;
import io.synod.codecs.peer.FillDecoder;
import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.codecs.peer.HeartbeatDecoder;
import io.synod.protocol.Ballot;
import io.synod.simulator.check.ChosenLog;
import io.synod.transport.PeerAdapter;

/**
 * Counts the bytes that {@link SimPipes} carry to one member, so that {@code WideAreaRun} can check its limit on
 * network traffic (rule B4). The member needs one copy of each chosen entry. Each further copy counts against the
 * limit, unless it matches one of the legitimate cases in {@code docs/internals/protocol-timers.md}.
 */
public final class ByteLedger
{
    private static final int BLOCK = FrameHeaderDecoder.ENCODED_LENGTH;
    private static final int VERSION = FrameHeaderDecoder.SCHEMA_VERSION;

    /**
     * A route by which entries reach the member: one ballot's stream of accepts or, if the ballot is {@link
     * Ballot#NONE}, the responses to fetches. {@code generation} changes each time the member starts or crashes, so no
     * channel spans a restart.
     */
    private record Channel(int generation, long ballot)
    {
    }

    /**
     * The first frame that carries an entry in a channel: an accept, or a fill (the response to a fetch). {@code
     * topBallot} is the highest ballot of any accept sent until then.
     */
    record Copy(
        int from, Channel channel, long slot, long origin, long topBallot, int length, long sentNs, long arrivesNs)
    {
        boolean isFill()
        {
            return channel.ballot == Ballot.NONE;
        }
    }

    private final int windowSlots;
    /** The copies of each slot, in the order in which they were sent. */
    private final Map<Long, List<Copy>> copies = new HashMap<>();
    /** When the member first asked for each slot. */
    private final Map<Long, Long> askedNs = new HashMap<>();
    /** For each peer, the send time of its oldest undelivered heartbeat, as of the member's last repeated fetch. */
    private final Map<Integer, Long> uninformedSinceNs = new HashMap<>();
    private final Map<Integer, Queue<Long>> queuedHeartbeats = new HashMap<>();
    private int generation;
    private long decidedAtRestart;
    private boolean hadHole;
    private long bytes;
    private long repeatedBytes;

    ByteLedger(final int windowSlots)
    {
        this.windowSlots = windowSlots;
    }

    /**
     * Counts a frame sent to the member. Returns a {@link Copy} if the frame is the first to carry an entry in its
     * channel, and otherwise null.
     */
    Copy onFrame(final int from, final DirectBuffer frame, final long topBallot, final long nowNs, final long arrivesNs)
    {
        final int templateId = PeerAdapter.templateId(frame, 0, frame.capacity());
        if (templateId == HeartbeatDecoder.TEMPLATE_ID)
        {
            queuedHeartbeats.computeIfAbsent(from, peer -> new ArrayDeque<>()).add(nowNs);
            return null;
        }
        if (templateId == AcceptDecoder.TEMPLATE_ID)
        {
            final AcceptDecoder accept = new AcceptDecoder().wrap(frame, BLOCK, AcceptDecoder.BLOCK_LENGTH, VERSION);
            return add(new Copy(from, new Channel(generation, accept.ballot()), accept.entry().slot(),
                accept.entry().originBallot(), topBallot, frame.capacity(), nowNs, arrivesNs));
        }
        if (templateId == FillDecoder.TEMPLATE_ID)
        {
            final FillDecoder fill = new FillDecoder().wrap(frame, BLOCK, FillDecoder.BLOCK_LENGTH, VERSION);
            return add(new Copy(from, new Channel(generation, Ballot.NONE), fill.entry().slot(),
                fill.entry().originBallot(), topBallot, frame.capacity(), nowNs, arrivesNs));
        }
        bytes += frame.capacity();
        return null;
    }

    private Copy add(final Copy copy)
    {
        final List<Copy> ofSlot = copies.computeIfAbsent(copy.slot, slot -> new ArrayList<>());
        final Optional<Copy> first = ofSlot.stream().filter(each -> each.channel.equals(copy.channel)).findAny();
        if (first.isPresent())
        {
            repeatedBytes += copy.isFill() && isUnannounced(first.get()) ? 0 : copy.length;
            return null;
        }
        ofSlot.add(copy);
        bytes += copy.length;
        return copy;
    }

    /**
     * Whether the member repeated its fetch before it could know that the response (the fill) was on its way. The
     * member learns of the fill from the peer's next heartbeat, so this is the case if that heartbeat was still queued.
     */
    private boolean isUnannounced(final Copy fill)
    {
        return fill.sentNs >= uninformedSinceNs.getOrDefault(fill.from, Long.MAX_VALUE);
    }

    void onHeartbeat(final int from)
    {
        queuedHeartbeats.get(from).poll();
    }

    void onFetch(final DirectBuffer frame, final long nowNs)
    {
        final FetchDecoder fetch = new FetchDecoder().wrap(frame, BLOCK, FetchDecoder.BLOCK_LENGTH, VERSION);
        if (askedNs.containsKey(fetch.fromSlot()))
        {
            uninformedSinceNs.clear();
            queuedHeartbeats.forEach((peer, sent) -> uninformedSinceNs.put(
                peer, sent.isEmpty() ? Long.MAX_VALUE : sent.peek()));
        }
        LongStream.range(fetch.fromSlot(), fetch.slotLimit()).forEach(slot -> askedNs.putIfAbsent(slot, nowNs));
    }

    /** Stops counting a copy that the member cannot use, so that the entry may be sent again. */
    void forget(final Copy copy)
    {
        bytes -= copies.get(copy.slot).remove(copy) ? copy.length : 0;
    }

    /** Called when a peer starts or crashes. Copies that it had queued but not delivered are not counted. */
    void onStreamLost(final int from, final long nowNs)
    {
        queuedHeartbeats.getOrDefault(from, new ArrayDeque<>()).clear();
        copies.values().stream().flatMap(List::stream).filter(copy -> copy.from == from && copy.arrivesNs > nowNs)
            .toList().forEach(this::forget);
    }

    void onStartOrCrash()
    {
        generation++;
        askedNs.clear();
        queuedHeartbeats.values().forEach(Queue::clear);
    }

    public void onRestart(final long decidedThrough)
    {
        decidedAtRestart = decidedThrough;
    }

    public void onHole()
    {
        hadHole = true;
    }

    /** The bytes of the entries that one channel has carried more than once. Only a timeout causes such repeats. */
    public long repeatedBytes()
    {
        return repeatedBytes;
    }

    /**
     * The bytes of all frames except heartbeats, {@linkplain #repeatedBytes repeats}, and the extra copies of entries
     * that the protocol legitimately needs.
     */
    public long unexplainedBytes(final ChosenLog chosen, final long topBallot)
    {
        long explained = 0;
        for (final List<Copy> ofSlot : copies.values())
        {
            for (int i = 0; i < ofSlot.size(); i++)
            {
                final Copy copy = ofSlot.get(i);
                final boolean isNotChosen =
                    !copy.isFill() && copy.channel.ballot < topBallot && copy.origin != chosen.chosenOrigin(copy.slot);
                final boolean isReplaced = ofSlot.stream().skip(i + 1L).anyMatch(later -> replaces(later, copy));
                explained += isNotChosen || isReplaced ? copy.length : 0;
            }
        }
        return bytes - explained;
    }

    private boolean replaces(final Copy later, final Copy copy)
    {
        if (later.channel.generation != copy.channel.generation)
        {
            return copy.slot > decidedAtRestart - windowSlots;
        }
        if (later.topBallot > (copy.isFill() ? copy.topBallot : copy.channel.ballot))
        {
            return true;
        }
        // One copy is a fill and the other an accept, or the later copy comes from a deposed leader.
        final Copy accept = copy.isFill() ? later : copy;
        return hadHole || generation > 0 && accept.arrivesNs > askedNs.getOrDefault(copy.slot, Long.MAX_VALUE);
    }
}
