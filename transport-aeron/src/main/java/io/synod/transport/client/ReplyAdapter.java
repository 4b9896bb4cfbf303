// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.codecs.client.AcksDecoder;
import io.synod.codecs.client.AlarmDecoder;
import io.synod.codecs.client.AnswerPartDecoder;
import io.synod.codecs.client.AnswersLostDecoder;
import io.synod.codecs.client.ClientHeaderDecoder;
import io.synod.codecs.client.ClusterMembersDecoder;
import io.synod.codecs.client.CommandSkippedDecoder;
import io.synod.codecs.client.ExpectedDecoder;
import io.synod.codecs.client.KeyStatusDecoder;
import io.synod.codecs.client.LinkStatusDecoder;
import io.synod.codecs.client.LogStatusDecoder;
import io.synod.codecs.client.MachineAnswerDecoder;
import io.synod.codecs.client.MachineStuckDecoder;
import io.synod.codecs.client.MemberChangedDecoder;
import io.synod.codecs.client.MemberListDecoder;
import io.synod.codecs.client.MemberStateDecoder;
import io.synod.codecs.client.NamedLogsStatusDecoder;
import io.synod.codecs.client.PlacementStatusDecoder;
import io.synod.codecs.client.ProducerOpenedDecoder;
import io.synod.codecs.client.RejectedDecoder;
import io.synod.codecs.client.ResultDecoder;
import io.synod.codecs.client.SavedPositionDecoder;
import io.synod.codecs.client.SessionClosedDecoder;
import io.synod.codecs.client.SessionExpiredDecoder;
import io.synod.codecs.client.SessionOpenedDecoder;
import io.synod.codecs.client.SkipStatusDecoder;
import io.synod.codecs.client.SnapshotTakenDecoder;
import io.synod.codecs.client.StartFoundDecoder;
import io.synod.codecs.client.StatusDecoder;
import io.synod.codecs.client.VersionStatusDecoder;
import io.synod.protocol.ProducerDescriptor;
import io.synod.session.NameReader;
import io.synod.session.ProducerState;
import io.synod.transport.CountedFrames;
import io.synod.transport.FieldRules;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;
import io.synod.transport.upgrade.PreviousClientSchema;

/**
 * Decodes members' responses and passes them to the client. Each frame is validated completely first. A valid frame
 * causes exactly one call, and an invalid frame is counted and dropped. Whatever a frame contains, decoding it never
 * throws. Decoding the responses to commands does not allocate. Not thread-safe.
 */
