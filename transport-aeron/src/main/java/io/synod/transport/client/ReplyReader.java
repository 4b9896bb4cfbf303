// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.AcksDecoder;
import io.synod.codecs.client.AlarmDecoder;
import io.synod.codecs.client.AnswerPartDecoder;
import io.synod.codecs.client.AnswersLostDecoder;
import io.synod.codecs.client.ClusterMembersDecoder;
import io.synod.codecs.client.ExpectedDecoder;
import io.synod.codecs.client.KeyStatusDecoder;
import io.synod.codecs.client.LinkStatusDecoder;
import io.synod.codecs.client.LogStatusDecoder;
import io.synod.codecs.client.MachineAnswerDecoder;
import io.synod.codecs.client.MemberChangedDecoder;
import io.synod.codecs.client.MemberListDecoder;
import io.synod.codecs.client.MemberStateDecoder;
import io.synod.codecs.client.NamedLogsStatusDecoder;
import io.synod.codecs.client.PlacementStatusDecoder;
import io.synod.codecs.client.ProducerOpenedDecoder;
import io.synod.codecs.client.ResultDecoder;
import io.synod.codecs.client.SavedPositionDecoder;
import io.synod.codecs.client.SessionClosedDecoder;
import io.synod.codecs.client.SessionOpenedDecoder;
import io.synod.codecs.client.SnapshotTakenDecoder;
import io.synod.codecs.client.StartFoundDecoder;
import io.synod.codecs.client.StatusDecoder;
import io.synod.protocol.ProducerDescriptor;
import io.synod.session.ProducerState;
import io.synod.transport.FieldRules;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/**
 * Reads the answer in a frame that has passed {@link ClientFrameCheck}. Checks each field, and then calls the inbox
 * once.
 */
final class ReplyReader
{
    private final MemberStateDecoder memberState = new MemberStateDecoder();
    private final SessionOpenedDecoder sessionOpened = new SessionOpenedDecoder();
    private final ProducerOpenedDecoder producerOpened = new ProducerOpenedDecoder();
    private final ExpectedDecoder expected = new ExpectedDecoder();
    private final SessionClosedDecoder sessionClosed = new SessionClosedDecoder();
    private final ResultDecoder resultDecoder = new ResultDecoder();
    private final MachineAnswerDecoder machineAnswer = new MachineAnswerDecoder();
    private final MemberListDecoder memberList = new MemberListDecoder();
    private final SavedPositionDecoder savedPosition = new SavedPositionDecoder();
    private final StartFoundDecoder startFound = new StartFoundDecoder();
    private final SnapshotTakenDecoder snapshotTaken = new SnapshotTakenDecoder();
    private final MemberChangedDecoder memberChanged = new MemberChangedDecoder();
    private final ClusterMembersDecoder clusterMembers = new ClusterMembersDecoder();
    private final KeyStatusDecoder keyStatus = new KeyStatusDecoder();
    private final LinkStatusDecoder link = new LinkStatusDecoder();
    private final AlarmDecoder alarm = new AlarmDecoder();
    private final AnswerPartDecoder answerPart = new AnswerPartDecoder();
    private final AnswersLostDecoder answersLost = new AnswersLostDecoder();

    private final AcksReader acksReader = new AcksReader();
    private final StatusReader statusReader = new StatusReader();
    private final LogStatusReader logStatusReader = new LogStatusReader();
    private final MemberState state = new MemberState();
    private final AnswerPart part = new AnswerPart();
    private final ReplyInbox inbox;

    ReplyReader(final ReplyInbox inbox)
    {
        this.inbox = inbox;
    }

