// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import org.agrona.DirectBuffer;

import io.synod.codecs.peer.DivergedDecoder;
import io.synod.codecs.peer.DivergedEncoder;
import io.synod.codecs.peer.HistoryQueryDecoder;
import io.synod.codecs.peer.HistoryQueryEncoder;
import io.synod.codecs.peer.HistoryReportDecoder;
import io.synod.codecs.peer.HistoryReportEncoder;
import io.synod.codecs.peer.OwnVoteDecoder;
import io.synod.codecs.peer.OwnVoteEncoder;
import io.synod.port.HistoryInbox;
import io.synod.port.HistoryOutbox;
import io.synod.protocol.Votes;

/** Encodes and decodes the messages of {@link HistoryOutbox}. Allocates only in rare ones. Not thread-safe. */
public final class HistoryChannel extends CountedFrames implements HistoryOutbox
{
    private final HistoryQueryEncoder queryEncoder = new HistoryQueryEncoder();
    private final HistoryQueryDecoder query = new HistoryQueryDecoder();
    private final HistoryReportEncoder reportEncoder = new HistoryReportEncoder();
    private final HistoryReportDecoder report = new HistoryReportDecoder();
    private final OwnVoteEncoder voteEncoder = new OwnVoteEncoder();
    private final OwnVoteDecoder vote = new OwnVoteDecoder();
    private final FrameHead head;
    private final FrameCheck check;

    public HistoryChannel(final PeerIdentity identity, final FrameSink sink)
    {
        head = new FrameHead(identity, sink);
        check = new FrameCheck(identity, PeerFormats.HISTORIES);
    }

    public static boolean takes(final int templateId)
    {
        return templateId == HistoryQueryDecoder.TEMPLATE_ID || templateId == HistoryReportDecoder.TEMPLATE_ID ||
            templateId == DivergedDecoder.TEMPLATE_ID || templateId == OwnVoteDecoder.TEMPLATE_ID;
    }

    @Override
    public boolean sendHistoryQuery(final int to, final long nonce, final long decidedThrough)
    {
        queryEncoder.wrap(head.buffer, FrameHead.BLOCK).nonce(nonce).decidedThrough(decidedThrough);
        return head.to(to).send(
            HistoryQueryEncoder.TEMPLATE_ID, HistoryQueryEncoder.BLOCK_LENGTH, queryEncoder.limit());
    }

    @Override
    public boolean sendHistoryReport(
        final int to, final long nonce, final Votes.Bound votes, final long slot, final long originBallot,
        final int checksum)
    {
        reportEncoder.wrap(head.buffer, FrameHead.BLOCK)
            .nonce(nonce)
            .promisedBallot(votes.promisedBallot())
            .chainBallot(votes.chainBallot())
            .acceptedThrough(votes.acceptedThrough())
            .slot(slot)
            .originBallot(originBallot)
            .checksum(Integer.toUnsignedLong(checksum));
        return head.to(to).send(
            HistoryReportEncoder.TEMPLATE_ID, HistoryReportEncoder.BLOCK_LENGTH, reportEncoder.limit());
    }

    @Override
    public boolean sendDiverged(final int to, final long slot)
    {
        final DivergedEncoder encoder = new DivergedEncoder().wrap(head.buffer, FrameHead.BLOCK).slot(slot);
        return head.to(to).send(DivergedEncoder.TEMPLATE_ID, DivergedEncoder.BLOCK_LENGTH, encoder.limit());
    }

    @Override
    public boolean sendOwnVote(final int to, final long ballot, final long acceptedThrough)
    {
        voteEncoder.wrap(head.buffer, FrameHead.BLOCK).ballot(ballot).acceptedThrough(acceptedThrough);
        return head.to(to).send(OwnVoteEncoder.TEMPLATE_ID, OwnVoteEncoder.BLOCK_LENGTH, voteEncoder.limit());
    }

    /** Validates and dispatches a frame, and returns whether it was accepted. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length, final HistoryInbox inbox)
    {
        final FrameError refusal = check.check(buffer, offset, length);
        if (refusal != FrameError.NONE)
        {
            return counted(refusal);
        }
        return counted(switch (check.layout().templateId())
        {
            case HistoryQueryDecoder.TEMPLATE_ID -> onQuery(check.layout(), inbox);
            case HistoryReportDecoder.TEMPLATE_ID -> onReport(check.layout(), inbox);
            case DivergedDecoder.TEMPLATE_ID -> onDiverged(check.layout(), inbox);
            default -> onOwnVote(check.layout(), inbox);
        });
    }

    private FrameError onQuery(final FrameLayout frame, final HistoryInbox inbox)
    {
        query.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!FieldRules.isSlotOrNone(query.decidedThrough()))
        {
            return FrameError.SLOT;
        }
        inbox.onHistoryQuery(check.senderId(), query.nonce(), query.decidedThrough());
        return FrameError.NONE;
    }

    private FrameError onReport(final FrameLayout frame, final HistoryInbox inbox)
    {
        report.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!FieldRules.isBallotOrNone(report.promisedBallot()) || !FieldRules.isBallotOrNone(report.chainBallot()) ||
            !FieldRules.isBallotOrNone(report.originBallot()))
        {
            return FrameError.BALLOT;
        }
        if (!FieldRules.isSlotOrNone(report.acceptedThrough()) || !FieldRules.isSlotOrNone(report.slot()))
        {
            return FrameError.SLOT;
        }
        inbox.onHistoryReport(check.senderId(), report.nonce(),
            new Votes.Bound(report.promisedBallot(), report.chainBallot(), report.acceptedThrough()),
            report.slot(), report.originBallot(), (int)report.checksum());
        return FrameError.NONE;
    }

    private FrameError onDiverged(final FrameLayout frame, final HistoryInbox inbox)
    {
        final long slot = new DivergedDecoder()
            .wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version()).slot();
        if (!FieldRules.isSlot(slot))
        {
            return FrameError.SLOT;
        }
        inbox.onDiverged(check.senderId(), slot);
        return FrameError.NONE;
    }

    private FrameError onOwnVote(final FrameLayout frame, final HistoryInbox inbox)
    {
        vote.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final FrameError refusal = FieldRules.isSlotOrNone(vote.acceptedThrough()) ?
            FieldRules.checkOwned(vote.ballot(), check.senderId()) : FrameError.SLOT;
        if (refusal == FrameError.NONE)
        {
            inbox.onOwnVote(check.senderId(), vote.ballot(), vote.acceptedThrough());
        }
        return refusal;
    }
}
