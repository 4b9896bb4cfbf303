// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.annotation.Internal;
import io.synod.codecs.client.ActivateVersionsEncoder;
import io.synod.codecs.client.AppendEncoder;
import io.synod.codecs.client.AppendTaggedEncoder;
import io.synod.codecs.client.AskAnswersEncoder;
import io.synod.codecs.client.AskBackupEncoder;
import io.synod.codecs.client.AskMachineEncoder;
import io.synod.codecs.client.AskPositionEncoder;
import io.synod.codecs.client.AskStartEncoder;
import io.synod.codecs.client.AskStatusEncoder;
import io.synod.codecs.client.AssignSubscriptionEncoder;
import io.synod.codecs.client.ChangeMemberEncoder;
import io.synod.codecs.client.CloseSessionEncoder;
import io.synod.codecs.client.ConnectEncoder;
import io.synod.codecs.client.CreditEncoder;
import io.synod.codecs.client.DisconnectEncoder;
import io.synod.codecs.client.KeepAliveEncoder;
import io.synod.codecs.client.OpenProducerEncoder;
import io.synod.codecs.client.OpenSessionEncoder;
import io.synod.codecs.client.SavePositionEncoder;
import io.synod.codecs.client.SaveStartEncoder;
import io.synod.codecs.client.SkipEncoder;
import io.synod.codecs.client.SubscribeEncoder;
import io.synod.codecs.client.SubscribeFilteredEncoder;
import io.synod.codecs.client.TakeSnapshotEncoder;
import io.synod.codecs.client.UnsubscribeEncoder;
import io.synod.protocol.AppendRequest;
import io.synod.protocol.ConfigException;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.support.SubjectFilter;
import io.synod.transport.upgrade.PreviousBackupIds;
import io.synod.transport.upgrade.PreviousClientSchema;
import io.synod.transport.upgrade.PreviousStarts;

/** Encodes the requests of a client to one member. Does not allocate after construction, and does not copy commands. */
@Internal
public final class RequestEncoder implements RequestOutbox
{
    /** Length of the frame of an append without its command. */
    public static final int APPEND_HEAD_LENGTH =
        ClientHead.BLOCK + AppendEncoder.BLOCK_LENGTH + ClientHead.BODY_HEADER_LENGTH;
    /** By how much the head of any request with commands may exceed {@link #APPEND_HEAD_LENGTH}. */
    public static final int MAX_EXTRA_HEAD_LENGTH = AppendTaggedEncoder.BLOCK_LENGTH - AppendEncoder.BLOCK_LENGTH;

    private static final int MAX_HEAD_LENGTH = ClientHead.BLOCK + ConnectEncoder.BLOCK_LENGTH +
        ClientHead.BODY_HEADER_LENGTH + RequestInbox.MAX_CHANNEL_LENGTH;

    private final ConnectEncoder connect = new ConnectEncoder();
    private final DisconnectEncoder disconnect = new DisconnectEncoder();
    private final KeepAliveEncoder keepAlive = new KeepAliveEncoder();
    private final OpenSessionEncoder openSession = new OpenSessionEncoder();
    private final OpenProducerEncoder openProducer = new OpenProducerEncoder();
    private final CloseSessionEncoder closeSession = new CloseSessionEncoder();
    private final AskAnswersEncoder askAnswers = new AskAnswersEncoder();
    private final AskMachineEncoder askMachine = new AskMachineEncoder();
    private final SubscribeEncoder subscribe = new SubscribeEncoder();
    private final UnsubscribeEncoder unsubscribe = new UnsubscribeEncoder();
    private final CreditEncoder credit = new CreditEncoder();
    private final AskStatusEncoder askStatus = new AskStatusEncoder();
    private final TakeSnapshotEncoder takeSnapshot = new TakeSnapshotEncoder();
    private final ActivateVersionsEncoder activate = new ActivateVersionsEncoder();
    private final ChangeMemberEncoder changeMember = new ChangeMemberEncoder();
    private final AskBackupEncoder askBackup = new AskBackupEncoder();
    private final SavePositionEncoder savePosition = new SavePositionEncoder();
    private final AskPositionEncoder askPosition = new AskPositionEncoder();
    private final AskStartEncoder askStart = new AskStartEncoder();
    private final AssignSubscriptionEncoder assign = new AssignSubscriptionEncoder();