    /** Reads the answer of a member. Returns {@link FrameError#NONE} if the inbox was called. */
    FrameError read(final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        final int block = offset + ClientHead.BLOCK;
        return switch (layout.templateId())
        {
            case MemberStateDecoder.TEMPLATE_ID -> onMemberState(buffer, block, layout, memberId);
            case SessionOpenedDecoder.TEMPLATE_ID -> onSessionOpened(buffer, block, layout, memberId);
            case ProducerOpenedDecoder.TEMPLATE_ID -> onProducerOpened(buffer, offset, layout, memberId);
            case AcksDecoder.TEMPLATE_ID -> onAcks(buffer, block, layout, memberId);
            case ExpectedDecoder.TEMPLATE_ID -> onExpected(buffer, block, layout, memberId);
            case SessionClosedDecoder.TEMPLATE_ID -> onSessionClosed(buffer, block, layout, memberId);
            case ResultDecoder.TEMPLATE_ID -> onResult(buffer, offset, layout, memberId);
            case MachineAnswerDecoder.TEMPLATE_ID -> onMachineAnswer(buffer, offset, layout, memberId);
            case StatusDecoder.TEMPLATE_ID -> onStatus(buffer, block, layout, memberId);
            case MemberListDecoder.TEMPLATE_ID -> onMemberList(buffer, offset, layout, memberId);
            case AlarmDecoder.TEMPLATE_ID -> onAlarm(buffer, offset, layout, memberId);
            case NamedLogsStatusDecoder.TEMPLATE_ID ->
                NamedLogsStatusCodec.read(buffer, offset, layout, memberId, inbox.admin());
            case PlacementStatusDecoder.TEMPLATE_ID ->
                PlacementStatusCodec.read(buffer, offset, layout, memberId, inbox.admin());
            case KeyStatusDecoder.TEMPLATE_ID -> onKeyStatus(buffer, block, layout, memberId);
            case LinkStatusDecoder.TEMPLATE_ID -> onLinkStatus(buffer, block, layout, memberId);
            case LogStatusDecoder.TEMPLATE_ID -> onLogStatus(buffer, block, layout, memberId);
            case StartFoundDecoder.TEMPLATE_ID -> onStartFound(buffer, block, layout, memberId);
            case SnapshotTakenDecoder.TEMPLATE_ID -> onSnapshotTaken(buffer, block, layout, memberId);
            case SavedPositionDecoder.TEMPLATE_ID -> onSavedPosition(buffer, offset, layout, memberId);
            case MemberChangedDecoder.TEMPLATE_ID -> onMemberChanged(buffer, block, layout, memberId);
            case ClusterMembersDecoder.TEMPLATE_ID -> onClusterMembers(buffer, offset, layout, memberId);
            case AnswerPartDecoder.TEMPLATE_ID -> onAnswerPart(buffer, offset, layout, memberId);
            case AnswersLostDecoder.TEMPLATE_ID -> onAnswersLost(buffer, block, layout, memberId);
            default -> FrameError.UNKNOWN_TEMPLATE;
        };
    }

    private FrameError onMemberState(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        memberState.wrap(buffer, block, layout.blockLength(), layout.version());
        final FrameError leader = checkLeader(memberId);
        if (leader != FrameError.NONE)
        {
            return leader;
        }
        final FrameError rest = checkState();
        if (rest != FrameError.NONE)
        {
            return rest;
        }
        state
            .leader(memberState.leaderBallot(), memberState.isLeader() == 1)
            .limits(memberState.sessionTimeoutNs(), memberState.maxCommandLength(), memberState.maxInFlight())
            .log(memberState.durability(), memberState.decidedSequence(), memberState.isJournalFull() == 1)
            .refusal(memberState.refusal())
            .formation(layout.version() == 0 ? 0 : memberState.formation())
            .knowsPositions(layout.version() != 0)
            .knowsProducers(layout.version() >= MemberState.PRODUCERS_SINCE_VERSION);
        inbox.onMemberState(memberId, state);
        return FrameError.NONE;
    }

    private FrameError checkLeader(final int memberId)
    {
        final long leaderBallot = memberState.leaderBallot();
        if (!ClientRules.isFlag(memberState.isLeader()))
        {
            return FrameError.FLAGS;
        }
        if (memberState.isLeader() == 0)
        {
            return FieldRules.isBallotOrNone(leaderBallot) ? FrameError.NONE : FrameError.BALLOT;
        }
        return FieldRules.checkOwned(leaderBallot, memberId);
    }

