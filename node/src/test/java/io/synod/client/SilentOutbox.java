// SPDX-License-Identifier: Apache-2.0
package io.synod.client;

import org.agrona.DirectBuffer;

import io.synod.protocol.AppendRequest;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.support.SubjectFilter;
import io.synod.transport.client.AckMode;
import io.synod.transport.client.BackupKind;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.RequestOutbox;
import io.synod.transport.client.SkipRequest;

/** Takes all requests and does nothing. */
class SilentOutbox implements RequestOutbox
{
    @Override
    public boolean sendConnect(final int repliesStreamId, final int commandsStreamId, final String responseChannel)
    {
        return true;
    }

    @Override
    public boolean sendDisconnect()
    {
        return true;
    }

    @Override
    public boolean sendKeepAlive(final long sessionId, final long ackedThrough, final AckMode ackMode)
    {
        return true;
    }

    @Override
    public boolean sendOpenSession(final long nonce)
    {
        return true;
    }

    @Override
    public boolean sendAppend(final AppendRequest request)
    {
        return true;
    }

    @Override
    public boolean sendSubscribeFiltered(final long subscriptionId, final long fromSequence, final SubjectFilter filter)
    {
        return true;
    }

    @Override
    public boolean sendOpenProducer(final long nonce, final ProducerClaim claim)
    {
        return true;
    }

    @Override
    public boolean sendCloseSession(final long sessionId)
    {
        return true;
    }

    @Override
    public boolean sendAskAnswers(final long sessionId, final long requestId)
    {
        return true;
    }

    @Override
    public boolean sendAskMachine(
        final long nonce, final long leastSequence, final DirectBuffer buffer, final int offset, final int length)
    {
        return true;
    }

    @Override
    public boolean sendSubscribe(final long subscriptionId, final long fromSequence)
    {
        return true;
    }

    @Override
    public boolean sendUnsubscribe(final long subscriptionId)
    {
        return true;
    }

    @Override
    public boolean sendChangeMember(final long nonce, final MemberOrder order)
    {
        return true;
    }

    @Override
    public boolean sendAskStatus(final long nonce)
    {
        return true;
    }

    @Override
    public boolean sendAskBackup(
        final BackupKind kind, final long backupId, final long leastSlot, final long bytesPerSecond)
    {
        return true;
    }

    @Override
    public boolean sendAskStart(final long nonce, final long timeNs, final String name)
    {
        return true;
    }

    @Override
    public boolean sendAssignSubscription(final long nonce, final String name, final String owner)
    {
        return true;
    }

    @Override
    public boolean sendSavePosition(
        final long nonce, final String name, final long nextSequence, final NameReader reader)
    {
        return true;
    }

    @Override
    public boolean sendSaveStart(final long nonce, final String name, final long sequence, final long timeNs)
    {
        return true;
    }

    @Override
    public boolean sendAskPosition(final long nonce, final String after)
    {
        return true;
    }

    @Override
    public boolean sendCredit(final long subscriptionId, final long byteLimit)
    {
        return true;
    }

    @Override
    public boolean sendActivateVersions(final long nonce)
    {
        return true;
    }

    @Override
    public boolean sendSkip(final long nonce, final SkipRequest request)
    {
        return true;
    }

    @Override
    public boolean sendTakeSnapshot(final long nonce)
    {
        return true;
    }
}
