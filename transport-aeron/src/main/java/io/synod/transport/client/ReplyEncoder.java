// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;
import io.synod.codecs.client.AcksEncoder;
import io.synod.codecs.client.AlarmEncoder;
import io.synod.codecs.client.AnswerPartEncoder;
import io.synod.codecs.client.AnswersLostEncoder;
import io.synod.codecs.client.ClusterMembersEncoder;
import io.synod.codecs.client.CommandSkippedEncoder;
import io.synod.codecs.client.ExpectedEncoder;
import io.synod.codecs.client.KeyStatusEncoder;
import io.synod.codecs.client.LinkStatusEncoder;
import io.synod.codecs.client.LogStatusEncoder;
import io.synod.codecs.client.MachineAnswerEncoder;
import io.synod.codecs.client.MachineStuckEncoder;
import io.synod.codecs.client.MemberChangedEncoder;
import io.synod.codecs.client.MemberListEncoder;
import io.synod.codecs.client.MemberStateEncoder;
import io.synod.codecs.client.ProducerOpenedEncoder;
import io.synod.codecs.client.ResultEncoder;
import io.synod.codecs.client.SavedPositionEncoder;
import io.synod.codecs.client.SessionClosedEncoder;
import io.synod.codecs.client.SessionExpiredEncoder;
import io.synod.codecs.client.SessionOpenedEncoder;
import io.synod.codecs.client.SkipStatusEncoder;
import io.synod.codecs.client.SnapshotTakenEncoder;
import io.synod.codecs.client.StartFoundEncoder;
import io.synod.codecs.client.StatusEncoder;
import io.synod.protocol.Rejection;
import io.synod.protocol.Verify;
import io.synod.session.ProducerState;
import io.synod.transport.upgrade.PreviousClientSchema;

/**
 * Encodes the answers of a member to one client. After construction it allocates only for lists of members and names.
 * Does not copy results. Not thread-safe.
 */
@Internal
public final class ReplyEncoder implements ReplyOutbox
{
    /** Length of a full message of acknowledgements, which fits into one datagram. */
    static final int MAX_ACKS_LENGTH = ClientHead.BLOCK + AcksEncoder.BLOCK_LENGTH +
        AcksEncoder.RunsEncoder.HEADER_SIZE + AckRuns.MAX_RUNS * AcksEncoder.RunsEncoder.sbeBlockLength();

    /** Length of a status with the greatest number of members. */
    static final int MAX_STATUS_LENGTH = ClientHead.BLOCK + StatusEncoder.BLOCK_LENGTH +
        StatusEncoder.MembersEncoder.HEADER_SIZE +
        MemberStatus.MAX_PEERS * StatusEncoder.MembersEncoder.sbeBlockLength();

    private final MemberStateEncoder memberState = new MemberStateEncoder();
    private final SessionOpenedEncoder sessionOpened = new SessionOpenedEncoder();
    private final ProducerOpenedEncoder producerOpened = new ProducerOpenedEncoder();
    private final AcksEncoder acks = new AcksEncoder();
    private final RejectedCodec rejected = new RejectedCodec();
    private final ExpectedEncoder expected = new ExpectedEncoder();
    private final SessionClosedEncoder sessionClosed = new SessionClosedEncoder();
    private final ResultEncoder resultEncoder = new ResultEncoder();
    private final MachineAnswerEncoder machineAnswer = new MachineAnswerEncoder();
    private final AnswerPartEncoder answerPart = new AnswerPartEncoder();
    private final AnswersLostEncoder answersLost = new AnswersLostEncoder();
    private final MachineStuckEncoder machineStuck = new MachineStuckEncoder();
    private final StatusEncoder statusEncoder = new StatusEncoder();
    private final MemberListEncoder memberList = new MemberListEncoder();
    private final LogStatusEncoder logStatus = new LogStatusEncoder();
    private final KeyStatusEncoder keyStatus = new KeyStatusEncoder();
    private final LinkStatusEncoder linkStatus = new LinkStatusEncoder();
    private final AlarmEncoder alarmEncoder = new AlarmEncoder();
    private final StartFoundEncoder startFound = new StartFoundEncoder();
    private final SnapshotTakenEncoder snapshotTaken = new SnapshotTakenEncoder();
    private final MemberChangedEncoder memberChanged = new MemberChangedEncoder();
    private final ClusterMembersEncoder clusterMembers = new ClusterMembersEncoder();
    private final SavedPositionEncoder savedPosition = new SavedPositionEncoder();

