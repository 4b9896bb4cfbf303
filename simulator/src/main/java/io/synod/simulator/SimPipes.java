// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.peer.AcceptDecoder;
import io.synod.codecs.peer.FillDecoder;
import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.codecs.peer.HeartbeatDecoder;
import io.synod.codecs.peer.PrepareDecoder;
import io.synod.simulator.check.Violation;
import io.synod.transport.BulkPacer;
import io.synod.transport.PeerAdapter;

/**
 * Links between members as the transport provides them on a wide-area network. Each direction is a reliable, ordered
 * stream with a bandwidth, a delay and a bounded queue. A lost packet is repaired after a round trip and a half, and
 * holds up all later frames meanwhile. Frames are only lost when a member dies.
 * <p>
 * Heartbeats bypass the stream, and are not repaired. If commands are short and nothing is lost, some seeds queue
 * heartbeats in the stream instead, as older releases do.
 */
final class SimPipes extends SimPart
{
    private static final long MS = 1_000_000L;
    private static final int PACKET_LENGTH = 1400;
    private static final int QUEUE_LENGTH = 1 << 20;
    private static final int MAX_BULK_BACKLOG = 64 << 10;
    /** Even a batch of such commands passes the slowest link within a fraction of the leader timeout. */
    private static final int MAX_LENGTH_WITHOUT_BYPASS = 8192;

    private final SimNetwork.Receiver receiver;
    private final IntPredicate isCandidate;
    private final Pipe[][] pipes;
    private final int[] lives;
    private final boolean[] isDown;
    private final long[] streamBytes;
    private final long[] repeatedBytes;
    /** The first frame of each entry that was sent, unless it was lost with its sender. */
    private final Map<Copy, Sent> copies = new HashMap<>();
    private final double loss;
    private final boolean hasBypass;

    /** An entry that was sent to one life of a member: in an accept of a ballot, or in a fill, with ballot 0. */
    private record Copy(int to, int life, long ballot, long slot)
    {
    }

    private record Sent(int from, int length, long arrivesNs)
    {
    }

    /** One direction of a link. */
    private static final class Pipe
    {
        private final BulkPacer pacer = new BulkPacer();
        private final long oneWayNs;
        private final long nsPerByte;
        /** When the last frame in the stream has left the sender, and when it arrives. */
        private long sentNs;
        private long arrivesNs;
        private boolean hasCarriedAccepts;

        Pipe(final long oneWayNs, final long nsPerByte)
        {
            this.oneWayNs = oneWayNs;
            this.nsPerByte = nsPerByte;
        }
    }

    SimPipes(
        final SimOptions options,
        final EventQueue events,
        final SimNetwork.Receiver receiver,
        final IntPredicate isCandidate)
    {
        super(options, events, new SimRandom(options.seed(), "pipes"));
        this.receiver = receiver;
        this.isCandidate = isCandidate;
        final int n = options.memberCount();
        pipes = new Pipe[n][n];
        lives = new int[n];
        isDown = new boolean[n];
        streamBytes = new long[n];
        repeatedBytes = new long[n];
        hasBypass = options.limits().maxCommandLength() > MAX_LENGTH_WITHOUT_BYPASS || random.chance(0.5);
        loss = hasBypass && random.chance(0.4) ? 0.01 : 0;
        final boolean isUniform = random.chance(0.5);
        Pipe drawn = null;
        for (int i = 0; i < n; i++)
        {
            for (int j = 0; j < i; j++)
            {
                if (drawn == null || !isUniform)
                {
                    // Round trips of 2 to 320 ms, and 2 to 8 Mbit/s.
                    drawn = new Pipe(random.pick(1, 10, 40, 75, 75, 160) * MS, random.pick(4000, 4000, 2000, 1000));
                }
                pipes[i][j] = new Pipe(drawn.oneWayNs, drawn.nsPerByte);
                pipes[j][i] = new Pipe(drawn.oneWayNs, drawn.nsPerByte);
            }
        }
    }

