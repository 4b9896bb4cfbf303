// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.MutableDirectBuffer;

import io.synod.codecs.peer.AcceptEncoder;
import io.synod.codecs.peer.AcceptedEncoder;
import io.synod.codecs.peer.FetchEncoder;
import io.synod.codecs.peer.FillEncoder;
import io.synod.codecs.peer.GapEncoder;
import io.synod.codecs.peer.HandOverEncoder;
import io.synod.codecs.peer.HeartbeatEncoder;
import io.synod.codecs.peer.LeaderVoteEncoder;
import io.synod.codecs.peer.NackEncoder;
import io.synod.codecs.peer.PrepareEncoder;
import io.synod.codecs.peer.PromiseEncoder;
import io.synod.codecs.peer.ReAcceptEncoder;
import io.synod.codecs.peer.StandingHeartbeatEncoder;
import io.synod.port.Outbox;
import io.synod.protocol.Entry;
import io.synod.protocol.Heartbeat;
import io.synod.protocol.PromisePart;

/** Encodes the protocol core's messages. It neither allocates after construction nor copies bodies. Not thread-safe. */
public final class PeerEncoder implements Outbox
{
    private final PrepareEncoder prepare = new PrepareEncoder();
    private final PromiseEncoder promise = new PromiseEncoder();
    private final AcceptEncoder accept = new AcceptEncoder();
    private final ReAcceptEncoder reAccept = new ReAcceptEncoder();
    private final AcceptedEncoder accepted = new AcceptedEncoder();
    private final LeaderVoteEncoder leaderVote = new LeaderVoteEncoder();
    private final GapEncoder gap = new GapEncoder();
    private final NackEncoder nack = new NackEncoder();
    private final HeartbeatEncoder heartbeatEncoder = new HeartbeatEncoder();
    private final FetchEncoder fetch = new FetchEncoder();
    private final FillEncoder fill = new FillEncoder();
    private final StandingHeartbeatEncoder standing = new StandingHeartbeatEncoder();
    private final HandOverEncoder handOver = new HandOverEncoder();

    private final FrameHead head;
    private final MutableDirectBuffer buffer;

    public PeerEncoder(final PeerIdentity identity, final FrameSink sink)
    {
        head = new FrameHead(identity, sink);
        buffer = head.buffer;
    }

    @Override
    public boolean sendPrepare(final int to, final long ballot, final long fromSlot)
    {
        prepare.wrap(buffer, FrameHead.BLOCK)
            .ballot(ballot)
            .fromSlot(fromSlot);
        return head.to(to).send(PrepareEncoder.TEMPLATE_ID, PrepareEncoder.BLOCK_LENGTH, prepare.limit());
    }

    @Override
    public boolean sendPromise(final int to, final long ballot, final PromisePart part)
    {
        promise.wrap(buffer, FrameHead.BLOCK)
            .ballot(ballot)
            .chainBallot(part.chainBallot())
            .chainFrom(part.chainFrom())
            .acceptedThrough(part.acceptedThrough())
            .decidedThrough(part.decidedThrough())
            .firstSlotKept(part.firstSlotKept())
            .fromSlot(part.fromSlot())
            .slotLimit(part.slotLimit())
            .flags().clear().last(part.isLast());
        final int count = part.count();
        final PromiseEncoder.HeadersEncoder headers = promise.headersCount(count);
        for (int i = 0; i < count; i++)
        {
            headers.next()
                .slot(part.slot(i))
                .acceptedBallot(part.ballot(i))
                .originBallot(part.originBallot(i))
                .checksum(part.checksum(i) & 0xFFFF_FFFFL)
                .kind(part.kind(i));
        }
        return head.to(to).send(PromiseEncoder.TEMPLATE_ID, PromiseEncoder.BLOCK_LENGTH, promise.limit());
    }

    @Override
    public boolean sendAccept(
        final int to,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        accept.wrap(buffer, FrameHead.BLOCK)
            .ballot(ballot)
            .chainFrom(chainFrom)
            .recoveryEnd(recoveryEnd)
            .decidedThrough(decidedThrough);
        EntryCodec.encode(accept.entry(), entry);
        return head.to(to).sendWithBody(
            AcceptEncoder.TEMPLATE_ID, AcceptEncoder.BLOCK_LENGTH, entry.buffer(), entry.offset(), entry.length());
    }

    @Override
    public boolean sendReAccept(
        final int to,
        final long ballot,
        final long chainFrom,
        final long recoveryEnd,
        final long decidedThrough,
        final Entry entry)
    {
        reAccept.wrap(buffer, FrameHead.BLOCK)
            .ballot(ballot)
            .chainFrom(chainFrom)
            .recoveryEnd(recoveryEnd)
            .decidedThrough(decidedThrough)
            .slot(entry.slot())
            .originBallot(entry.originBallot())
            .checksum(entry.checksum() & 0xFFFF_FFFFL);
        return head.to(to).send(ReAcceptEncoder.TEMPLATE_ID, ReAcceptEncoder.BLOCK_LENGTH, reAccept.limit());
    }

