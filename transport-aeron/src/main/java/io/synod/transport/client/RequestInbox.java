// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.protocol.AppendRequest;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.support.SubjectFilter;

/**
 * Receives clients' requests on the member. Each method matches one of {@link RequestOutbox}, such as {@code onConnect}
 * and {@link RequestOutbox#sendConnect}, and has the same arguments plus the connection id.
 */
@Internal
public interface RequestInbox
{
    /** Greatest length of a response channel in bytes. */
    int MAX_CHANNEL_LENGTH = 255;

    /** The lowest rate of a backup, in bytes per second. */
    long MIN_BACKUP_RATE = 1 << 16;

    /** Called when a client connects. It supports the schema {@code version}, and must not be sent newer messages. */
    void onConnect(
        long connectionId, int repliesStreamId, int commandsStreamId, String responseChannel, int version);

    void onDisconnect(long connectionId);

    void onKeepAlive(long connectionId, long sessionId, long ackedThrough, AckMode ackMode);

    void onOpenSession(long connectionId, long nonce);

    /**
     * Receives one well-formed command, or several that are atomic. The request is valid only during the call. Returns
     * false, with no effect, if there is no capacity now. The same frame must then be passed again, before any later
     * frame of the same link.
     */
    boolean onAppend(long connectionId, AppendRequest request);

    /**
     * Precedes the {@code count} commands of a request that has an {@link AppendRequest#oldestRequestId}.
     *
     * @return whether to pass them to {@link #onAppend}. If not, they are dropped.
     */
    boolean onAppendWide(long connectionId, long sessionId, long oldestRequestId, int count);

    void onOpenProducer(long connectionId, long nonce, ProducerClaim claim);

    void onCloseSession(long connectionId, long sessionId);

    void onSubscribe(long connectionId, long subscriptionId, long fromSequence);

    void onSubscribeFiltered(long connectionId, long subscriptionId, long fromSequence, SubjectFilter filter);

    void onUnsubscribe(long connectionId, long subscriptionId);

    /** Only named logs use credit-based flow control. */
    void onCredit(long connectionId, long subscriptionId, long byteLimit);

    void onAskStatus(long connectionId, long nonce);

    void onTakeSnapshot(long connectionId, long nonce);

    void onActivateVersions(long connectionId, long nonce);

    void onSkip(long connectionId, long nonce, SkipRequest request);

    void onAskBackup(long connectionId, BackupKind kind, long backupId, long leastSlot, long bytesPerSecond);

    void onSavePosition(long connectionId, long nonce, String name, long nextSequence, NameReader reader);

    void onSaveStart(long connectionId, long nonce, String name, long sequence, long timeNs);

    void onAskStart(long connectionId, long nonce, long timeNs, String name);

    void onAssignSubscription(long connectionId, long nonce, String name, String owner);

    void onAskAnswers(long connectionId, long sessionId, long requestId);

    void onAskMachine(
        long connectionId, long nonce, long leastSequence, DirectBuffer query, int offset, int length);

    void onAskPosition(long connectionId, long nonce, String after);

    void onChangeMember(long connectionId, long nonce, MemberOrder order);
}
