// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.codecs.client.AskAnswersDecoder;
import io.synod.codecs.client.AskBackupDecoder;
import io.synod.codecs.client.AskMachineDecoder;
import io.synod.codecs.client.AskPositionDecoder;
import io.synod.codecs.client.AskStartDecoder;
import io.synod.codecs.client.AskStatusDecoder;
import io.synod.codecs.client.AssignSubscriptionDecoder;
import io.synod.codecs.client.ChangeMemberDecoder;
import io.synod.codecs.client.CloseSessionDecoder;
import io.synod.codecs.client.ConnectDecoder;
import io.synod.codecs.client.CreditDecoder;
import io.synod.codecs.client.DisconnectDecoder;
import io.synod.codecs.client.KeepAliveDecoder;
import io.synod.codecs.client.OpenProducerDecoder;
import io.synod.codecs.client.OpenSessionDecoder;
import io.synod.codecs.client.SavePositionDecoder;
import io.synod.codecs.client.SubscribeDecoder;
import io.synod.codecs.client.TakeSnapshotDecoder;
import io.synod.codecs.client.UnsubscribeDecoder;
import io.synod.protocol.MembershipDescriptor;
import io.synod.protocol.ProducerDescriptor;
import io.synod.session.OwnerRecord;
import io.synod.session.ProducerClaim;
import io.synod.transport.FieldRules;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;

/**
 * Reads the request in a frame that has passed {@link ClientFrameCheck}. Checks each field, and then calls the inbox
 * once. Appends are read by {@link AppendReader}, because the inbox may have no room for them.
 */
final class RequestReader
{
    private final ConnectDecoder connect = new ConnectDecoder();
    private final KeepAliveDecoder keepAlive = new KeepAliveDecoder();
    private final OpenSessionDecoder openSession = new OpenSessionDecoder();
    private final OpenProducerDecoder openProducer = new OpenProducerDecoder();
    private final CloseSessionDecoder closeSession = new CloseSessionDecoder();
    private final AskAnswersDecoder askAnswers = new AskAnswersDecoder();
    private final AskMachineDecoder askMachine = new AskMachineDecoder();
    private final SubscribeDecoder subscribe = new SubscribeDecoder();
    private final UnsubscribeDecoder unsubscribe = new UnsubscribeDecoder();
    private final CreditDecoder credit = new CreditDecoder();
    private final AskStatusDecoder askStatus = new AskStatusDecoder();
    private final TakeSnapshotDecoder takeSnapshot = new TakeSnapshotDecoder();
    private final ChangeMemberDecoder changeMember = new ChangeMemberDecoder();
    private final AskBackupDecoder askBackup = new AskBackupDecoder();
    private final SavePositionDecoder savePosition = new SavePositionDecoder();
    private final AskPositionDecoder askPosition = new AskPositionDecoder();
    private final AskStartDecoder askStart = new AskStartDecoder();
    private final AssignSubscriptionDecoder assign = new AssignSubscriptionDecoder();
    private final RequestInbox inbox;

    RequestReader(final RequestInbox inbox)
    {
        this.inbox = inbox;
    }