    private final ClientHead head;
    private final MutableDirectBuffer buffer;
    private int clientVersion = ClientVersions.CURRENT;
    private final int maxWholeAnswer;

    /**
     * Creates an encoder for one member and one client. The connection id is not 0. State machine results longer than
     * {@code maxWholeAnswer} bytes are split.
     */
    public ReplyEncoder(
        final ClientIdentity identity,
        final int memberId,
        final long connectionId,
        final LinkSink sink,
        final int maxWholeAnswer)
    {
        this.maxWholeAnswer = maxWholeAnswer;
        head = new ClientHead(
            identity, memberId, connectionId, Math.max(MAX_ACKS_LENGTH, MAX_STATUS_LENGTH), sink);
        buffer = head.buffer;
    }

    /** Sets the client's version of the schema. */
    public ReplyEncoder speaking(final int version)
    {
        clientVersion = version;
        return this;
    }

    @Override
    public boolean sendMemberState(final MemberState state)
    {
        memberState.wrap(buffer, ClientHead.BLOCK)
            .leaderBallot(state.leaderBallot())
            .isLeader(flag(state.isLeader()))
            .durability(state.durability())
            .decidedSequence(state.decidedSequence())
            .sessionTimeoutNs(state.sessionTimeoutNs())
            .maxCommandLength(state.maxCommandLength())
            .maxInFlight(state.maxInFlight())
            .isJournalFull(flag(state.isJournalFull()))
            .refusal(state.refusal())
            .formation(state.formation())
            .wideWindow(state.wideWindow());
        return head.send(MemberStateEncoder.TEMPLATE_ID, MemberStateEncoder.BLOCK_LENGTH, memberState.limit());
    }

    @Override
    public boolean sendSessionOpened(final long nonce, final long result)
    {
        sessionOpened.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .result(result);
        return head.send(
            SessionOpenedEncoder.TEMPLATE_ID, SessionOpenedEncoder.BLOCK_LENGTH, sessionOpened.limit());
    }

    @Override
    public boolean sendProducerOpened(final long nonce, final long result, final long epoch, final ProducerState state)
    {
        final DirectBuffer body = state == null ? new UnsafeBuffer(new byte[0]) : state.encode();
        producerOpened.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .result(result)
            .epoch(epoch);
        return head.sendWithBody(
            ProducerOpenedEncoder.TEMPLATE_ID, ProducerOpenedEncoder.BLOCK_LENGTH, body, 0, body.capacity());
    }

    @Override
    public boolean sendAcks(final AckRuns runs)
    {
        final int size = runs.size();
        if (size > 0 && Rejection.isRejection(runs.firstSequence(0)) && !PreviousClientSchema.is(clientVersion))
        {
            return rejected.send(head, runs);
        }
        acks.wrap(buffer, ClientHead.BLOCK)
            .sessionId(runs.sessionId())
            .durability(runs.durability());
        final AcksEncoder.RunsEncoder entries = acks.runsCount(size);
        for (int i = 0; i < size; i++)
        {
            entries.next()
                .firstRequestId(runs.firstRequestId(i))
                .firstSequence(runs.firstSequence(i))
                .requests(runs.requests(i));
        }
        return head.send(AcksEncoder.TEMPLATE_ID, AcksEncoder.BLOCK_LENGTH, acks.limit());
    }

    @Override
    public boolean sendExpected(final long sessionId, final long requestId)
    {
        expected.wrap(buffer, ClientHead.BLOCK)
            .sessionId(sessionId)
            .requestId(requestId);
        return head.send(ExpectedEncoder.TEMPLATE_ID, ExpectedEncoder.BLOCK_LENGTH, expected.limit());
    }

