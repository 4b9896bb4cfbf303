// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.protocol.AppendRequest;
import io.synod.protocol.CommandList;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.session.ProducerState;
import io.synod.support.SubjectFilter;

/** Counts calls and checks, without the codec's rules, that whatever arrives is in the range its users rely on. */
final class RangeInboxes implements Inboxes
{
    private static final long GREATEST = 1L << 62;
    private static final long LOWEST_CODE = -27;

    private long calls;

    long calls()
    {
        return calls;
    }

    private static void that(final boolean holds)
    {
        if (!holds)
        {
            throw new AssertionError("the inbox was given what is out of range");
        }
    }

    private void from(final long connectionId)
    {
        calls++;
        that(connectionId != 0);
    }

    private void from(final int memberId)
    {
        calls++;
        that(memberId >= 0 && memberId <= 63);
    }

    private static void isId(final long id)
    {
        that(id >= 1 && id <= GREATEST);
    }

    private static void isIdOrNone(final long id)
    {
        that(id >= 0 && id <= GREATEST);
    }

    private static void isBallotOrNone(final long ballot)
    {
        that(ballot == 0 || ballot >> 8 > 0 && (ballot & 0xFF) <= 63);
    }

    private static void isResult(final long result)
    {
        that(result >= LOWEST_CODE && result != 0 && result <= GREATEST);
    }

    private static void isPiece(final DirectBuffer buffer, final int offset, final int length)
    {
        that(offset >= 0 && length >= 0 && offset + length <= buffer.capacity());
    }

    @Override
    public void onConnect(
        final long connectionId,
        final int repliesStreamId,
        final int commandsStreamId,
        final String responseChannel,
        final int version)
    {
        from(connectionId);
        that(!responseChannel.isEmpty() && responseChannel.length() <= 255);
        that(responseChannel.chars().allMatch(character -> character >= 32 && character < 127));
    }

    @Override
    public void onDisconnect(final long connectionId)
    {
        from(connectionId);
    }

    @Override
    public void onKeepAlive(
        final long connectionId, final long sessionId, final long ackedThrough, final AckMode ackMode)
    {
        from(connectionId);
        isIdOrNone(sessionId);
        isIdOrNone(ackedThrough);
        that(ackMode != null);
    }

    @Override
    public void onOpenSession(final long connectionId, final long nonce)
    {
        from(connectionId);
    }

    @Override
    public boolean onAppend(final long connectionId, final AppendRequest request)
    {
        final DirectBuffer list = request.buffer();
        final int offset = request.offset();
        from(connectionId);
        isId(request.sessionId());
        isId(request.firstRequestId());
        isId(request.lastRequestId());
        isPiece(list, offset, request.length());
        that(request.count() == 1 || request.count() > 1 && request.isAtomic());
        that(request.count() == CommandList.count(list, offset, request.length()));
        that(!request.isTagged() ||
            list.getInt(offset) >= 10 + (list.getByte(offset + 3 + list.getInt(offset)) & 0xff));
        return true;
    }

    @Override
    public boolean onAppendWide(
        final long connectionId, final long sessionId, final long oldestRequestId, final int count)
    {
        from(connectionId);
        isId(sessionId);
        isId(oldestRequestId);
        that(count > 0);
        return true;
    }

    @Override
    public void onSubscribeFiltered(
        final long connectionId, final long subscriptionId, final long fromSequence, final SubjectFilter filter)
    {
        onSubscribe(connectionId, subscriptionId, fromSequence);
        isId(filter.fromSequence());
    }

    @Override
    public void onOpenProducer(final long connectionId, final long nonce, final ProducerClaim claim)
    {
        from(connectionId);
        isId(claim.epoch());
        isIdOrNone(claim.startAfter());
        that(claim.mode() != null && claim.expiryNs() > 0 && claim.name().matches("[!-~]{1,128}"));
    }

    @Override
    public void onProducerOpened(
        final int memberId, final long nonce, final long result, final long epoch, final ProducerState state)
    {
        from(memberId);
        isResult(result);
        isIdOrNone(epoch);
        that(result > 0 == (state != null));
        if (state != null)
        {
            isIdOrNone(state.lastNumber());
            that(state.epochStart() >= 0 && state.epochStart() <= state.lastNumber());
        }
    }

    @Override
    public void onCloseSession(final long connectionId, final long sessionId)
    {
        from(connectionId);
        isId(sessionId);
    }

    @Override
    public void onAskAnswers(final long connectionId, final long sessionId, final long requestId)
    {
        from(connectionId);
        isId(sessionId);
        isId(requestId);
    }