    @Override
    public boolean sendAccepted(final int to, final long ballot, final long acceptedThrough)
    {
        accepted.wrap(buffer, FrameHead.BLOCK)
            .ballot(ballot)
            .acceptedThrough(acceptedThrough);
        return head.to(to).send(AcceptedEncoder.TEMPLATE_ID, AcceptedEncoder.BLOCK_LENGTH, accepted.limit());
    }

    @Override
    public boolean sendLeaderVote(final int to, final long ballot, final long acceptedThrough)
    {
        leaderVote.wrap(buffer, FrameHead.BLOCK)
            .ballot(ballot)
            .acceptedThrough(acceptedThrough);
        return head.to(to).send(LeaderVoteEncoder.TEMPLATE_ID, LeaderVoteEncoder.BLOCK_LENGTH, leaderVote.limit());
    }

    @Override
    public boolean sendGap(final int to, final long ballot, final long expectedSlot, final boolean isReport)
    {
        gap.wrap(buffer, FrameHead.BLOCK)
            .ballot(ballot)
            .expectedSlot(expectedSlot)
            .flags().clear()
            .report(isReport);
        return head.to(to).send(GapEncoder.TEMPLATE_ID, GapEncoder.BLOCK_LENGTH, gap.limit());
    }

    @Override
    public boolean sendNack(final int to, final long ballot, final long promisedBallot)
    {
        nack.wrap(buffer, FrameHead.BLOCK)
            .ballot(ballot)
            .promisedBallot(promisedBallot);
        return head.to(to).send(NackEncoder.TEMPLATE_ID, NackEncoder.BLOCK_LENGTH, nack.limit());
    }

    @Override
    public boolean sendHeartbeat(final int to, final Heartbeat heartbeat)
    {
        if (heartbeat.serial() == 0)
        {
            encode(heartbeat, FrameHead.BLOCK);
            return head.to(to).send(HeartbeatEncoder.TEMPLATE_ID, HeartbeatEncoder.BLOCK_LENGTH,
                heartbeatEncoder.limit());
        }
        standing.wrap(buffer, FrameHead.BLOCK)
            .serial(heartbeat.serial())
            .echoedSerial(heartbeat.echoedSerial())
            .flags().clear()
            .wantsEcho(heartbeat.wantsEcho());
        encode(heartbeat, FrameHead.BLOCK + PeerFormats.STANDING_LENGTH);
        final int limit = heartbeatEncoder.limit();
        return head.to(to).send(StandingHeartbeatEncoder.TEMPLATE_ID, limit - FrameHead.BLOCK, limit);
    }

    private void encode(final Heartbeat heartbeat, final int offset)
    {
        heartbeatEncoder.wrap(buffer, offset)
            .promisedBallot(heartbeat.promisedBallot())
            .leaderBallot(heartbeat.leaderBallot())
            .heard(heartbeat.heard())
            .chainBallot(heartbeat.chainBallot())
            .acceptedThrough(heartbeat.acceptedThrough())
            .decidedThrough(heartbeat.decidedThrough())
            .readRound(heartbeat.readRound())
            .answeredRound(heartbeat.answeredRound())
            .holdsBackNs(heartbeat.decisionDelayNs())
            .sentNs(heartbeat.sentNs())
            .echoNs(heartbeat.echoNs())
            .sendingLength(heartbeat.sendingLength())
            .priority(heartbeat.priority())
            .firstSlotKept(heartbeat.firstSlotKept())
            .flags().clear()
            .leaderAlive(heartbeat.leaderAlive())
            .quorumConnected(heartbeat.quorumConnected())
            .lacksSpace(heartbeat.lacksSpace());
    }

    @Override
    public boolean sendFetch(final int to, final long fromSlot, final long slotLimit)
    {
        fetch.wrap(buffer, FrameHead.BLOCK)
            .fromSlot(fromSlot)
            .slotLimit(slotLimit);
        return head.to(to).send(FetchEncoder.TEMPLATE_ID, FetchEncoder.BLOCK_LENGTH, fetch.limit());
    }

    @Override
    public boolean sendFill(final int to, final long decidedThrough, final Entry entry)
    {
        fill.wrap(buffer, FrameHead.BLOCK)
            .ballot(entry.ballot())
            .decidedThrough(decidedThrough);
        EntryCodec.encode(fill.entry(), entry);
        return head.to(to).sendWithBody(
            FillEncoder.TEMPLATE_ID, FillEncoder.BLOCK_LENGTH, entry.buffer(), entry.offset(), entry.length());
    }

    @Override
    public boolean sendHandOver(final int to, final long ballot, final boolean isAutomatic)
    {
        handOver.wrap(buffer, FrameHead.BLOCK)
            .ballot(ballot)
            .flags().clear()
            .automatic(isAutomatic);
        return head.to(to).send(HandOverEncoder.TEMPLATE_ID, HandOverEncoder.BLOCK_LENGTH, handOver.limit());
    }
}
