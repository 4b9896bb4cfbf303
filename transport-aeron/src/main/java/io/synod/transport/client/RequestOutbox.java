// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.protocol.AppendRequest;
import io.synod.session.NameReader;
import io.synod.session.ProducerClaim;
import io.synod.support.SubjectFilter;

/**
 * Sends a client's requests to one member, where {@link RequestInbox} receives them. Under back pressure, a method
 * sends nothing and returns false, and the caller retries later. Requests may be lost if the member fails, but none
 * arrives twice. The requests of a session arrive in order; other requests may overtake them (see {@link
 * RequestOrder}).
 */
@Internal
public interface RequestOutbox
{
    /**
     * Connects to the member. Passes the client's Aeron channel, in at most {@link RequestInbox#MAX_CHANNEL_LENGTH}
     * ASCII characters, and its stream ids for replies and commands. Idempotent: repeat it until a response arrives.
     */
    boolean sendConnect(int repliesStreamId, int commandsStreamId, String responseChannel);

    boolean sendDisconnect();

    /**
     * Keeps the connection alive, and also the session unless {@code sessionId} is 0. {@code ackedThrough} is the
     * request id up to which the client has received all answers. A member of 1.1.0 ignores {@code ackMode}.
     */
    boolean sendKeepAlive(long sessionId, long ackedThrough, AckMode ackMode);

    boolean sendOpenSession(long nonce);

    /**
     * Asks to append commands, which may be empty. The first request id is one above the session's previous one. Tagged
     * commands need a leader that {@linkplain MemberState#takesSubjects takes them}, and a request with an oldest id
     * needs a {@link MemberState#wideWindow}. The leader drops such a request if it could make the session table forget
     * the sequence of the oldest one.
     */
    boolean sendAppend(AppendRequest request);

    /** Asks for a new session under a producer's name. */
    boolean sendOpenProducer(long nonce, ProducerClaim claim);

    boolean sendCloseSession(long sessionId);

    /**
     * Subscribes to all commands from a sequence on. An existing subscription is moved to that sequence. The client
     * chooses the id. The id and the sequence are at least 1.
     */
    boolean sendSubscribe(long subscriptionId, long fromSequence);

    /** As {@link #sendSubscribe}, for the commands that pass a filter. */
    boolean sendSubscribeFiltered(long subscriptionId, long fromSequence, SubjectFilter filter);

    boolean sendUnsubscribe(long subscriptionId);

    /** Raises the flow-control limit, in bytes, of a subscription to a named log: see {@link SubscriptionCredit}. */
    boolean sendCredit(long subscriptionId, long byteLimit);

    boolean sendAskStatus(long nonce);

    /**
     * Asks the member to take a snapshot. The member answers immediately with its progress, so repeat the request with
     * the same nonce until the snapshot is written.
     */
    boolean sendTakeSnapshot(long nonce);

    /**
     * Lets the leader activate the versions that all members support, for the next second. The member responds with its
     * status, so repeat the request until that shows the versions as active.
     */
    boolean sendActivateVersions(long nonce);

    /** Asks about a failed command or timer, or orders it to be skipped. */
    boolean sendSkip(long nonce, SkipRequest request);

    /**
     * Asks for a backup of the member's log.
     *
     * @param backupId       chosen by the client: at least 1 for a copy, and otherwise 0. While a copy is being sent,
     *                       asking again has no effect.
     * @param leastSlot      the backup begins once the member knows this slot to be decided.
     * @param bytesPerSecond the greatest rate, at least {@link RequestInbox#MIN_BACKUP_RATE}.
     */
    boolean sendAskBackup(BackupKind kind, long backupId, long leastSlot, long bytesPerSecond);

    /**
     * Asks to save a named subscription's position, which is the next sequence that it needs. A sequence of 0 removes
     * the subscription. A name has 1 to 64 printable ASCII characters without blanks.
     */
    boolean sendSavePosition(long nonce, String name, long nextSequence, NameReader reader);

    /** Saves or removes a position for a caller that is not the name's reader. */
    default boolean sendSavePosition(final long nonce, final String name, final long nextSequence)
    {
        return sendSavePosition(nonce, name, nextSequence, NameReader.NONE);
    }

    /**
     * Asks to save the start of a new named subscription that the log has not reached yet: a sequence, or a time if the
     * sequence is 0. The response is that of {@code sendSavePosition}.
     */
    boolean sendSaveStart(long nonce, String name, long sequence, long timeNs);

    /**
     * Asks where a subscription starts.
     *
     * @param timeNs the time to find, or {@link StartFound#END_OF_LOG}.
     * @param name   the subscription whose saved position is also wanted; may be empty. Used only with {@link
     *               StartFound#END_OF_LOG}.
     */
    boolean sendAskStart(long nonce, long timeNs, String name);

    /** Asks to transfer the ownership of a named subscription to the client named {@code owner}. */
    boolean sendAssignSubscription(long nonce, String name, String owner);

    /**
     * Asks for the saved position of the first named subscription whose name sorts after {@code after}. Pass the empty
     * string to get the first subscription.
     */
    boolean sendAskPosition(long nonce, String after);

    /**
     * Asks the leader for this session's results, both past and future. A command for which the state machine gives no
     * result gets an empty one. {@code requestId} is the first request whose result is missing.
     */
    boolean sendAskAnswers(long sessionId, long requestId);

    /**
     * Queries a member's state machine, once it has applied the command {@code leastSequence}. Pass 0 to accept any
     * state, or {@link AnswerLimits#LATEST} for a linearizable read.
     */
    boolean sendAskMachine(long nonce, long leastSequence, DirectBuffer query, int offset, int length);

    /** Asks the leader for a change of the members. The response echoes the nonce. A retry must use the same nonce. */
    boolean sendChangeMember(long nonce, MemberOrder order);
}