    private FrameError checkState()
    {
        if (!ClientRules.isDurability(memberState.durability()) || !ClientRules.isRefusal(memberState.refusal()))
        {
            return FrameError.CODE;
        }
        if (!ClientRules.isIdOrNone(memberState.decidedSequence()))
        {
            return FrameError.SEQUENCE;
        }
        if (memberState.sessionTimeoutNs() < 0 || memberState.maxCommandLength() < 0 || memberState.maxInFlight() < 0)
        {
            return FrameError.RANGE;
        }
        return ClientRules.isFlag(memberState.isJournalFull()) ? FrameError.NONE : FrameError.FLAGS;
    }

    private FrameError onSessionOpened(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        sessionOpened.wrap(buffer, block, layout.blockLength(), layout.version());
        final long result = sessionOpened.result();
        if (!ClientRules.isId(result) && !ClientRules.isCode(result))
        {
            return result > 0 ? FrameError.SESSION : FrameError.CODE;
        }
        inbox.onSessionOpened(memberId, sessionOpened.nonce(), result);
        return FrameError.NONE;
    }

    private FrameError onProducerOpened(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        producerOpened.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final long result = producerOpened.result();
        final int from = offset + layout.bodyFrom();
        if (!ClientRules.isId(result) && !ClientRules.isCode(result))
        {
            return result > 0 ? FrameError.SESSION : FrameError.CODE;
        }
        if (!ClientRules.isIdOrNone(producerOpened.epoch()))
        {
            return FrameError.RANGE;
        }
        if (result > 0 ? !ProducerDescriptor.isWellFormed(buffer, from, layout.bodyLength()) : layout.bodyLength() > 0)
        {
            return FrameError.MALFORMED_BODY;
        }
        inbox.onProducerOpened(memberId, producerOpened.nonce(), result, producerOpened.epoch(),
            result > 0 ? ProducerState.decode(buffer, from) : null);
        return FrameError.NONE;
    }

    private FrameError onAcks(final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        final FrameError refusal = acksReader.read(buffer, block, layout);
        if (refusal == FrameError.NONE)
        {
            inbox.onAcks(memberId, acksReader.runs);
        }
        return refusal;
    }

    private FrameError onExpected(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        expected.wrap(buffer, block, layout.blockLength(), layout.version());
        final long sessionId = expected.sessionId();
        final long requestId = expected.requestId();
        final FrameError request = ClientRules.checkRequest(sessionId, requestId);
        if (request == FrameError.NONE)
        {
            inbox.onExpected(memberId, sessionId, requestId);
        }
        return request;
    }

    private FrameError onSessionClosed(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        sessionClosed.wrap(buffer, block, layout.blockLength(), layout.version());
        final long sessionId = sessionClosed.sessionId();
        final int reason = sessionClosed.reason();
        if (!ClientRules.isId(sessionId))
        {
            return FrameError.SESSION;
        }
        if (!ClientRules.isSessionEnd(reason))
        {
            return FrameError.CODE;
        }
        inbox.onSessionClosed(memberId, sessionId, reason);
        return FrameError.NONE;
    }

    private FrameError onResult(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        resultDecoder.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final long sessionId = resultDecoder.sessionId();
        final long requestId = resultDecoder.requestId();
        final long sequence = resultDecoder.sequence();
        final FrameError request = ClientRules.checkRequest(sessionId, requestId);
        if (request != FrameError.NONE)
        {
            return request;
        }
        if (!ClientRules.isId(sequence))
        {
            return FrameError.SEQUENCE;
        }
        inbox.onResult(
            memberId, sessionId, requestId, sequence, buffer, offset + layout.bodyFrom(), layout.bodyLength());
        return FrameError.NONE;
    }

    private FrameError onMachineAnswer(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        machineAnswer.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        if (machineAnswer.result() < MachineReplies.AGAIN)
        {
            return FrameError.CODE;
        }
        inbox.onMachineAnswer(memberId, machineAnswer.nonce(), machineAnswer.result(), buffer,
            offset + layout.bodyFrom(), layout.bodyLength());
        return FrameError.NONE;
    }

    private FrameError onStatus(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        final FrameError refusal = statusReader.read(buffer, block, layout);
        if (refusal == FrameError.NONE)
        {
            inbox.admin().onStatus(memberId, statusReader.nonce(), statusReader.status());
        }
        return refusal;
    }

    private FrameError onLogStatus(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        final FrameError refusal = logStatusReader.read(buffer, block, layout);
        if (refusal == FrameError.NONE)
        {
            inbox.admin().onLogStatus(memberId, logStatusReader.nonce(), logStatusReader.status());
        }
        return refusal;
    }