    @Override
    public void onAskMachine(
        final long connectionId,
        final long nonce,
        final long leastSequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        from(connectionId);
        that(leastSequence >= -1);
        isPiece(buffer, offset, length);
    }

    @Override
    public void onSubscribe(final long connectionId, final long subscriptionId, final long fromSequence)
    {
        from(connectionId);
        isId(subscriptionId);
        isId(fromSequence);
    }

    @Override
    public void onCredit(final long connectionId, final long subscriptionId, final long byteLimit)
    {
        from(connectionId);
        isId(subscriptionId);
        that(byteLimit >= 0);
    }

    @Override
    public void onUnsubscribe(final long connectionId, final long subscriptionId)
    {
        from(connectionId);
        isId(subscriptionId);
    }

    @Override
    public void onAskStatus(final long connectionId, final long nonce)
    {
        from(connectionId);
    }

    private static void isName(final String name)
    {
        that(!name.isEmpty() && name.length() <= 64 && name.chars().allMatch(letter -> letter > 32 && letter < 127));
    }

    @Override
    public void onAskStart(final long connectionId, final long nonce, final long timeNs, final String name)
    {
        from(connectionId);
        that(timeNs >= StartFound.END_OF_LOG);
        if (!name.isEmpty())
        {
            isName(name);
        }
    }

    @Override
    public void onAssignSubscription(final long connectionId, final long nonce, final String name, final String owner)
    {
        from(connectionId);
        isName(name);
        isName(owner);
    }

    @Override
    public void onSavePosition(
        final long connectionId, final long nonce, final String name, final long nextSequence, final NameReader reader)
    {
        from(connectionId);
        isName(name);
        isIdOrNone(nextSequence);
    }

    @Override
    public void onSaveStart(
        final long connectionId, final long nonce, final String name, final long sequence, final long timeNs)
    {
        from(connectionId);
        that(!name.isEmpty() && sequence >= 0 && timeNs >= 0 && (sequence == 0 || timeNs == 0));
    }

    @Override
    public void onAskPosition(final long connectionId, final long nonce, final String after)
    {
        from(connectionId);
        isName("a".concat(after).substring(after.isEmpty() ? 0 : 1));
    }

    @Override
    public void onSavedPosition(
        final int memberId, final long nonce, final SavedPosition position, final long result)
    {
        from(memberId);
        isName("a".concat(position.name()).substring(position.name().isEmpty() ? 0 : 1));
        isIdOrNone(position.nextSequence());
        isIdOrNone(position.decidedSequence());
        that(position.savedNs() >= 0 && position.timeNs() >= 0 && result <= 0 && result >= LOWEST_CODE);
    }

    @Override
    public void onMemberState(final int memberId, final MemberState state)
    {
        from(memberId);
        isBallotOrNone(state.leaderBallot());
        that(!state.isLeader() || (state.leaderBallot() & 0xFF) == memberId && state.leaderBallot() != 0);
        that(state.durability() == 1 || state.durability() == 2);
        isIdOrNone(state.decidedSequence());
        that(state.sessionTimeoutNs() >= 0 && state.maxCommandLength() >= 0 && state.maxInFlight() >= 0);
        that(state.refusal() >= 0 && state.refusal() <= 5);
    }

    @Override
    public void onSessionOpened(final int memberId, final long nonce, final long result)
    {
        from(memberId);
        isResult(result);
    }

    @Override
    public void onAcks(final int memberId, final AckRuns runs)
    {
        from(memberId);
        isId(runs.sessionId());
        that(runs.durability() == 1 || runs.durability() == 2);
        that(runs.size() >= 1 && runs.size() <= AckRuns.MAX_RUNS);
        for (int i = 0; i < runs.size(); i++)
        {
            isId(runs.firstRequestId(i));
            isId(runs.firstSequence(i));
            that(runs.requests(i) >= 1);
            isId(runs.firstRequestId(i) + runs.requests(i) - 1);
            isId(runs.firstSequence(i) + runs.requests(i) - 1);
            that(i == 0 || runs.firstRequestId(i) == runs.firstRequestId(i - 1) + runs.requests(i - 1));
            that(i == 0 || runs.firstSequence(i - 1) >> 61 == 1 ||
                runs.firstSequence(i) >= runs.firstSequence(i - 1) + runs.requests(i - 1));
        }
    }

    @Override
    public void onExpected(final int memberId, final long sessionId, final long requestId)
    {
        from(memberId);
        isId(sessionId);
        isId(requestId);
    }