    private final AppendWriter appends = new AppendWriter();
    private final ClientHead head;
    private final MutableDirectBuffer buffer;
    private int memberVersion = ClientVersions.CURRENT;

    /** Creates an encoder for one client and one member. The client picks a random connection id other than 0. */
    public RequestEncoder(
        final ClientIdentity identity, final int memberId, final long connectionId, final LinkSink sink)
    {
        head = new ClientHead(identity, memberId, connectionId, MAX_HEAD_LENGTH, sink);
        buffer = head.buffer;
    }

    /** Sets the member's version of the schema. */
    public RequestEncoder speaking(final int version)
    {
        memberVersion = version;
        return this;
    }

    public int memberVersion()
    {
        return memberVersion;
    }

    @Override
    public boolean sendConnect(final int repliesStreamId, final int commandsStreamId, final String responseChannel)
    {
        requireChannel(responseChannel);
        connect.wrap(buffer, ClientHead.BLOCK)
            .answersStreamId(repliesStreamId)
            .commandsStreamId(commandsStreamId);
        buffer.putInt(connect.limit(), responseChannel.length(), ConnectEncoder.BYTE_ORDER);
        final int from = connect.limit() + ClientHead.BODY_HEADER_LENGTH;
        final int length = buffer.putStringWithoutLengthAscii(from, responseChannel);
        return head.send(ConnectEncoder.TEMPLATE_ID, ConnectEncoder.BLOCK_LENGTH, from + length);
    }

    /** Rejects a configured response channel that no member would accept. */
    private static void requireChannel(final String channel)
    {
        final int length = channel.length();
        if (length == 0 || length > RequestInbox.MAX_CHANNEL_LENGTH || !channel.chars().allMatch(ClientRules::isAscii))
        {
            throw new ConfigException("transport.responseChannel=" + channel + " must be ASCII, of 1 to " +
                RequestInbox.MAX_CHANNEL_LENGTH + " characters");
        }
    }

    @Override
    public boolean sendDisconnect()
    {
        disconnect.wrap(buffer, ClientHead.BLOCK)
            .reserved(0);
        return head.send(DisconnectEncoder.TEMPLATE_ID, DisconnectEncoder.BLOCK_LENGTH, disconnect.limit());
    }

    @Override
    public boolean sendKeepAlive(final long sessionId, final long ackedThrough, final AckMode ackMode)
    {
        keepAlive.wrap(buffer, ClientHead.BLOCK)
            .sessionId(sessionId)
            .ackedThrough(ackedThrough)
            .ackMode(ackMode.ordinal());
        return head.send(KeepAliveEncoder.TEMPLATE_ID, KeepAliveEncoder.BLOCK_LENGTH, keepAlive.limit());
    }