    private FrameError onStartFound(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        startFound.wrap(buffer, block, layout.blockLength(), layout.version());
        final StartFound found = new StartFound(startFound.sequence(), startFound.savedSequence());
        if (!ClientRules.isIdOrNone(found.sequence()) || !ClientRules.isIdOrNone(found.savedSequence()))
        {
            return FrameError.SEQUENCE;
        }
        inbox.admin().onStartFound(memberId, startFound.nonce(), found);
        return FrameError.NONE;
    }

    private FrameError onSnapshotTaken(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        snapshotTaken.wrap(buffer, block, layout.blockLength(), layout.version());
        final SnapshotOutcome outcome = SnapshotOutcome.of(snapshotTaken.outcome());
        if (!FieldRules.isSlotOrNone(snapshotTaken.slot()))
        {
            return FrameError.SLOT;
        }
        if (!ClientRules.isIdOrNone(snapshotTaken.sequence()))
        {
            return FrameError.SEQUENCE;
        }
        if (outcome == null)
        {
            return FrameError.CODE;
        }
        if (snapshotTaken.length() < 0)
        {
            return FrameError.RANGE;
        }
        inbox.admin().onSnapshotTaken(memberId, snapshotTaken.nonce(), new SnapshotAnswer(
            outcome, snapshotTaken.slot(), snapshotTaken.sequence(), snapshotTaken.length()));
        return FrameError.NONE;
    }

    private FrameError onMemberList(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        memberList.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        if (layout.bodyLength() > MemberStatus.MAX_LIST_LENGTH)
        {
            return FrameError.RANGE;
        }
        if (!ClientRules.isAscii(buffer, from, layout.bodyLength()))
        {
            return FrameError.CHANNEL;
        }
        inbox.admin().onMemberList(
            memberId, memberList.nonce(), buffer.getStringWithoutLengthAscii(from, layout.bodyLength()));
        return FrameError.NONE;
    }

    private FrameError onSavedPosition(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        savedPosition.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        final int length = layout.bodyLength();
        if (length > 0 && !ClientRules.isName(buffer, from, length))
        {
            return FrameError.SUBSCRIPTION;
        }
        if (!ClientRules.isIdOrNone(savedPosition.nextSequence()) ||
            !ClientRules.isIdOrNone(savedPosition.decidedSequence()))
        {
            return FrameError.SEQUENCE;
        }
        if (savedPosition.savedNs() < 0 || savedPosition.timeNs() < 0)
        {
            return FrameError.RANGE;
        }
        if (savedPosition.result() != 0 && !ClientRules.isCode(savedPosition.result()))
        {
            return FrameError.CODE;
        }
        final SavedPosition position = new SavedPosition(
            buffer.getStringWithoutLengthAscii(from, length), savedPosition.nextSequence(), savedPosition.savedNs(),
            savedPosition.timeNs(), savedPosition.decidedSequence());
        inbox.admin().onSavedPosition(memberId, savedPosition.nonce(), position, savedPosition.result());
        return FrameError.NONE;
    }

    private FrameError onMemberChanged(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        memberChanged.wrap(buffer, block, layout.blockLength(), layout.version());
        final long result = memberChanged.result();
        if (!ClientRules.isIdOrNone(result) && !ClientRules.isCode(result))
        {
            return result > 0 ? FrameError.SLOT : FrameError.CODE;
        }
        if (layout.version() >= MemberChangedDecoder.isDecidedSinceVersion() &&
            !ClientRules.isFlag(memberChanged.isDecided()))
        {
            return FrameError.FLAGS;
        }
        inbox.admin().onMemberChanged(memberId, memberChanged.nonce(), result, memberChanged.isDecided() == 1);
        return FrameError.NONE;
    }