    @Override
    public void onSessionClosed(final int memberId, final long sessionId, final int reason)
    {
        from(memberId);
        isId(sessionId);
        that(reason >= 1 && reason <= 4);
    }

    @Override
    public void onFeedState(
        final int memberId, final long subscriptionId, final long nextSequence, final int refusal)
    {
        from(memberId);
        isId(subscriptionId);
        isId(nextSequence);
        that(refusal >= 0 && refusal <= 5 || refusal == 8);
    }

    @Override
    public void onResult(
        final int memberId,
        final long sessionId,
        final long requestId,
        final long sequence,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        from(memberId);
        isId(sessionId);
        isId(requestId);
        isId(sequence);
        isPiece(buffer, offset, length);
    }

    @Override
    public void onMachineAnswer(
        final int memberId,
        final long nonce,
        final long result,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        from(memberId);
        that(result >= -4);
        isPiece(buffer, offset, length);
    }

    @Override
    public void onAnswerPart(final int memberId, final AnswerPart part)
    {
        from(memberId);
        isIdOrNone(part.requestId());
        isIdOrNone(part.result());
        that(part.requestId() == 0 || part.source() >= 1 && part.result() >= 1);
        that(part.totalLength() <= 1 << 20 && part.length() >= 1);
        that(part.partOffset() >= 0 && (long)part.partOffset() + part.length() <= part.totalLength());
        isPiece(part.buffer(), part.offset(), part.length());
    }

    @Override
    public void onAnswersLost(final int memberId, final long sessionId, final long throughRequest)
    {
        from(memberId);
        isId(sessionId);
        isId(throughRequest);
    }

    @Override
    public void onNoMachine(final int memberId, final long sessionId)
    {
        from(memberId);
        isId(sessionId);
    }

    @Override
    public void onMachineStuck(final int memberId, final MachineMethod method)
    {
        from(memberId);
        that(method != MachineMethod.NONE);
    }

    @Override
    public void onMemberList(final int memberId, final long nonce, final String members)
    {
        from(memberId);
        that(members.length() <= MemberStatus.MAX_LIST_LENGTH && members.chars().allMatch(ClientRules::isAscii));
    }

    @Override
    public void onAlarm(final int memberId, final long nonce, final Alarm alarm)
    {
        from(memberId);
        that(alarm.kind() != null && alarm.ageMs() >= 0 && alarm.cause().length() <= Alarm.MAX_CAUSE_LENGTH);
        that(alarm.cause().chars().allMatch(ClientRules::isAscii));
    }

    @Override
    public void onKeyStatus(final int memberId, final long nonce, final KeyStatus status)
    {
        from(memberId);
    }

    @Override
    public void onPlacementStatus(final int memberId, final long nonce, final PlacementStatus status)
    {
        from(memberId);
        that(status.growth() >= 0 && status.largest().stream().allMatch(size -> size.bytes() >= 0));
        that(status.zones().keySet().stream().allMatch(member -> member >= 0 && member < MemberStatus.MAX_PEERS));
    }

    @Override
    public void onNamedLogsStatus(final int memberId, final long nonce, final NamedLogsStatus status)
    {
        from(memberId);
        that(status.logs() >= 0 && status.replicas() >= 0 && status.commands() >= 0 && status.bytes() >= 0);
        that(status.notes().stream().allMatch(note -> note.value() >= 0));
    }

    @Override
    public void onLinkStatus(final int memberId, final long nonce, final LinkStatus status)
    {
        from(memberId);
    }

    @Override
    public void onLogStatus(final int memberId, final long nonce, final LogStatus status)
    {
        from(memberId);
        isId(status.firstSequence());
        isIdOrNone(status.snapshotSlot());
        isIdOrNone(status.snapshotSequence());
        that(status.snapshotAgeMs() >= 0 && status.journalBytes() >= 0 && status.snapshotBytes() >= 0);
        that(status.freeBytes() >= -1 && status.growth() >= -1 && status.missedSnapshots() >= 0);
        that(status.snapshotOutcome() != null && status.secondsUntilFull() >= 0);
    }

    @Override
    public void onActivateVersions(final long connectionId, final long nonce)
    {
        from(connectionId);
    }

    @Override
    public void onSkip(final long connectionId, final long nonce, final SkipRequest request)
    {
        from(connectionId);
        that(request.logId() >= 0 && request.step().slot() >= 0);
    }

