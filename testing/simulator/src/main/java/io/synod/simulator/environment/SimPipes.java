// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.codecs.peer.AcceptDecoder;
import io.synod.codecs.peer.FetchDecoder;
import io.synod.codecs.peer.FrameHeaderDecoder;
import io.synod.codecs.peer.HeartbeatDecoder;
import io.synod.codecs.peer.PrepareDecoder;
import io.synod.simulator.check.Violation;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;
import io.synod.transport.BulkPacer;
import io.synod.transport.PeerAdapter;

/**
 * Simulates the links between members on a wide-area network. Each direction is a reliable, ordered stream with a
 * bandwidth, a delay and a bounded queue. A lost packet arrives one and a half round trips late, and delays all later
 * frames. Frames are only lost when a member dies.
 * <p>
 * Heartbeats bypass the stream, and are not resent if they are lost. If commands are small and no packets are lost,
 * some seeds queue heartbeats in the stream instead, as members do until the stream for heartbeats has connected.
 */
public final class SimPipes extends SimPart
{
    private static final long MS = 1_000_000L;
    private static final int PACKET_LENGTH = 1400;
    private static final int QUEUE_LENGTH = 1 << 20;
    private static final int MAX_BULK_BACKLOG = 64 << 10;
    /**
     * The longest command for which heartbeats may be queued in the stream. Even a batch of such commands passes the
     * slowest link within a fraction of the leader timeout.
     */
    private static final int MAX_LENGTH_WITHOUT_BYPASS = 8192;

    private final SimNetwork.Receiver receiver;
    private final IntPredicate isCandidate;
    private final Pipe[][] pipes;
    private final int[] generations;
    private final boolean[] isDown;
    /** The bytes sent to each member, by member id. */
    private final List<ByteLedger> ledgers;
    private final double loss;
    private final boolean hasBypass;
    /** The highest ballot of any accept message sent so far. */
    private long topBallot;

    /** One direction of a link. */
    private static final class Pipe
    {
        private final BulkPacer pacer = new BulkPacer();
        private final long oneWayNs;
        private final long nsPerByte;
        /** When the stream's last frame leaves the sender. That frame reaches the receiver at {@link #arrivesNs}. */
        private long sentNs;
        private long arrivesNs;
        private boolean hasCarriedAccepts;
        /** Whether a bulk frame has been held back since the last one entered a stream without a backlog. */
        private boolean hasBulkWaited;

        Pipe(final long oneWayNs, final long nsPerByte)
        {
            this.oneWayNs = oneWayNs;
            this.nsPerByte = nsPerByte;
        }

        /** Asks the pacer, and checks that bulk frames share a busy stream only with accepts that they waited for. */
        boolean allowsBulk(final long unsentBytes)
        {
            final boolean isAllowed = pacer.allows(unsentBytes, 1e9 / nsPerByte);
            Violation.check(!isAllowed || hasBulkWaited || unsentBytes <= MAX_BULK_BACKLOG, "V13",
                "a bulk frame is queued behind {} bytes without having waited", unsentBytes);
            hasBulkWaited = !isAllowed || hasBulkWaited && unsentBytes > 0;
            return isAllowed;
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
        generations = new int[n];
        isDown = new boolean[n];
        ledgers = Stream.generate(() -> new ByteLedger(options.limits().windowSlots())).limit(n).toList();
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

    boolean send(final int from, final int to, final byte[] frame)
    {
        final Pipe pipe = pipes[from][to];
        final long nowNs = events.nowNs();
        final int templateId = PeerAdapter.templateId(new UnsafeBuffer(frame), 0, frame.length);
        final boolean isBypassing = templateId == HeartbeatDecoder.TEMPLATE_ID && hasBypass;
        final long unsentBytes = (pipe.sentNs - nowNs) / pipe.nsPerByte;
        if (isDown[to] || !isBypassing && unsentBytes > QUEUE_LENGTH ||
            BulkPacer.isBulk(templateId) && !pipe.allowsBulk(unsentBytes))
        {
            return false;
        }
        pipe.pacer.onOffered(templateId, frame.length);
        pipe.hasCarriedAccepts |= templateId == AcceptDecoder.TEMPLATE_ID;
        Violation.check(templateId != PrepareDecoder.TEMPLATE_ID || pipe.hasCarriedAccepts ||
            unsentBytes <= options.limits().maxBatchLength() + MAX_BULK_BACKLOG,
            "V13", "a prepare is queued behind {} bytes, more than one batch and the allowed backlog", unsentBytes);
        final boolean isLost = random.chance(1 - Math.pow(1 - loss, Math.ceil((double)frame.length / PACKET_LENGTH)));
        final boolean isBusy = pipe.sentNs > nowNs;
        pipe.sentNs = Math.max(pipe.sentNs, nowNs) + frame.length * pipe.nsPerByte;
        if (!isBypassing)
        {
            pipe.arrivesNs = Math.max(pipe.arrivesNs, pipe.sentNs + (isLost ? 4 : 1) * pipe.oneWayNs);
            deliver(from, to, frame, count(from, to, new UnsafeBuffer(frame), pipe.arrivesNs), pipe.arrivesNs);
        }
        else if (!isLost)
        {
            final int length = isBusy ? PACKET_LENGTH : frame.length;
            deliver(from, to, frame, null, nowNs + length * pipe.nsPerByte + pipe.oneWayNs);
        }
        return true;
    }

    /** Counts a frame in the ledgers. Returns null unless the frame is the first copy of an entry. */
    private ByteLedger.Copy count(final int from, final int to, final UnsafeBuffer frame, final long arrivesNs)
    {
        final int templateId = PeerAdapter.templateId(frame, 0, frame.capacity());
        if (templateId == FetchDecoder.TEMPLATE_ID)
        {
            ledger(from).onFetch(frame, events.nowNs());
        }
        else if (templateId == AcceptDecoder.TEMPLATE_ID)
        {
            topBallot = Math.max(topBallot, new AcceptDecoder().wrap(frame, FrameHeaderDecoder.ENCODED_LENGTH,
                AcceptDecoder.BLOCK_LENGTH, FrameHeaderDecoder.SCHEMA_VERSION).ballot());
        }
        return ledger(to).onFrame(from, frame, topBallot, events.nowNs(), arrivesNs);
    }

    private void deliver(
        final int from, final int to, final byte[] frame, final ByteLedger.Copy copy, final long arrivesNs)
    {
        final int generationSum = generations[from] + generations[to];
        events.after(arrivesNs - events.nowNs(), () ->
        {
            if (generations[from] + generations[to] == generationSum)
            {
                final UnsafeBuffer buffer = new UnsafeBuffer(frame);
                if (copy != null && copy.isFill() && isCandidate.test(to))
                {
                    // Allow a second copy of an entry that a candidate has fetched. If its campaign fails, it must
                    // fetch the entry again to learn that the entry is decided.
                    ledger(to).forget(copy);
                }
                if (!hasBypass && PeerAdapter.templateId(buffer, 0, frame.length) == HeartbeatDecoder.TEMPLATE_ID)
                {
                    ledger(to).onHeartbeat(from);
                }
                receiver.onFrame(to, buffer, frame.length);
            }
        });
    }

    void onStartOrCrash(final int memberId, final boolean isAlive)
    {
        generations[memberId]++;
        isDown[memberId] = !isAlive;
        ledger(memberId).onStartOrCrash();
        ledgers.forEach(ledger -> ledger.onStreamLost(memberId, events.nowNs()));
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

    public ByteLedger ledger(final int memberId)
    {
        return ledgers.get(memberId);
    }

    public long topBallot()
    {
        return topBallot;
    }
}