@Internal
public final class ReplyAdapter extends CountedFrames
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
    private final MachineStuckDecoder machineStuck = new MachineStuckDecoder();

    private final AcksReader acksReader = new AcksReader();
    private final StatusReader statusReader = new StatusReader();
    private final LogStatusDecoder log = new LogStatusDecoder();
    private final MemberState state = new MemberState();
    private final AnswerPart part = new AnswerPart();
    private final ReplyInbox inbox;
    private final ClientFrameCheck check;

    /** Creates an adapter for one client, whose connection id must not be 0. */
    public ReplyAdapter(final ClientIdentity identity, final long connectionId, final ReplyInbox inbox)
    {
        check = ClientFrameCheck.atClient(identity, connectionId, ClientFormats.ANSWERS);
        this.inbox = inbox;
    }

    /**
     * Reads a response's connection id without validating the frame. The result is arbitrary if the frame is damaged,
     * and 0 if it is too short.
     */
    public static long connectionId(final DirectBuffer buffer, final int offset, final int length)
    {
        return length < ClientHeaderDecoder.ENCODED_LENGTH ? 0 :
            buffer.getLong(offset + ClientHeaderDecoder.connectionIdEncodingOffset(), ClientHeaderDecoder.BYTE_ORDER);
    }

    /** Validates and dispatches a frame, and returns whether it was accepted. Does not copy results. */
    public boolean onFrame(final DirectBuffer buffer, final int offset, final int length)
    {
        final FrameError refusal = check.check(buffer, offset, length);
        if (refusal == FrameError.OUTDATED_CLIENT_SCHEMA)
        {
            inbox.onOutdatedMember(check.memberId());
        }
        return counted(refusal == FrameError.NONE ? read(check.layout(), check.memberId()) : refusal);
    }

    private FrameError read(final FrameLayout frame, final int memberId)
    {
        return switch (frame.templateId())
        {
            case MemberStateDecoder.TEMPLATE_ID -> onMemberState(frame, memberId);
            case SessionOpenedDecoder.TEMPLATE_ID -> onSessionOpened(frame, memberId);
            case ProducerOpenedDecoder.TEMPLATE_ID -> onProducerOpened(frame, memberId);
            case AcksDecoder.TEMPLATE_ID -> acksReader.read(frame, memberId, inbox);
            case RejectedDecoder.TEMPLATE_ID -> acksReader.readRejected(frame, memberId, inbox);
            case ExpectedDecoder.TEMPLATE_ID -> onExpected(frame, memberId);
            case SessionClosedDecoder.TEMPLATE_ID -> onSessionClosed(frame, memberId);
            case SessionExpiredDecoder.TEMPLATE_ID -> onSessionExpired(frame, memberId);
            case ResultDecoder.TEMPLATE_ID -> onResult(frame, memberId);
            case MachineAnswerDecoder.TEMPLATE_ID -> onMachineAnswer(frame, memberId);
            case StatusDecoder.TEMPLATE_ID -> statusReader.read(frame, memberId, inbox.admin());
            case MemberListDecoder.TEMPLATE_ID -> onMemberList(frame, memberId);
            case AlarmDecoder.TEMPLATE_ID -> onAlarm(frame, memberId);
            case NamedLogsStatusDecoder.TEMPLATE_ID -> NamedLogsStatusCodec.read(frame, memberId, inbox.admin());
            case PlacementStatusDecoder.TEMPLATE_ID -> PlacementStatusCodec.read(frame, memberId, inbox.admin());
            case VersionStatusDecoder.TEMPLATE_ID -> VersionStatusCodec.read(frame, memberId, inbox.admin());
            case KeyStatusDecoder.TEMPLATE_ID -> onKeyStatus(frame, memberId);
            case LinkStatusDecoder.TEMPLATE_ID -> onLinkStatus(frame, memberId);
            case LogStatusDecoder.TEMPLATE_ID -> onLogStatus(frame, memberId);
            case StartFoundDecoder.TEMPLATE_ID -> onStartFound(frame, memberId);
            case SnapshotTakenDecoder.TEMPLATE_ID -> onSnapshotTaken(frame, memberId);
            case SavedPositionDecoder.TEMPLATE_ID -> onSavedPosition(frame, memberId);
            case MemberChangedDecoder.TEMPLATE_ID -> onMemberChanged(frame, memberId);
            case ClusterMembersDecoder.TEMPLATE_ID -> onClusterMembers(frame, memberId);
            case AnswerPartDecoder.TEMPLATE_ID -> onAnswerPart(frame, memberId);
            case AnswersLostDecoder.TEMPLATE_ID -> onAnswersLost(frame, memberId);
            case MachineStuckDecoder.TEMPLATE_ID -> onMachineStuck(frame, memberId);
            case CommandSkippedDecoder.TEMPLATE_ID -> onCommandSkipped(frame, memberId);
            case SkipStatusDecoder.TEMPLATE_ID -> onSkipStatus(frame, memberId);
            default -> FrameError.UNKNOWN_TEMPLATE;
        };
    }

    private FrameError onMemberState(final FrameLayout frame, final int memberId)
    {
        memberState.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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
            .formation(memberState.formation())
            .wideWindow(Math.max(0, memberState.wideWindow()))
            .version(frame.version());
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

    private FrameError onSessionOpened(final FrameLayout frame, final int memberId)
    {
        sessionOpened.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long result = sessionOpened.result();
        if (!ClientRules.isId(result) && !ClientRules.isCode(result))
        {
            return result > 0 ? FrameError.SESSION : FrameError.CODE;
        }
        inbox.onSessionOpened(memberId, sessionOpened.nonce(), result);
        return FrameError.NONE;
    }

    private FrameError onProducerOpened(final FrameLayout frame, final int memberId)
    {
        producerOpened.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long result = producerOpened.result();
        final int from = frame.bodyOffset();
        if (!ClientRules.isId(result) && !ClientRules.isCode(result))
        {
            return result > 0 ? FrameError.SESSION : FrameError.CODE;
        }
        if (!ClientRules.isIdOrNone(producerOpened.epoch()))
        {
            return FrameError.RANGE;
        }
        final int length = frame.bodyLength();
        if (result > 0 ? !ProducerDescriptor.isWellFormed(frame.buffer(), from, length) : length > 0)
        {
            return FrameError.MALFORMED_BODY;
        }
        inbox.onProducerOpened(memberId, producerOpened.nonce(), result, producerOpened.epoch(),
            result > 0 ? ProducerState.decode(frame.buffer(), from) : null);
        return FrameError.NONE;
    }

    private FrameError onExpected(final FrameLayout frame, final int memberId)
    {
        expected.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long sessionId = expected.sessionId();
        final long requestId = expected.requestId();
        final FrameError request = ClientRules.checkRequest(sessionId, requestId);
        if (request == FrameError.NONE)
        {
            inbox.onExpected(memberId, sessionId, requestId);
        }
        return request;
    }

    private FrameError onSessionClosed(final FrameLayout frame, final int memberId)
    {
        sessionClosed.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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

    private FrameError onSessionExpired(final FrameLayout frame, final int memberId)
    {
        final SessionExpiredDecoder expired =
            new SessionExpiredDecoder().wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long last = expired.lastRequestId();
        final FrameError request = ClientRules.checkRequest(expired.sessionId(), last == 0 ? 1 : last);
        if (request == FrameError.NONE)
        {
            inbox.onSessionExpired(memberId, expired.sessionId(), last);
        }
        return request;
    }

    private FrameError onResult(final FrameLayout frame, final int memberId)
    {
        resultDecoder.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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
            memberId, sessionId, requestId, sequence, frame.buffer(), frame.bodyOffset(), frame.bodyLength());
        return FrameError.NONE;
    }

    private FrameError onMachineAnswer(final FrameLayout frame, final int memberId)
    {
        machineAnswer.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (machineAnswer.result() < AnswerLimits.RUNNING)
        {
            return FrameError.CODE;
        }
        if (machineAnswer.result() == AnswerLimits.NO_MACHINE &&
            PreviousClientSchema.isSession(frame.version(), machineAnswer.nonce()))
        {
            return onNoMachine(memberId, machineAnswer.nonce());
        }
        inbox.onMachineAnswer(memberId, machineAnswer.nonce(), machineAnswer.result(), frame.buffer(),
            frame.bodyOffset(), frame.bodyLength());
        return FrameError.NONE;
    }

    private FrameError onLogStatus(final FrameLayout frame, final int memberId)
    {
        log.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final SnapshotOutcome outcome = SnapshotOutcome.of(log.snapshotOutcome());
        if (!ClientRules.isId(log.firstSequence()) || !ClientRules.isIdOrNone(log.snapshotSequence()))
        {
            return FrameError.SEQUENCE;
        }
        if (!FieldRules.isSlotOrNone(log.snapshotSlot()))
        {
            return FrameError.SLOT;
        }
        if (outcome == null)
        {
            return FrameError.CODE;
        }
        if (log.snapshotAgeMs() < 0 || log.journalBytes() < 0 || log.snapshotBytes() < 0 ||
            log.freeBytes() < LogStatus.UNKNOWN || log.growth() < LogStatus.UNKNOWN || log.missedSnapshots() < 0)
        {
            return FrameError.RANGE;
        }
        inbox.admin().onLogStatus(memberId, log.nonce(), new LogStatus(log.firstSequence(), log.snapshotSlot(),
            log.snapshotSequence(), log.snapshotAgeMs(), log.journalBytes(), log.snapshotBytes(), log.freeBytes(),
            log.growth(), log.missedSnapshots(), outcome));
        return FrameError.NONE;
    }

    private FrameError onStartFound(final FrameLayout frame, final int memberId)
    {
        startFound.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final StartFound found = new StartFound(startFound.sequence(), startFound.savedSequence());
        if (!ClientRules.isIdOrNone(found.sequence()) || !ClientRules.isIdOrNone(found.savedSequence()))
        {
            return FrameError.SEQUENCE;
        }
        inbox.admin().onStartFound(memberId, startFound.nonce(), found);
        return FrameError.NONE;
    }

    private FrameError onSnapshotTaken(final FrameLayout frame, final int memberId)
    {
        snapshotTaken.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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

    private FrameError onMemberList(final FrameLayout frame, final int memberId)
    {
        memberList.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (frame.bodyLength() > MemberStatus.MAX_LIST_LENGTH)
        {
            return FrameError.RANGE;
        }
        if (!ClientRules.hasAsciiBody(frame))
        {
            return FrameError.CHANNEL;
        }
        inbox.admin().onMemberList(memberId, memberList.nonce(), frame.bodyText());
        return FrameError.NONE;
    }

    private FrameError onSavedPosition(final FrameLayout frame, final int memberId)
    {
        savedPosition.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (frame.bodyLength() > 0 && !ClientRules.hasNameBody(frame))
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
            frame.bodyText(), savedPosition.nextSequence(), savedPosition.savedNs(),
            savedPosition.timeNs(), savedPosition.decidedSequence(),
            PreviousClientSchema.is(frame.version()) ? NameReader.NO_ID : savedPosition.readerId());
        inbox.admin().onSavedPosition(memberId, savedPosition.nonce(), position, savedPosition.result());
        return FrameError.NONE;
    }

    private FrameError onMemberChanged(final FrameLayout frame, final int memberId)
    {
        memberChanged.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long result = memberChanged.result();
        if (!ClientRules.isIdOrNone(result) && !ClientRules.isCode(result))
        {
            return result > 0 ? FrameError.SLOT : FrameError.CODE;
        }
        inbox.admin().onMemberChanged(memberId, memberChanged.nonce(), result);
        return FrameError.NONE;
    }

    private FrameError onClusterMembers(final FrameLayout frame, final int memberId)
    {
        clusterMembers.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (clusterMembers.epoch() < 1 || frame.bodyLength() > MemberStatus.MAX_LIST_LENGTH)
        {
            return FrameError.RANGE;
        }
        if ((clusterMembers.voters() & clusterMembers.learners()) != 0 || clusterMembers.voters() == 0)
        {
            return FrameError.MEMBER;
        }
        if (!ClientRules.hasAsciiBody(frame))
        {
            return FrameError.CHANNEL;
        }
        inbox.onClusterMembers(memberId, new ClusterMembers(
            clusterMembers.epoch(), clusterMembers.voters(), clusterMembers.learners(), frame.bodyText()));
        return FrameError.NONE;
    }

    private FrameError onKeyStatus(final FrameLayout frame, final int memberId)
    {
        keyStatus.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        inbox.admin().onKeyStatus(
            memberId, keyStatus.nonce(), new KeyStatus(keyStatus.fingerprint(), keyStatus.unknownSecretPeers()));
        return FrameError.NONE;
    }

    private FrameError onLinkStatus(final FrameLayout frame, final int memberId)
    {
        link.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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

    private FrameError onAlarm(final FrameLayout frame, final int memberId)
    {
        alarm.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (alarm.ageMs() < 0 || frame.bodyLength() > Alarm.MAX_CAUSE_LENGTH)
        {
            return FrameError.RANGE;
        }
        if (!ClientRules.hasAsciiBody(frame))
        {
            return FrameError.CODE;
        }
        inbox.admin().onAlarm(memberId, alarm.nonce(), new Alarm(
            AlarmKind.of(alarm.kind()), alarm.ageMs(), frame.bodyText()));
        return FrameError.NONE;
    }

    private FrameError onAnswerPart(final FrameLayout frame, final int memberId)
    {
        answerPart.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        part.answers(answerPart.source(), answerPart.requestId(), answerPart.result())
            .at(answerPart.partOffset(), answerPart.totalLength())
            .bytes(frame.buffer(), frame.bodyOffset(), frame.bodyLength());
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
        // Limit the total length, because the client allocates memory for the whole result.
        if (part.totalLength() < 1 || part.totalLength() > AnswerLimits.MAX_LENGTH)
        {
            return FrameError.RANGE;
        }
        return part.length() < 1 || part.partOffset() < 0 ||
            part.partOffset() > part.totalLength() - part.length() ? FrameError.PART : FrameError.NONE;
    }

    private FrameError onMachineStuck(final FrameLayout frame, final int memberId)
    {
        machineStuck.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (machineStuck.method() <= 0)
        {
            return FrameError.CODE;
        }
        inbox.onMachineStuck(memberId, MachineMethod.of(machineStuck.method()));
        return FrameError.NONE;
    }

    private FrameError onAnswersLost(final FrameLayout frame, final int memberId)
    {
        answersLost.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!PreviousClientSchema.is(frame.version()) && answersLost.hasNoMachine() != 0)
        {
            return ClientRules.isFlag(answersLost.hasNoMachine()) ?
                onNoMachine(memberId, answersLost.sessionId()) : FrameError.FLAGS;
        }
        final FrameError request = ClientRules.checkRequest(answersLost.sessionId(), answersLost.throughRequestId());
        if (request == FrameError.NONE)
        {
            inbox.onAnswersLost(memberId, answersLost.sessionId(), answersLost.throughRequestId());
        }
        return request;
    }

    private FrameError onNoMachine(final int memberId, final long sessionId)
    {
        if (!ClientRules.isId(sessionId))
        {
            return FrameError.SESSION;
        }
        inbox.onNoMachine(memberId, sessionId);
        return FrameError.NONE;
    }

    private FrameError onCommandSkipped(final FrameLayout frame, final int memberId)
    {
        final CommandSkippedDecoder skipped =
            new CommandSkippedDecoder().wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final FrameError request = ClientRules.checkRequest(skipped.sessionId(), skipped.requestId());
        if (request == FrameError.NONE)
        {
            inbox.onCommandSkipped(memberId, skipped.sessionId(), skipped.requestId());
        }
        return request;
    }

    private FrameError onSkipStatus(final FrameLayout frame, final int memberId)
    {
        final SkipStatusDecoder skip =
            new SkipStatusDecoder().wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final SkipState[] states = SkipState.values();
        if (skip.state() < 0 || skip.state() >= states.length || skip.slot() < 0 || skip.timeNs() < 0)
        {
            return FrameError.RANGE;
        }
        inbox.admin().onSkipStatus(
            memberId, skip.nonce(), new SkipStatus(states[skip.state()], skip.slot(), skip.timeNs(), skip.voters()));
        return FrameError.NONE;
    }
}