    @Override
    public boolean sendOpenSession(final long nonce)
    {
        openSession.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce);
        return head.send(OpenSessionEncoder.TEMPLATE_ID, OpenSessionEncoder.BLOCK_LENGTH, openSession.limit());
    }

    @Override
    public boolean sendAppend(final AppendRequest request)
    {
        return appends.send(head, request);
    }

    @Override
    public boolean sendOpenProducer(final long nonce, final ProducerClaim claim)
    {
        openProducer.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .epoch(claim.epoch())
            .instance(claim.instance())
            .startAfter(claim.startAfter())
            .expiryNs(claim.expiryNs())
            .mode(claim.mode().ordinal());
        return head.sendWithText(OpenProducerEncoder.TEMPLATE_ID, OpenProducerEncoder.BLOCK_LENGTH, claim.name());
    }

    @Override
    public boolean sendCloseSession(final long sessionId)
    {
        closeSession.wrap(buffer, ClientHead.BLOCK)
            .sessionId(sessionId);
        return head.send(CloseSessionEncoder.TEMPLATE_ID, CloseSessionEncoder.BLOCK_LENGTH, closeSession.limit());
    }

    @Override
    public boolean sendAskAnswers(final long sessionId, final long requestId)
    {
        askAnswers.wrap(buffer, ClientHead.BLOCK)
            .sessionId(sessionId)
            .requestId(requestId);
        return head.send(AskAnswersEncoder.TEMPLATE_ID, AskAnswersEncoder.BLOCK_LENGTH, askAnswers.limit());
    }

    @Override
    public boolean sendAskMachine(
        final long nonce, final long leastSequence, final DirectBuffer query, final int offset, final int length)
    {
        askMachine.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .leastSequence(leastSequence);
        return head.sendWithBody(
            AskMachineEncoder.TEMPLATE_ID, AskMachineEncoder.BLOCK_LENGTH, query, offset, length);
    }

    @Override
    public boolean sendSubscribe(final long subscriptionId, final long fromSequence)
    {
        subscribe.wrap(buffer, ClientHead.BLOCK)
            .subscriptionId(subscriptionId)
            .fromSequence(fromSequence);
        return head.send(SubscribeEncoder.TEMPLATE_ID, SubscribeEncoder.BLOCK_LENGTH, subscribe.limit());
    }

    @Override
    public boolean sendSubscribeFiltered(final long subscriptionId, final long fromSequence, final SubjectFilter filter)
    {
        final UnsafeBuffer patterns = new UnsafeBuffer(filter.encode());
        new SubscribeFilteredEncoder().wrap(buffer, ClientHead.BLOCK)
            .subscriptionId(subscriptionId)
            .fromSequence(fromSequence)
            .filterFromSequence(filter.fromSequence());
        return head.sendWithBody(SubscribeFilteredEncoder.TEMPLATE_ID, SubscribeFilteredEncoder.BLOCK_LENGTH,
            patterns, 0, patterns.capacity());
    }

    @Override
    public boolean sendUnsubscribe(final long subscriptionId)
    {
        unsubscribe.wrap(buffer, ClientHead.BLOCK)
            .subscriptionId(subscriptionId);
        return head.send(UnsubscribeEncoder.TEMPLATE_ID, UnsubscribeEncoder.BLOCK_LENGTH, unsubscribe.limit());
    }

    @Override
    public boolean sendCredit(final long subscriptionId, final long byteLimit)
    {
        credit.wrap(buffer, ClientHead.BLOCK)
            .subscriptionId(subscriptionId)
            .byteLimit(byteLimit);
        return head.send(CreditEncoder.TEMPLATE_ID, CreditEncoder.BLOCK_LENGTH, credit.limit());
    }

    @Override
    public boolean sendAskStatus(final long nonce)
    {
        askStatus.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce);
        return head.send(AskStatusEncoder.TEMPLATE_ID, AskStatusEncoder.BLOCK_LENGTH, askStatus.limit());
    }

    @Override
    public boolean sendAskBackup(
        final BackupKind kind, final long backupId, final long leastSlot, final long bytesPerSecond)
    {
        askBackup.wrap(buffer, ClientHead.BLOCK)
            .backupId(backupId)
            .leastSlot(leastSlot)
            .bytesPerSecond(bytesPerSecond)
            .kind(kind.ordinal());
        if (PreviousClientSchema.is(memberVersion))
        {
            askBackup.backupId(PreviousBackupIds.mark(backupId, kind.ordinal()));
            final int length = AskBackupEncoder.kindEncodingOffset();
            return head.sendAs(
                memberVersion, () -> head.send(AskBackupEncoder.TEMPLATE_ID, length, ClientHead.BLOCK + length));
        }
        return head.send(AskBackupEncoder.TEMPLATE_ID, AskBackupEncoder.BLOCK_LENGTH, askBackup.limit());
    }

    @Override
    public boolean sendTakeSnapshot(final long nonce)
    {
        takeSnapshot.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce);
        return head.send(TakeSnapshotEncoder.TEMPLATE_ID, TakeSnapshotEncoder.BLOCK_LENGTH, takeSnapshot.limit());
    }

    @Override
    public boolean sendActivateVersions(final long nonce)
    {
        activate.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce);
        return head.send(ActivateVersionsEncoder.TEMPLATE_ID, ActivateVersionsEncoder.BLOCK_LENGTH, activate.limit());
    }

    @Override
    public boolean sendSkip(final long nonce, final SkipRequest request)
    {
        final SkipEncoder skip = new SkipEncoder().wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .id(request.step().id())
            .slot(request.step().slot())
            .timeNs(request.step().timeNs())
            .isTimer(request.step().isTimer() ? 1 : 0)
            .logId(request.logId())
            .isOrder(request.isOrder() ? 1 : 0);
        return head.send(SkipEncoder.TEMPLATE_ID, SkipEncoder.BLOCK_LENGTH, skip.limit());
    }

    @Override
    public boolean sendChangeMember(final long nonce, final MemberOrder order)
    {
        changeMember.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .change(order.change().ordinal())
            .memberId(order.memberId())
            .priority(order.priority());
        return head.send(ChangeMemberEncoder.TEMPLATE_ID, ChangeMemberEncoder.BLOCK_LENGTH, changeMember.limit());
    }

    @Override
    public boolean sendSavePosition(
        final long nonce, final String name, final long nextSequence, final NameReader reader)
    {
        savePosition.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .nextSequence(nextSequence)
            .filterId(reader.filterId())
            .readerId(reader.id())
            .holderId(reader.holderId());
        return head.sendWithText(SavePositionEncoder.TEMPLATE_ID, SavePositionEncoder.BLOCK_LENGTH, name);
    }

    @Override
    public boolean sendSaveStart(final long nonce, final String name, final long sequence, final long timeNs)
    {
        if (PreviousClientSchema.is(memberVersion))
        {
            savePosition.wrap(buffer, ClientHead.BLOCK)
                .nonce(nonce)
                .nextSequence(sequence != 0 ? PreviousStarts.ofSequence(sequence) : PreviousStarts.ofTime(timeNs));
            return head.sendAs(memberVersion, () ->
                head.sendWithText(SavePositionEncoder.TEMPLATE_ID, SavePositionEncoder.filterIdEncodingOffset(), name));
        }
        new SaveStartEncoder().wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .sequence(sequence)
            .timeNs(timeNs);
        return head.sendWithText(SaveStartEncoder.TEMPLATE_ID, SaveStartEncoder.BLOCK_LENGTH, name);
    }

    @Override
    public boolean sendAskPosition(final long nonce, final String after)
    {
        askPosition.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce);
        return head.sendWithText(AskPositionEncoder.TEMPLATE_ID, AskPositionEncoder.BLOCK_LENGTH, after);
    }

    @Override
    public boolean sendAskStart(final long nonce, final long timeNs, final String name)
    {
        askStart.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce)
            .timeNs(timeNs);
        return head.sendWithText(AskStartEncoder.TEMPLATE_ID, AskStartEncoder.BLOCK_LENGTH, name);
    }

    @Override
    public boolean sendAssignSubscription(final long nonce, final String name, final String owner)
    {
        assign.wrap(buffer, ClientHead.BLOCK)
            .nonce(nonce);
        return head.sendWithText(
            AssignSubscriptionEncoder.TEMPLATE_ID, AssignSubscriptionEncoder.BLOCK_LENGTH, name + " " + owner);
    }
}