    /** Reads a request. Returns {@link FrameError#NONE} if the inbox was called. */
    FrameError read(final DirectBuffer buffer, final int offset, final FrameLayout layout, final long connectionId)
    {
        final int block = offset + ClientHead.BLOCK;
        return switch (layout.templateId())
        {
            case ConnectDecoder.TEMPLATE_ID -> onConnect(buffer, offset, layout, connectionId);
            case DisconnectDecoder.TEMPLATE_ID -> onDisconnect(connectionId);
            case KeepAliveDecoder.TEMPLATE_ID -> onKeepAlive(buffer, block, layout, connectionId);
            case OpenSessionDecoder.TEMPLATE_ID -> onOpenSession(buffer, block, layout, connectionId);
            case OpenProducerDecoder.TEMPLATE_ID -> onOpenProducer(buffer, offset, layout, connectionId);
            case CloseSessionDecoder.TEMPLATE_ID -> onCloseSession(buffer, block, layout, connectionId);
            case AskAnswersDecoder.TEMPLATE_ID -> onAskAnswers(buffer, block, layout, connectionId);
            case AskMachineDecoder.TEMPLATE_ID -> onAskMachine(buffer, offset, layout, connectionId);
            case SubscribeDecoder.TEMPLATE_ID -> onSubscribe(buffer, block, layout, connectionId);
            case UnsubscribeDecoder.TEMPLATE_ID -> onUnsubscribe(buffer, block, layout, connectionId);
            case CreditDecoder.TEMPLATE_ID -> onCredit(buffer, block, layout, connectionId);
            case AskStatusDecoder.TEMPLATE_ID -> onAskStatus(buffer, block, layout, connectionId);
            case AskBackupDecoder.TEMPLATE_ID -> onAskBackup(buffer, block, layout, connectionId);
            case TakeSnapshotDecoder.TEMPLATE_ID -> onTakeSnapshot(buffer, block, layout, connectionId);
            case ChangeMemberDecoder.TEMPLATE_ID -> onChangeMember(buffer, block, layout, connectionId);
            case SavePositionDecoder.TEMPLATE_ID -> onSavePosition(buffer, offset, layout, connectionId);
            case AskPositionDecoder.TEMPLATE_ID -> onAskPosition(buffer, offset, layout, connectionId);
            case AskStartDecoder.TEMPLATE_ID -> onAskStart(buffer, offset, layout, connectionId);
            case AssignSubscriptionDecoder.TEMPLATE_ID -> onAssignSubscription(buffer, offset, layout, connectionId);
            default -> FrameError.UNKNOWN_TEMPLATE;
        };
    }

    private FrameError onConnect(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final long connectionId)
    {
        connect.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        final int length = layout.bodyLength();
        final boolean isChannel = length > 0 && length <= RequestInbox.MAX_CHANNEL_LENGTH &&
            ClientRules.isAscii(buffer, from, length);
        if (!isChannel)
        {
            return FrameError.CHANNEL;
        }
        final String channel = buffer.getStringWithoutLengthAscii(from, length);
        inbox.onConnect(
            connectionId, connect.answersStreamId(), connect.commandsStreamId(), channel, layout.version());
        return FrameError.NONE;
    }

    private FrameError onChangeMember(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        changeMember.wrap(buffer, block, layout.blockLength(), layout.version());
        final MemberChange change = MemberChange.of(changeMember.change());
        if (change == null)
        {
            return FrameError.CODE;
        }
        if (!FieldRules.isMemberId(changeMember.memberId()))
        {
            return FrameError.MEMBER;
        }
        final int priority = changeMember.priority();
        if (priority < 0 || priority > MembershipDescriptor.MAX_PRIORITY)
        {
            return FrameError.RANGE;
        }
        inbox.onChangeMember(
            connectionId, changeMember.nonce(), new MemberOrder(change, changeMember.memberId(), priority));
        return FrameError.NONE;
    }

    private FrameError onDisconnect(final long connectionId)
    {
        inbox.onDisconnect(connectionId);
        return FrameError.NONE;
    }

    private FrameError onKeepAlive(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        keepAlive.wrap(buffer, block, layout.blockLength(), layout.version());
        final long sessionId = keepAlive.sessionId();
        final long ackedThrough = keepAlive.ackedThrough();
        if (!ClientRules.isIdOrNone(sessionId))
        {
            return FrameError.SESSION;
        }
        if (!ClientRules.isIdOrNone(ackedThrough))
        {
            return FrameError.REQUEST_ID;
        }
        inbox.onKeepAlive(connectionId, sessionId, ackedThrough);
        return FrameError.NONE;
    }

    private FrameError onOpenSession(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        openSession.wrap(buffer, block, layout.blockLength(), layout.version());
        inbox.onOpenSession(connectionId, openSession.nonce());
        return FrameError.NONE;
    }