    private FrameError onClusterMembers(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        clusterMembers.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        if (clusterMembers.epoch() < 1 || layout.bodyLength() > MemberStatus.MAX_LIST_LENGTH)
        {
            return FrameError.RANGE;
        }
        if ((clusterMembers.voters() & clusterMembers.learners()) != 0 || clusterMembers.voters() == 0)
        {
            return FrameError.MEMBER;
        }
        if (!ClientRules.isAscii(buffer, from, layout.bodyLength()))
        {
            return FrameError.CHANNEL;
        }
        inbox.onClusterMembers(memberId, new ClusterMembers(
            clusterMembers.epoch(), clusterMembers.voters(), clusterMembers.learners(),
            buffer.getStringWithoutLengthAscii(from, layout.bodyLength())));
        return FrameError.NONE;
    }

    private FrameError onKeyStatus(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        keyStatus.wrap(buffer, block, layout.blockLength(), layout.version());
        inbox.admin().onKeyStatus(
            memberId, keyStatus.nonce(), new KeyStatus(keyStatus.fingerprint(), keyStatus.unknownSecretPeers()));
        return FrameError.NONE;
    }

    private FrameError onLinkStatus(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        link.wrap(buffer, block, layout.blockLength(), layout.version());
        if (!FieldRules.isMemberId(link.peerId()))
        {
            return FrameError.MEMBER;
        }
        if (link.roundTripNs() < 0 || link.sentBytes() < 0 || link.resentBytes() < 0 || link.lostPerMillion() < 0 ||
            link.lostPerMillion() > LinkStatus.MILLION || link.reducedMtuLength() < 0 ||
            link.receiveBufferLimit() < 0 || link.offloadedBytes() < LinkStatus.NO_OFFLOAD)
        {
            return FrameError.RANGE;
        }
        inbox.admin().onLinkStatus(memberId, link.nonce(), new LinkStatus(link.peerId(), link.roundTripNs(),
            link.lostPerMillion(), link.sentBytes(), link.resentBytes(), link.reducedMtuLength(),
            link.receiveBufferLimit(), link.offloadedBytes()));
        return FrameError.NONE;
    }

    private FrameError onAlarm(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        alarm.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        final int length = layout.bodyLength();
        if (alarm.ageMs() < 0 || length > Alarm.MAX_CAUSE_LENGTH)
        {
            return FrameError.RANGE;
        }
        if (!ClientRules.isAscii(buffer, from, length))
        {
            return FrameError.CODE;
        }
        inbox.admin().onAlarm(memberId, alarm.nonce(), new Alarm(
            AlarmKind.of(alarm.kind()), alarm.ageMs(), buffer.getStringWithoutLengthAscii(from, length)));
        return FrameError.NONE;
    }

    private FrameError onAnswerPart(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final int memberId)
    {
        answerPart.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        part.answers(answerPart.source(), answerPart.requestId(), answerPart.result())
            .at(answerPart.partOffset(), answerPart.totalLength())
            .bytes(buffer, offset + layout.bodyFrom(), layout.bodyLength());
        final FrameError refusal = checkPart();
        if (refusal == FrameError.NONE)
        {
            inbox.onAnswerPart(memberId, part);
        }
        return refusal;
    }

    private FrameError checkPart()
    {
        final boolean isToCommand = part.requestId() != AnswerPart.QUERY;
        if (isToCommand && !ClientRules.isId(part.source()))
        {
            return FrameError.SESSION;
        }
        if (!ClientRules.isIdOrNone(part.requestId()))
        {
            return FrameError.REQUEST_ID;
        }
        if (!ClientRules.isIdOrNone(part.result()) || isToCommand && part.result() == 0)
        {
            return FrameError.SEQUENCE;
        }
        // Bounded, because the client allocates memory for the whole result.
        if (part.totalLength() < 1 || part.totalLength() > MachineReplies.MAX_LENGTH)
        {
            return FrameError.RANGE;
        }
        return part.length() < 1 || part.partOffset() < 0 ||
            part.partOffset() > part.totalLength() - part.length() ? FrameError.PART : FrameError.NONE;
    }

    private FrameError onAnswersLost(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final int memberId)
    {
        answersLost.wrap(buffer, block, layout.blockLength(), layout.version());
        final FrameError request = ClientRules.checkRequest(answersLost.sessionId(), answersLost.throughRequestId());
        if (request == FrameError.NONE)
        {
            inbox.onAnswersLost(memberId, answersLost.sessionId(), answersLost.throughRequestId());
        }
        return request;
    }
}