    @Override
    public void onSkipStatus(final int memberId, final long nonce, final SkipStatus status)
    {
        from(memberId);
        that(status.slot() >= 0 && status.timeNs() >= 0);
    }

    @Override
    public void onSessionExpired(final int memberId, final long sessionId, final long lastRequestId)
    {
        from(memberId);
        isId(sessionId);
        isId(lastRequestId == 0 ? 1 : lastRequestId);
    }

    @Override
    public void onCommandSkipped(final int memberId, final long sessionId, final long requestId)
    {
        from(memberId);
        isId(sessionId);
        isId(requestId);
    }

    @Override
    public void onVersionStatus(
        final int memberId, final long nonce, final MachineVersion version, final VersionDetails details)
    {
        from(memberId);
        that(version.supported() >= 0 && version.supported() <= 0xffff);
        that(details.stored() >= 0 && details.stored() <= 0xffff);
        that(version.active() >= 0 && version.active() <= 0xffff);
    }

    @Override
    public void onTakeSnapshot(final long connectionId, final long nonce)
    {
        from(connectionId);
    }

    @Override
    public void onChangeMember(final long connectionId, final long nonce, final MemberOrder order)
    {
        from(connectionId);
        that(order.memberId() >= 0 && order.memberId() <= 63);
        that(order.priority() >= 0 && order.priority() <= 8);
    }

    @Override
    public void onMemberChanged(final int memberId, final long nonce, final long result)
    {
        from(memberId);
        that(result >= LOWEST_CODE && result <= GREATEST);
    }

    @Override
    public void onClusterMembers(final int memberId, final ClusterMembers members)
    {
        from(memberId);
        that(members.epoch() >= 1 && members.voters() != 0 && (members.voters() & members.learners()) == 0);
    }

    @Override
    public void onStartFound(final int memberId, final long nonce, final StartFound found)
    {
        from(memberId);
        isIdOrNone(found.sequence());
        isIdOrNone(found.savedSequence());
    }

    @Override
    public void onSnapshotTaken(final int memberId, final long nonce, final SnapshotAnswer answer)
    {
        from(memberId);
        isIdOrNone(answer.slot());
        isIdOrNone(answer.sequence());
        that(answer.length() >= 0 && answer.outcome() != null);
    }

    @Override
    public void onStatus(final int memberId, final long nonce, final MemberStatus status)
    {
        from(memberId);
        isBallotOrNone(status.promisedBallot);
        isBallotOrNone(status.leaderBallot);
        isIdOrNone(status.acceptedThrough);
        isIdOrNone(status.decidedThrough);
        isIdOrNone(status.decidedSequence);
        that(status.tailPosition >= 0 && status.durablePosition >= 0 && status.campaigns >= 0);
        that(status.commands >= 0 && status.refusedFrames >= 0 && status.sessions >= 0 && status.connections >= 0);
        that(status.subscriptions >= 0 && status.faultySlots >= 0);
        that(status.role >= 0 && status.role <= 2 && status.durability >= 1 && status.durability <= 2);
        that(status.peers.size() <= 64);
        for (final MemberStatus.Peer peer : status.peers)
        {
            that(peer.memberId() >= 0 && peer.memberId() <= 63);
            isBallotOrNone(peer.leaderBallot());
            isIdOrNone(peer.acceptedThrough());
            isIdOrNone(peer.decidedThrough());
        }
    }

    @Override
    public boolean onCommands(final int memberId, final long subscriptionId, final CommandsPart part)
    {
        from(memberId);
        isId(subscriptionId);
        isId(part.firstSequence());
        that(part.timeNs() >= 0 && part.commandCount() >= 1);
        that(part.partOffset() >= 0 && (long)part.partOffset() + part.length() <= part.totalLength());
        isPiece(part.buffer(), part.offset(), part.length());
        return true;
    }

    @Override
    public void onAskBackup(
        final long connectionId, final BackupKind kind, final long backupId, final long leastSlot,
        final long bytesPerSecond)
    {
        from(connectionId);
        isIdOrNone(backupId);
        that(backupId != 0 || kind == BackupKind.CONFIRMATION || kind == BackupKind.HOLD);
        isIdOrNone(leastSlot);
        that(bytesPerSecond >= 1 << 16);
    }

    @Override
    public void onBackupPart(
        final int memberId,
        final long backupId,
        final long position,
        final int refusal,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        from(memberId);
        isIdOrNone(backupId);
        that(position >= 0 && (refusal == 0 || refusal == 6 || refusal == 7));
        isPiece(buffer, offset, length);
    }
}
