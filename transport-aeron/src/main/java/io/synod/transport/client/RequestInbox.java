// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.session.ProducerClaim;

/**
 * Takes the requests of clients: {@code onConnect} gets what {@link RequestOutbox#sendConnect} sent, and so on for each
 * message, with the same arguments and the id of the connection.
 */
@Internal
public interface RequestInbox
{
    /** Greatest length of a response channel in bytes. */
    int MAX_CHANNEL_LENGTH = 255;

    /** The lowest rate of a backup, in bytes per second. */
    long MIN_BACKUP_RATE = 1 << 16;

    /** A copy with a higher id is not recorded as the member's last backup, because it may be part of a larger one. */
    long PROVISIONAL_BACKUPS = 1L << 48;

    /** The id that asks for no copy, but records that a whole backup was written. An empty part acknowledges it. */
    long BACKUP_CONFIRMATION = 1L << 49;

    /** A client asks to be answered. It speaks this version of the schema, and must not be sent what is newer. */
    void onConnect(
        long connectionId, int repliesStreamId, int commandsStreamId, String responseChannel, int version);

    void onDisconnect(long connectionId);

    void onKeepAlive(long connectionId, long sessionId, long ackedThrough);

    void onOpenSession(long connectionId, long nonce);

    /**
     * Takes a command to append. It may be empty, and is valid only during the call; the request id is at least 1.
     * Returns false if there is no room now: nothing was done, and the same frame must be passed again later, before
     * any later one of the same link.
     */
    boolean onAppend(
        long connectionId, long sessionId, long requestId, DirectBuffer buffer, int offset, int length);

    /** As {@link #onAppend}, for a valid {@link io.synod.protocol.CommandList} of at least two commands. */
    boolean onAppendAtomic(
        long connectionId, long sessionId, long requestId, DirectBuffer list, int offset, int length);

    void onOpenProducer(long connectionId, long nonce, ProducerClaim claim);

    void onCloseSession(long connectionId, long sessionId);

    void onSubscribe(long connectionId, long subscriptionId, long fromSequence);

    void onUnsubscribe(long connectionId, long subscriptionId);

    default void onCredit(final long connectionId, final long subscriptionId, final long byteLimit)
    {
        // Only named logs count credit.
    }

    void onAskStatus(long connectionId, long nonce);

    void onTakeSnapshot(long connectionId, long nonce);

    void onAskBackup(long connectionId, long backupId, long leastSlot, long bytesPerSecond);

    void onSavePosition(long connectionId, long nonce, String name, long nextSequence);

    void onAskStart(long connectionId, long nonce, long timeNs, String name);

    void onAssignSubscription(long connectionId, long nonce, String name, String owner);

    void onAskAnswers(long connectionId, long sessionId, long requestId);

    void onAskMachine(
        long connectionId, long nonce, long leastSequence, DirectBuffer query, int offset, int length);

    void onAskPosition(long connectionId, long nonce, String after);

    void onChangeMember(long connectionId, long nonce, MemberOrder order);
}