    private FrameError onOpenProducer(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final long connectionId)
    {
        openProducer.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        final ProducerClaim.Mode[] modes = ProducerClaim.Mode.values();
        if (openProducer.mode() < 0 || openProducer.mode() >= modes.length)
        {
            return FrameError.CODE;
        }
        if (!ClientRules.isId(openProducer.epoch()) ||
            openProducer.startAfter() < 0 || openProducer.startAfter() > ProducerDescriptor.MAX_START ||
            openProducer.expiryNs() < 1 || openProducer.expiryNs() > ProducerDescriptor.MAX_EXPIRY_NS)
        {
            return FrameError.RANGE;
        }
        if (!ProducerDescriptor.isName(buffer, from, layout.bodyLength()))
        {
            return FrameError.MALFORMED_BODY;
        }
        inbox.onOpenProducer(connectionId, openProducer.nonce(), new ProducerClaim(
            buffer.getStringWithoutLengthAscii(from, layout.bodyLength()), modes[openProducer.mode()],
            openProducer.epoch(), openProducer.instance(), openProducer.startAfter(), openProducer.expiryNs()));
        return FrameError.NONE;
    }

    private FrameError onCloseSession(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        closeSession.wrap(buffer, block, layout.blockLength(), layout.version());
        final long sessionId = closeSession.sessionId();
        if (!ClientRules.isId(sessionId))
        {
            return FrameError.SESSION;
        }
        inbox.onCloseSession(connectionId, sessionId);
        return FrameError.NONE;
    }

    private FrameError onAskAnswers(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        askAnswers.wrap(buffer, block, layout.blockLength(), layout.version());
        final long sessionId = askAnswers.sessionId();
        final long requestId = askAnswers.requestId();
        final FrameError request = ClientRules.checkRequest(sessionId, requestId);
        if (request == FrameError.NONE)
        {
            inbox.onAskAnswers(connectionId, sessionId, requestId);
        }
        return request;
    }

    private FrameError onAskMachine(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final long connectionId)
    {
        askMachine.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        if (askMachine.leastSequence() < MachineReplies.LATEST)
        {
            return FrameError.SEQUENCE;
        }
        inbox.onAskMachine(connectionId, askMachine.nonce(), askMachine.leastSequence(), buffer,
            offset + layout.bodyFrom(), layout.bodyLength());
        return FrameError.NONE;
    }

    private FrameError onSubscribe(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        subscribe.wrap(buffer, block, layout.blockLength(), layout.version());
        final long subscriptionId = subscribe.subscriptionId();
        final long fromSequence = subscribe.fromSequence();
        if (!ClientRules.isId(subscriptionId))
        {
            return FrameError.SUBSCRIPTION;
        }
        if (!ClientRules.isId(fromSequence))
        {
            return FrameError.SEQUENCE;
        }
        inbox.onSubscribe(connectionId, subscriptionId, fromSequence);
        return FrameError.NONE;
    }

    private FrameError onUnsubscribe(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        unsubscribe.wrap(buffer, block, layout.blockLength(), layout.version());
        final long subscriptionId = unsubscribe.subscriptionId();
        if (!ClientRules.isId(subscriptionId))
        {
            return FrameError.SUBSCRIPTION;
        }
        inbox.onUnsubscribe(connectionId, subscriptionId);
        return FrameError.NONE;
    }

    private FrameError onCredit(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        credit.wrap(buffer, block, layout.blockLength(), layout.version());
        if (!ClientRules.isId(credit.subscriptionId()))
        {
            return FrameError.SUBSCRIPTION;
        }
        if (credit.byteLimit() < 0)
        {
            return FrameError.RANGE;
        }
        inbox.onCredit(connectionId, credit.subscriptionId(), credit.byteLimit());
        return FrameError.NONE;
    }

