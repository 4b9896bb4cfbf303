// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.codecs.client.ActivateVersionsDecoder;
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
import io.synod.codecs.client.SaveStartDecoder;
import io.synod.codecs.client.SkipDecoder;
import io.synod.codecs.client.SubscribeDecoder;
import io.synod.codecs.client.SubscribeFilteredDecoder;
import io.synod.codecs.client.TakeSnapshotDecoder;
import io.synod.codecs.client.UnsubscribeDecoder;
import io.synod.protocol.MembershipDescriptor;
import io.synod.protocol.ProducerDescriptor;
import io.synod.session.NameReader;
import io.synod.session.OwnerRecord;
import io.synod.session.ProducerClaim;
import io.synod.support.SubjectFilter;
import io.synod.transport.FieldRules;
import io.synod.transport.FrameError;
import io.synod.transport.FrameLayout;
import io.synod.transport.MachineStep;
import io.synod.transport.upgrade.PreviousBackupIds;
import io.synod.transport.upgrade.PreviousClientSchema;
import io.synod.transport.upgrade.PreviousStarts;

/**
 * Reads the request in a frame that has passed {@link ClientFrameCheck}. Checks each field, and then calls the inbox
 * once. Appends are read by {@link AppendReader}, because the inbox may have no capacity for them.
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
    private final ActivateVersionsDecoder activate = new ActivateVersionsDecoder();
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
    FrameError read(final FrameLayout frame, final long connectionId)
    {
        return switch (frame.templateId())
        {
            case ConnectDecoder.TEMPLATE_ID -> onConnect(frame, connectionId);
            case DisconnectDecoder.TEMPLATE_ID -> onDisconnect(connectionId);
            case KeepAliveDecoder.TEMPLATE_ID -> onKeepAlive(frame, connectionId);
            case OpenSessionDecoder.TEMPLATE_ID -> onOpenSession(frame, connectionId);
            case OpenProducerDecoder.TEMPLATE_ID -> onOpenProducer(frame, connectionId);
            case CloseSessionDecoder.TEMPLATE_ID -> onCloseSession(frame, connectionId);
            case AskAnswersDecoder.TEMPLATE_ID -> onAskAnswers(frame, connectionId);
            case AskMachineDecoder.TEMPLATE_ID -> onAskMachine(frame, connectionId);
            case SubscribeDecoder.TEMPLATE_ID -> onSubscribe(frame, connectionId);
            case SubscribeFilteredDecoder.TEMPLATE_ID -> onSubscribeFiltered(frame, connectionId);
            case UnsubscribeDecoder.TEMPLATE_ID -> onUnsubscribe(frame, connectionId);
            case CreditDecoder.TEMPLATE_ID -> onCredit(frame, connectionId);
            case AskStatusDecoder.TEMPLATE_ID -> onAskStatus(frame, connectionId);
            case AskBackupDecoder.TEMPLATE_ID -> onAskBackup(frame, connectionId);
            case TakeSnapshotDecoder.TEMPLATE_ID -> onTakeSnapshot(frame, connectionId);
            case SkipDecoder.TEMPLATE_ID -> onSkip(frame, connectionId);
            case ActivateVersionsDecoder.TEMPLATE_ID -> onActivateVersions(frame, connectionId);
            case ChangeMemberDecoder.TEMPLATE_ID -> onChangeMember(frame, connectionId);
            case SavePositionDecoder.TEMPLATE_ID -> onSavePosition(frame, connectionId);
            case SaveStartDecoder.TEMPLATE_ID -> onSaveStart(frame, connectionId);
            case AskPositionDecoder.TEMPLATE_ID -> onAskPosition(frame, connectionId);
            case AskStartDecoder.TEMPLATE_ID -> onAskStart(frame, connectionId);
            case AssignSubscriptionDecoder.TEMPLATE_ID -> onAssignSubscription(frame, connectionId);
            default -> FrameError.UNKNOWN_TEMPLATE;
        };
    }

    private FrameError onConnect(final FrameLayout frame, final long connectionId)
    {
        connect.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final boolean isChannel = frame.bodyLength() > 0 && frame.bodyLength() <= RequestInbox.MAX_CHANNEL_LENGTH &&
            ClientRules.hasAsciiBody(frame);
        if (!isChannel)
        {
            return FrameError.CHANNEL;
        }
        final String channel = frame.bodyText();
        inbox.onConnect(connectionId, connect.answersStreamId(), connect.commandsStreamId(), channel, frame.version());
        return FrameError.NONE;
    }

    private FrameError onChangeMember(final FrameLayout frame, final long connectionId)
    {
        changeMember.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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

    private FrameError onKeepAlive(final FrameLayout frame, final long connectionId)
    {
        keepAlive.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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
        final AckMode ackMode =
            PreviousClientSchema.is(frame.version()) ? AckMode.DIRECT : AckMode.of(keepAlive.ackMode());
        if (ackMode == null)
        {
            return FrameError.CODE;
        }
        inbox.onKeepAlive(connectionId, sessionId, ackedThrough, ackMode);
        return FrameError.NONE;
    }

    private FrameError onOpenSession(final FrameLayout frame, final long connectionId)
    {
        openSession.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        inbox.onOpenSession(connectionId, openSession.nonce());
        return FrameError.NONE;
    }

    private FrameError onOpenProducer(final FrameLayout frame, final long connectionId)
    {
        openProducer.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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
        if (!ProducerDescriptor.isName(frame.buffer(), frame.bodyOffset(), frame.bodyLength()))
        {
            return FrameError.MALFORMED_BODY;
        }
        inbox.onOpenProducer(connectionId, openProducer.nonce(), new ProducerClaim(
            frame.bodyText(), modes[openProducer.mode()],
            openProducer.epoch(), openProducer.instance(), openProducer.startAfter(), openProducer.expiryNs()));
        return FrameError.NONE;
    }

    private FrameError onCloseSession(final FrameLayout frame, final long connectionId)
    {
        closeSession.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long sessionId = closeSession.sessionId();
        if (!ClientRules.isId(sessionId))
        {
            return FrameError.SESSION;
        }
        inbox.onCloseSession(connectionId, sessionId);
        return FrameError.NONE;
    }

    private FrameError onAskAnswers(final FrameLayout frame, final long connectionId)
    {
        askAnswers.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long sessionId = askAnswers.sessionId();
        final long requestId = askAnswers.requestId();
        final FrameError request = ClientRules.checkRequest(sessionId, requestId);
        if (request == FrameError.NONE)
        {
            inbox.onAskAnswers(connectionId, sessionId, requestId);
        }
        return request;
    }

    private FrameError onAskMachine(final FrameLayout frame, final long connectionId)
    {
        askMachine.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (askMachine.leastSequence() < AnswerLimits.LATEST)
        {
            return FrameError.SEQUENCE;
        }
        inbox.onAskMachine(connectionId, askMachine.nonce(), askMachine.leastSequence(), frame.buffer(),
            frame.bodyOffset(), frame.bodyLength());
        return FrameError.NONE;
    }

    private FrameError onSubscribe(final FrameLayout frame, final long connectionId)
    {
        subscribe.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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

    private FrameError onSubscribeFiltered(final FrameLayout frame, final long connectionId)
    {
        final SubscribeFilteredDecoder request = new SubscribeFilteredDecoder()
            .wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (!ClientRules.isId(request.subscriptionId()))
        {
            return FrameError.SUBSCRIPTION;
        }
        if (!ClientRules.isId(request.fromSequence()) || !ClientRules.isId(request.filterFromSequence()))
        {
            return FrameError.SEQUENCE;
        }
        final SubjectFilter filter =
            SubjectFilter.decode(frame.buffer(), frame.bodyOffset(), frame.bodyLength(), request.filterFromSequence());
        if (filter == null)
        {
            return FrameError.MALFORMED_BODY;
        }
        inbox.onSubscribeFiltered(connectionId, request.subscriptionId(), request.fromSequence(), filter);
        return FrameError.NONE;
    }

    private FrameError onUnsubscribe(final FrameLayout frame, final long connectionId)
    {
        unsubscribe.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long subscriptionId = unsubscribe.subscriptionId();
        if (!ClientRules.isId(subscriptionId))
        {
            return FrameError.SUBSCRIPTION;
        }
        inbox.onUnsubscribe(connectionId, subscriptionId);
        return FrameError.NONE;
    }

    private FrameError onCredit(final FrameLayout frame, final long connectionId)
    {
        credit.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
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

    private FrameError onAskStatus(final FrameLayout frame, final long connectionId)
    {
        askStatus.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        inbox.onAskStatus(connectionId, askStatus.nonce());
        return FrameError.NONE;
    }

    private FrameError onAskBackup(final FrameLayout frame, final long connectionId)
    {
        askBackup.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long backupId = askBackup.backupId();
        final long leastSlot = askBackup.leastSlot();
        final BackupKind kind = BackupKind.of(
            PreviousClientSchema.is(frame.version()) ? PreviousBackupIds.kindOf(backupId) : askBackup.kind());
        if (kind == null)
        {
            return FrameError.CODE;
        }
        if (!ClientRules.isIdOrNone(backupId) || backupId == 0 && kind.isCopy())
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
        inbox.onAskBackup(connectionId, kind, backupId, leastSlot, askBackup.bytesPerSecond());
        return FrameError.NONE;
    }

    private FrameError onTakeSnapshot(final FrameLayout frame, final long connectionId)
    {
        takeSnapshot.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        inbox.onTakeSnapshot(connectionId, takeSnapshot.nonce());
        return FrameError.NONE;
    }

    private FrameError onActivateVersions(final FrameLayout frame, final long connectionId)
    {
        activate.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        inbox.onActivateVersions(connectionId, activate.nonce());
        return FrameError.NONE;
    }

    private FrameError onSkip(final FrameLayout frame, final long connectionId)
    {
        final SkipDecoder skip =
            new SkipDecoder().wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final MachineStep step = MachineStep.of(skip.isTimer(), skip.id(), skip.slot(), skip.timeNs());
        if (step == null || skip.logId() < 0 || skip.isOrder() >>> 1 != 0)
        {
            return FrameError.RANGE;
        }
        inbox.onSkip(connectionId, skip.nonce(), new SkipRequest(skip.logId(), step, skip.isOrder() == 1));
        return FrameError.NONE;
    }

    private FrameError onSavePosition(final FrameLayout frame, final long connectionId)
    {
        savePosition.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final long nextSequence = savePosition.nextSequence();
        if (!ClientRules.isIdOrNone(nextSequence))
        {
            return FrameError.SEQUENCE;
        }
        if (!ClientRules.hasNameBody(frame))
        {
            return FrameError.SUBSCRIPTION;
        }
        if (PreviousClientSchema.is(frame.version()) && PreviousStarts.isStart(nextSequence))
        {
            inbox.onSaveStart(connectionId, savePosition.nonce(), frame.bodyText(),
                PreviousStarts.sequence(nextSequence), PreviousStarts.timeNs(nextSequence));
            return FrameError.NONE;
        }
        final NameReader reader = PreviousClientSchema.is(frame.version()) ? NameReader.NONE :
            new NameReader(savePosition.filterId(), savePosition.readerId(), savePosition.holderId());
        inbox.onSavePosition(connectionId, savePosition.nonce(), frame.bodyText(), nextSequence, reader);
        return FrameError.NONE;
    }

    private FrameError onSaveStart(final FrameLayout frame, final long connectionId)
    {
        final SaveStartDecoder start =
            new SaveStartDecoder().wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (start.sequence() < 0 || start.timeNs() < 0 || start.sequence() != 0 && start.timeNs() != 0)
        {
            return FrameError.RANGE;
        }
        if (!ClientRules.hasNameBody(frame))
        {
            return FrameError.SUBSCRIPTION;
        }
        inbox.onSaveStart(connectionId, start.nonce(), frame.bodyText(), start.sequence(), start.timeNs());
        return FrameError.NONE;
    }

    private FrameError onAssignSubscription(final FrameLayout frame, final long connectionId)
    {
        assign.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        final int from = frame.bodyOffset();
        int nameLength = 0;
        while (nameLength < frame.bodyLength() && frame.buffer().getByte(from + nameLength) != ' ')
        {
            nameLength++;
        }
        final int ownerFrom = from + nameLength + 1;
        final int ownerLength = frame.bodyLength() - nameLength - 1;
        if (!ClientRules.isName(frame.buffer(), from, nameLength) || ownerLength > OwnerRecord.MAX_OWNER_LENGTH ||
            !ClientRules.isName(frame.buffer(), ownerFrom, ownerLength))
        {
            return FrameError.SUBSCRIPTION;
        }
        inbox.onAssignSubscription(connectionId, assign.nonce(),
            frame.buffer().getStringWithoutLengthAscii(from, nameLength),
            frame.buffer().getStringWithoutLengthAscii(ownerFrom, ownerLength));
        return FrameError.NONE;
    }

    private FrameError onAskStart(final FrameLayout frame, final long connectionId)
    {
        askStart.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (askStart.timeNs() < StartFound.END_OF_LOG)
        {
            return FrameError.RANGE;
        }
        if (frame.bodyLength() > 0 && !ClientRules.hasNameBody(frame))
        {
            return FrameError.SUBSCRIPTION;
        }
        inbox.onAskStart(connectionId, askStart.nonce(), askStart.timeNs(), frame.bodyText());
        return FrameError.NONE;
    }

    private FrameError onAskPosition(final FrameLayout frame, final long connectionId)
    {
        askPosition.wrap(frame.buffer(), frame.blockOffset(), frame.blockLength(), frame.version());
        if (frame.bodyLength() > 0 && !ClientRules.hasNameBody(frame))
        {
            return FrameError.SUBSCRIPTION;
        }
        inbox.onAskPosition(connectionId, askPosition.nonce(), frame.bodyText());
        return FrameError.NONE;
    }
}
