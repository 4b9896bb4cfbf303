// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import io.aeron.Aeron;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

import io.synod.codecs.peer.ClockDecoder;
import io.synod.codecs.peer.HeartbeatDecoder;
import io.synod.codecs.peer.HistoryQueryDecoder;
import io.synod.codecs.peer.HistoryReportDecoder;
import io.synod.codecs.peer.PulseDecoder;
import io.synod.codecs.peer.StandingHeartbeatDecoder;
import io.synod.transport.BulkPacer;
import io.synod.transport.PeerAdapter;
import io.synod.transport.driver.PathFlow;
import io.synod.transport.driver.StreamIds;

/**
 * The streams to one peer. Frames are delivered reliably and in order, except for heartbeats: a heartbeat that waited
 * behind other frames or for a retransmission would make a healthy member look dead. Whenever that could happen, the
 * heartbeat takes a separate stream, whose receiver skips lost datagrams. On a local network without loss or backlog,
 * the heartbeat stays in order, and shares datagrams with other frames.
 */
final class PeerStreams implements AutoCloseable
{
    /**
     * The term buffer length of the heartbeat stream. Half a term may be in flight, which is several hundred
     * heartbeats. Heartbeats can be that frequent because the leader also sends them to confirm linearizable reads.
     */
    private static final int HEARTBEATS_TERM_LENGTH = 256 << 10;
    private static final String OPTION = "peerTermLength";

    private final OutgoingPair ordered;
    private final BulkPacer pacer = new BulkPacer();
    private final NanoClock clock;
    private final HeartbeatFlood flood;
    /** The separate stream for heartbeats. Until it has connected, heartbeats queue in {@link #ordered}. */
    private final OutgoingStream heartbeats;
    /** Null until a stream has connected. */
    private volatile PathFlow path;

    PeerStreams(final Aeron aeron, final HostNames names, final MemberAddress peer, final TransportConfig config)
    {
        final StreamTarget target = Channels.publication(peer.host(), peer.port(), config.peerTermLength(), config);
        clock = aeron.context().nanoClock();
        flood = new HeartbeatFlood(clock.nanoTime());
        ordered = new OutgoingPair(aeron, names, target, StreamIds.PEERS_STREAM_ID, config, OPTION);
        final StreamTarget heartbeatsTarget = target
            .withTermLength(Math.min(HEARTBEATS_TERM_LENGTH, target.termLength()))
            .withMtuLength(PathFlow.SHORT_LENGTH);
        heartbeats = new OutgoingStream(aeron, names, heartbeatsTarget, StreamIds.HEARTBEATS_STREAM_ID, OPTION);
    }

    boolean offer(
        final DirectBuffer head,
        final int headLength,
        final DirectBuffer body,
        final int bodyOffset,
        final int bodyLength)
    {
        final int templateId = PeerAdapter.templateId(head, 0, headLength);
        if (!isUrgent(templateId))
        {
            final boolean isTaken = (!BulkPacer.isBulk(templateId) || ordered.allowsBulk(pacer)) &&
                ordered.offer(head, headLength, body, bodyOffset, bodyLength);
            if (isTaken)
            {
                pacer.onOffered(templateId, headLength + bodyLength);
            }
            return isTaken;
        }
        if (ordered.isClear() && ordered.offer(head, headLength, body, bodyOffset, bodyLength))
        {
            return true;
        }
        return heartbeats.isConnected() ?
            heartbeats.offer(head, headLength, body, bodyOffset, bodyLength) :
            ordered.offer(head, headLength, body, bodyOffset, bodyLength);
    }

    /**
     * Whether a frame may overtake other frames. Heartbeats, pulses (one heartbeat for a whole node) and clock readings
     * may. During a {@link HeartbeatFlood}, the standing heartbeats of idle logs may not. Their delay does no harm,
     * because pulses keep those logs alive. The same holds for the history check, for which heartbeats wait.
     */
    private boolean isUrgent(final int templateId)
    {
        final boolean mayFlood = templateId == StandingHeartbeatDecoder.TEMPLATE_ID ||
            templateId == HistoryQueryDecoder.TEMPLATE_ID || templateId == HistoryReportDecoder.TEMPLATE_ID;
        return templateId == HeartbeatDecoder.TEMPLATE_ID || templateId == PulseDecoder.TEMPLATE_ID ||
            templateId == ClockDecoder.TEMPLATE_ID ||
            (mayFlood && !flood.add(heartbeats.unsentBytes(), clock.nanoTime()));
    }

    /** Continues to open the streams if they are not connected. Cheap if they are. */
    void advance()
    {
        ordered.advance();
        heartbeats.advance();
        final PathFlow current = ordered.path();
        if (current != null && current != path)
        {
            path = current;
        }
    }

    /** Resolves the host again if it is a name, and reopens the streams if its address has changed. */
    void findHost()
    {
        ordered.findHost();
        heartbeats.findHost();
    }

    boolean isConnected()
    {
        return ordered.isConnected();
    }

    /** The congestion state of the path to the peer; null if it is not known. Any thread may call this. */
    PathFlow path()
    {
        return path;
    }

    long count(final SendResult result)
    {
        return ordered.count(result) + heartbeats.count(result);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(ordered, heartbeats);
    }
}