    private FrameError onAskStatus(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        askStatus.wrap(buffer, block, layout.blockLength(), layout.version());
        inbox.onAskStatus(connectionId, askStatus.nonce());
        return FrameError.NONE;
    }

    private FrameError onAskBackup(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        askBackup.wrap(buffer, block, layout.blockLength(), layout.version());
        final long backupId = askBackup.backupId();
        final long leastSlot = askBackup.leastSlot();
        if (!ClientRules.isId(backupId))
        {
            return FrameError.SUBSCRIPTION;
        }
        if (!ClientRules.isIdOrNone(leastSlot))
        {
            return FrameError.SLOT;
        }
        if (askBackup.bytesPerSecond() < RequestInbox.MIN_BACKUP_RATE)
        {
            return FrameError.RANGE;
        }
        inbox.onAskBackup(connectionId, backupId, leastSlot, askBackup.bytesPerSecond());
        return FrameError.NONE;
    }

    private FrameError onTakeSnapshot(
        final DirectBuffer buffer, final int block, final FrameLayout layout, final long connectionId)
    {
        takeSnapshot.wrap(buffer, block, layout.blockLength(), layout.version());
        inbox.onTakeSnapshot(connectionId, takeSnapshot.nonce());
        return FrameError.NONE;
    }

    private FrameError onSavePosition(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final long connectionId)
    {
        savePosition.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        final long nextSequence = savePosition.nextSequence();
        if (!ClientRules.isIdOrNone(nextSequence))
        {
            return FrameError.SEQUENCE;
        }
        if (!ClientRules.isName(buffer, from, layout.bodyLength()))
        {
            return FrameError.SUBSCRIPTION;
        }
        inbox.onSavePosition(connectionId, savePosition.nonce(),
            buffer.getStringWithoutLengthAscii(from, layout.bodyLength()), nextSequence);
        return FrameError.NONE;
    }

    private FrameError onAssignSubscription(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final long connectionId)
    {
        assign.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        int nameLength = 0;
        while (nameLength < layout.bodyLength() && buffer.getByte(from + nameLength) != ' ')
        {
            nameLength++;
        }
        final int ownerFrom = from + nameLength + 1;
        final int ownerLength = layout.bodyLength() - nameLength - 1;
        if (!ClientRules.isName(buffer, from, nameLength) || ownerLength > OwnerRecord.MAX_OWNER_LENGTH ||
            !ClientRules.isName(buffer, ownerFrom, ownerLength))
        {
            return FrameError.SUBSCRIPTION;
        }
        inbox.onAssignSubscription(connectionId, assign.nonce(), buffer.getStringWithoutLengthAscii(from, nameLength),
            buffer.getStringWithoutLengthAscii(ownerFrom, ownerLength));
        return FrameError.NONE;
    }

    private FrameError onAskStart(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final long connectionId)
    {
        askStart.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        final int length = layout.bodyLength();
        if (askStart.timeNs() < StartFound.END_OF_LOG)
        {
            return FrameError.RANGE;
        }
        if (length > 0 && !ClientRules.isName(buffer, from, length))
        {
            return FrameError.SUBSCRIPTION;
        }
        inbox.onAskStart(
            connectionId, askStart.nonce(), askStart.timeNs(), buffer.getStringWithoutLengthAscii(from, length));
        return FrameError.NONE;
    }

    private FrameError onAskPosition(
        final DirectBuffer buffer, final int offset, final FrameLayout layout, final long connectionId)
    {
        askPosition.wrap(buffer, offset + ClientHead.BLOCK, layout.blockLength(), layout.version());
        final int from = offset + layout.bodyFrom();
        final int length = layout.bodyLength();
        if (length > 0 && !ClientRules.isName(buffer, from, length))
        {
            return FrameError.SUBSCRIPTION;
        }
        inbox.onAskPosition(connectionId, askPosition.nonce(), buffer.getStringWithoutLengthAscii(from, length));
        return FrameError.NONE;
    }
}