    @Override
    public boolean sendSessionClosed(final long sessionId, final int reason)
    {
        final boolean isUnknownCode = reason == SessionEnd.TOO_LONG && PreviousClientSchema.is(clientVersion);
        sessionClosed.wrap(buffer, ClientHead.BLOCK)
            .sessionId(sessionId)
            .reason(isUnknownCode ? PreviousClientSchema.CLOSED_OR_TOO_LONG : reason);
        return head.send(
            SessionClosedEncoder.TEMPLATE_ID, SessionClosedEncoder.BLOCK_LENGTH, sessionClosed.limit());
    }

    @Override
    public boolean sendSessionExpired(final long sessionId, final long lastRequestId)
    {
        final SessionExpiredEncoder expired = new SessionExpiredEncoder().wrap(buffer, ClientHead.BLOCK)
            .sessionId(sessionId)
            .lastRequestId(lastRequestId);
        return head.send(SessionExpiredEncoder.TEMPLATE_ID, SessionExpiredEncoder.BLOCK_LENGTH, expired.limit());
    }

    @Override
    public boolean sendResult(
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer result,
        final int offset,
        final int length)
    {
        resultEncoder.wrap(buffer, ClientHead.BLOCK)
            .sessionId(sessionId)
            .requestId(requestId)
            .sequence(sequence);
        return head.sendWithBody(ResultEncoder.TEMPLATE_ID, ResultEncoder.BLOCK_LENGTH, result, offset, length);
    }

    @Override
    public boolean sendMachineAnswer(
        final long nonce, final long result, final DirectBuffer answer, final int offset, final int length)
    {
        machineAnswer.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .result(result);
        return head.sendWithBody(
            MachineAnswerEncoder.TEMPLATE_ID, MachineAnswerEncoder.BLOCK_LENGTH, answer, offset, length);
    }

    @Override
    public int maxWholeAnswer()
    {
        return maxWholeAnswer;
    }

    @Override
    public boolean sendAnswerPart(final AnswerPart part)
    {
        answerPart.wrap(buffer, ClientHead.BLOCK)
            .source(part.source())
            .requestId(part.requestId())
            .result(part.result())
            .totalLength(part.totalLength())
            .partOffset(part.partOffset());
        return head.sendWithBody(
            AnswerPartEncoder.TEMPLATE_ID, AnswerPartEncoder.BLOCK_LENGTH, part.buffer(), part.offset(), part.length());
    }

    @Override
    public boolean sendMachineStuck(final MachineMethod method)
    {
        machineStuck.wrap(buffer, ClientHead.BLOCK).method(method.ordinal());
        return head.send(MachineStuckEncoder.TEMPLATE_ID, MachineStuckEncoder.BLOCK_LENGTH, machineStuck.limit());
    }

    @Override
    public boolean sendAnswersLost(final long sessionId, final long throughRequest)
    {
        answersLost.wrap(buffer, ClientHead.BLOCK)
            .sessionId(sessionId)
            .throughRequestId(throughRequest)
            .hasNoMachine(0);
        return head.send(AnswersLostEncoder.TEMPLATE_ID, AnswersLostEncoder.BLOCK_LENGTH, answersLost.limit());
    }

    @Override
    public boolean sendNoMachine(final long sessionId)
    {
        if (PreviousClientSchema.is(clientVersion))
        {
            return sendMachineAnswer(sessionId, AnswerLimits.NO_MACHINE, buffer, 0, 0);
        }
        answersLost.wrap(buffer, ClientHead.BLOCK)
            .sessionId(sessionId)
            .throughRequestId(0)
            .hasNoMachine(1);
        return head.send(AnswersLostEncoder.TEMPLATE_ID, AnswersLostEncoder.BLOCK_LENGTH, answersLost.limit());
    }

    @Override
    public boolean sendCommandSkipped(final long sessionId, final long requestId)
    {
        final CommandSkippedEncoder skipped = new CommandSkippedEncoder().wrap(buffer, ClientHead.BLOCK)
            .sessionId(sessionId)
            .requestId(requestId);
        return head.send(CommandSkippedEncoder.TEMPLATE_ID, CommandSkippedEncoder.BLOCK_LENGTH, skipped.limit());
    }