    /** Takes a frame, or returns false if the queue is full or the receiver is down. */
    boolean send(final int from, final int to, final byte[] frame)
    {
        final Pipe pipe = pipes[from][to];
        final long nowNs = events.nowNs();
        final int templateId = PeerAdapter.templateId(new UnsafeBuffer(frame), 0, frame.length);
        final boolean isBypassing = templateId == HeartbeatDecoder.TEMPLATE_ID && hasBypass;
        final long unsentBytes = (pipe.sentNs - nowNs) / pipe.nsPerByte;
        if (isDown[to] || !isBypassing && unsentBytes > QUEUE_LENGTH ||
            BulkPacer.isBulk(templateId) && !pipe.pacer.allows(unsentBytes, 1e9 / pipe.nsPerByte))
        {
            return false;
        }
        pipe.pacer.onOffered(templateId, frame.length);
        pipe.hasCarriedAccepts |= templateId == AcceptDecoder.TEMPLATE_ID;
        Violation.check(templateId != PrepareDecoder.TEMPLATE_ID || pipe.hasCarriedAccepts ||
            unsentBytes <= options.limits().maxBatchLength() + MAX_BULK_BACKLOG,
            "V13", "bytes that a prepare waits behind", unsentBytes);
        final boolean isLost = random.chance(1 - Math.pow(1 - loss, Math.ceil((double)frame.length / PACKET_LENGTH)));
        final boolean isBusy = pipe.sentNs > nowNs;
        pipe.sentNs = Math.max(pipe.sentNs, nowNs) + frame.length * pipe.nsPerByte;
        if (!isBypassing)
        {
            pipe.arrivesNs = Math.max(pipe.arrivesNs, pipe.sentNs + (isLost ? 4 : 1) * pipe.oneWayNs);
            final Copy copy = count(to, new UnsafeBuffer(frame), new Sent(from, frame.length, pipe.arrivesNs));
            deliver(from, to, frame, copy, pipe.arrivesNs);
        }
        else if (!isLost)
        {
            final int length = isBusy ? PACKET_LENGTH : frame.length;
            deliver(from, to, frame, null, nowNs + length * pipe.nsPerByte + pipe.oneWayNs);
        }
        return true;
    }

    /** Returns null if the frame has no entry. */
    private Copy count(final int to, final UnsafeBuffer frame, final Sent sent)
    {
        final int templateId = PeerAdapter.templateId(frame, 0, frame.capacity());
        final int block = FrameHeaderDecoder.ENCODED_LENGTH;
        final int version = FrameHeaderDecoder.SCHEMA_VERSION;
        Copy copy = null;
        if (templateId == AcceptDecoder.TEMPLATE_ID)
        {
            final AcceptDecoder accept = new AcceptDecoder().wrap(frame, block, AcceptDecoder.BLOCK_LENGTH, version);
            copy = new Copy(to, lives[to], accept.ballot(), accept.entry().slot());
        }
        else if (templateId == FillDecoder.TEMPLATE_ID)
        {
            final FillDecoder fill = new FillDecoder().wrap(frame, block, FillDecoder.BLOCK_LENGTH, version);
            copy = new Copy(to, lives[to], 0, fill.entry().slot());
        }
        repeatedBytes[to] += copy == null || copies.putIfAbsent(copy, sent) == null ? 0 : frame.capacity();
        streamBytes[to] += templateId == HeartbeatDecoder.TEMPLATE_ID ? 0 : frame.capacity();
        return copy;
    }

    private void deliver(final int from, final int to, final byte[] frame, final Copy copy, final long arrivesNs)
    {
        final int life = lives[from] + lives[to];
        events.after(arrivesNs - events.nowNs(), () ->
        {
            if (lives[from] + lives[to] == life)
            {
                if (copy != null && copy.ballot == 0 && isCandidate.test(to))
                {
                    // If the campaign fails, the member must fetch the entry again to learn that it is decided.
                    copies.remove(copy);
                }
                receiver.onFrame(to, new UnsafeBuffer(frame), frame.length);
            }
        });
    }

    /** A member has started or died: its streams begin again. */
    void onLife(final int memberId, final boolean isAlive)
    {
        lives[memberId]++;
        isDown[memberId] = !isAlive;
        forgetUndelivered(memberId);
        for (int peer = 0; peer < pipes.length; peer++)
        {
            if (peer != memberId)
            {
                for (final Pipe pipe : new Pipe[]{ pipes[memberId][peer], pipes[peer][memberId] })
                {
                    pipe.sentNs = 0;
                    pipe.arrivesNs = 0;
                }
            }
        }
    }

    /** Entries that die in their sender's queue have not used the link, and the receiver must get them again. */
    private void forgetUndelivered(final int from)
    {
        final List<Copy> lost = copies.entrySet().stream()
            .filter(sent -> sent.getValue().from == from && sent.getValue().arrivesNs > events.nowNs())
            .map(Map.Entry::getKey)
            .toList();
        lost.forEach(copy -> streamBytes[copy.to] -= copies.remove(copy).length);
    }

    /** Whether heartbeats overtake other frames. */
    boolean hasBypass()
    {
        return hasBypass;
    }

    /** The bytes of all frames but heartbeats that were sent to a member. */
    long bytesTo(final int memberId)
    {
        return streamBytes[memberId];
    }

    /** The bytes of the accepts that leaders before a ballot sent to a member, without repetitions. */
    long acceptBytesBefore(final long ballot, final int memberId)
    {
        return copies.entrySet().stream()
            .filter(sent -> sent.getKey().to == memberId && sent.getKey().ballot != 0 && sent.getKey().ballot < ballot)
            .mapToLong(sent -> sent.getValue().length)
            .sum();
    }

    /** The bytes of accepts and fills that repeated an earlier one to the same member. */
    long repeatedBytesTo(final int memberId)
    {
        return repeatedBytes[memberId];
    }
}