    @Override
    public boolean sendSkipStatus(final long nonce, final SkipStatus skip)
    {
        final SkipStatusEncoder encoder = new SkipStatusEncoder().wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .slot(skip.slot())
            .timeNs(skip.timeNs())
            .voters(skip.voters())
            .state(skip.state().ordinal());
        return head.send(SkipStatusEncoder.TEMPLATE_ID, SkipStatusEncoder.BLOCK_LENGTH, encoder.limit());
    }

    @Override
    public boolean sendMemberList(final long nonce, final String members)
    {
        Verify.that(members.length() <= MemberStatus.MAX_LIST_LENGTH, "bytes of a member list", members.length(),
            MemberStatus.MAX_LIST_LENGTH);
        memberList.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce);
        return head.sendWithText(MemberListEncoder.TEMPLATE_ID, MemberListEncoder.BLOCK_LENGTH, members);
    }

    @Override
    public boolean sendLogStatus(final long nonce, final LogStatus status)
    {
        logStatus.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .firstSequence(status.firstSequence())
            .snapshotSlot(status.snapshotSlot())
            .snapshotSequence(status.snapshotSequence())
            .snapshotAgeMs(status.snapshotAgeMs())
            .journalBytes(status.journalBytes())
            .snapshotBytes(status.snapshotBytes())
            .freeBytes(status.freeBytes())
            .growth(status.growth())
            .missedSnapshots(status.missedSnapshots())
            .snapshotOutcome(status.snapshotOutcome().ordinal());
        return head.send(LogStatusEncoder.TEMPLATE_ID, LogStatusEncoder.BLOCK_LENGTH, logStatus.limit());
    }

    @Override
    public boolean sendKeyStatus(final long nonce, final KeyStatus status)
    {
        keyStatus.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .fingerprint(status.fingerprint())
            .unknownSecretPeers(status.unknownSecretPeers());
        return head.send(KeyStatusEncoder.TEMPLATE_ID, KeyStatusEncoder.BLOCK_LENGTH, keyStatus.limit());
    }

    @Override
    public boolean sendNamedLogsStatus(final long nonce, final NamedLogsStatus status)
    {
        return NamedLogsStatusCodec.send(head, nonce, status);
    }

    @Override
    public boolean sendPlacementStatus(final long nonce, final PlacementStatus status)
    {
        return PlacementStatusCodec.send(head, nonce, status);
    }

    @Override
    public boolean sendVersionStatus(final long nonce, final MachineVersion version, final VersionDetails details)
    {
        return VersionStatusCodec.send(head, nonce, version, details);
    }

    @Override
    public boolean sendLinkStatus(final long nonce, final LinkStatus status)
    {
        linkStatus.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .roundTripNs(status.roundTripNs())
            .sentBytes(status.sentBytes())
            .resentBytes(status.resentBytes())
            .peerId(status.peerId())
            .lostPerMillion(status.lostPerMillion())
            .reducedMtuLength(status.reducedMtuLength())
            .receiveBufferLimit(status.receiveBufferLimit())
            .offloadedBytes(status.offloadedBytes());
        return head.send(LinkStatusEncoder.TEMPLATE_ID, LinkStatusEncoder.BLOCK_LENGTH, linkStatus.limit());
    }

    @Override
    public boolean sendAlarm(final long nonce, final Alarm alarm)
    {
        final int length = alarm.cause().length();
        Verify.that(length <= Alarm.MAX_CAUSE_LENGTH, "bytes of a cause", length, Alarm.MAX_CAUSE_LENGTH);
        alarmEncoder.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .ageMs(alarm.ageMs())
            .kind(alarm.kind().ordinal());
        return head.sendWithText(AlarmEncoder.TEMPLATE_ID, AlarmEncoder.BLOCK_LENGTH, alarm.cause());
    }

    @Override
    public boolean sendStartFound(final long nonce, final StartFound found)
    {
        startFound.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .sequence(found.sequence())
            .savedSequence(found.savedSequence());
        return head.send(StartFoundEncoder.TEMPLATE_ID, StartFoundEncoder.BLOCK_LENGTH, startFound.limit());
    }

    @Override
    public boolean sendSnapshotTaken(final long nonce, final SnapshotAnswer answer)
    {
        snapshotTaken.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .slot(answer.slot())
            .sequence(answer.sequence())
            .length(answer.length())
            .outcome(answer.outcome().ordinal());
        return head.send(SnapshotTakenEncoder.TEMPLATE_ID, SnapshotTakenEncoder.BLOCK_LENGTH, snapshotTaken.limit());
    }

    @Override
    public boolean sendMemberChanged(final long nonce, final long result)
    {
        memberChanged.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .result(result)
            .isDecided(result > 0 ? 1 : 0);
        return head.send(MemberChangedEncoder.TEMPLATE_ID, MemberChangedEncoder.BLOCK_LENGTH, memberChanged.limit());
    }

    @Override
    public boolean sendClusterMembers(final ClusterMembers members)
    {
        clusterMembers.wrap(buffer, ClientHead.BLOCK)
            .voters(members.voters())
            .learners(members.learners())
            .epoch(members.epoch());
        return head.sendWithText(
            ClusterMembersEncoder.TEMPLATE_ID, ClusterMembersEncoder.BLOCK_LENGTH, members.addresses());
    }

    @Override
    public boolean sendSavedPosition(final long nonce, final SavedPosition position, final long result)
    {
        savedPosition.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .result(result)
            .nextSequence(position.nextSequence())
            .savedNs(position.savedNs())
            .timeNs(position.timeNs())
            .decidedSequence(position.decidedSequence())
            .readerId(position.readerId());
        return head.sendWithText(SavedPositionEncoder.TEMPLATE_ID, SavedPositionEncoder.BLOCK_LENGTH, position.name());
    }

    @Override
    public boolean sendStatus(final long nonce, final MemberStatus status)
    {
        final int size = status.peers.size();
        Verify.that(size <= MemberStatus.MAX_PEERS, "members of a status", size, MemberStatus.MAX_PEERS);
        putStatus(nonce, status);
        final StatusEncoder.MembersEncoder members = statusEncoder.membersCount(size);
        for (int i = 0; i < size; i++)
        {
            final MemberStatus.Peer peer = status.peers.get(i);
            members.next()
                .memberId(peer.memberId())
                .isHeard(flag(peer.isHeard()))
                .hears(peer.hears())
                .leaderBallot(peer.leaderBallot())
                .acceptedThrough(peer.acceptedThrough())
                .decidedThrough(peer.decidedThrough());
        }
        return head.send(StatusEncoder.TEMPLATE_ID, StatusEncoder.BLOCK_LENGTH, statusEncoder.limit());
    }

    private void putStatus(final long nonce, final MemberStatus status)
    {
        statusEncoder.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .role(status.role)
            .durability(status.durability)
            .promisedBallot(status.promisedBallot)
            .leaderBallot(status.leaderBallot)
            .acceptedThrough(status.acceptedThrough)
            .decidedThrough(status.decidedThrough)
            .decidedSequence(status.decidedSequence)
            .tailPosition(status.tailPosition)
            .durablePosition(status.durablePosition)
            .campaigns(status.campaigns)
            .commands(status.commands)
            .refusedFrames(status.refusedFrames)
            .sessions(status.sessions)
            .connections(status.connections)
            .subscriptions(status.subscriptions)
            .faultySlots(status.faultySlots)
            .isJournalFull(flag(status.isJournalFull))
            .hasHole(flag(status.hasHole))
            .release(status.release)
            .forces(status.forces)
            .backupAgeMs(status.backupAgeMs)
            .featureLevel(status.featureLevel)
            .reserved(0)
            .isSealed(flag(status.isSealed));
        for (int i = 0; i < MemberStatus.TIMES; i++)
        {
            statusEncoder.commandTimes(i, status.commandTimes[i]);
            statusEncoder.forceTimes(i, status.forceTimes[i]);
        }
    }

    private static int flag(final boolean isSet)
    {
        return isSet ? 1 : 0;
    }
}
