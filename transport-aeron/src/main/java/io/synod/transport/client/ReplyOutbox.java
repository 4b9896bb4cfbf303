// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import org.agrona.DirectBuffer;

import io.synod.annotation.Internal;
import io.synod.session.ProducerState;

/**
 * Sends a member's responses to one client, where {@link ReplyInbox} receives them. Under back pressure, a method sends
 * nothing and returns false. Arguments are copied before the call returns. The messages that add details to a status
 * are sent before {@link #sendStatus}, with the same nonce.
 */
@Internal
public interface ReplyOutbox
{
    /** Sends the current leader and the cluster's limits. */
    boolean sendMemberState(MemberState state);

    /** Answers a request to open a session. {@code result} is the session id, or a negative {@code Proposal} code. */
    boolean sendSessionOpened(long nonce, long result);

    /**
     * Responds to a request to open a producer (a named writer that outlives its sessions). On success, {@code result}
     * is the session id and {@code state} is the state in which the session starts. Otherwise {@code result} is a
     * {@code Proposal} code and {@code state} is null. {@code epoch} is the producer's current epoch if the request was
     * granted or refused as stale, and otherwise 0.
     */
    boolean sendProducerOpened(long nonce, long result, long epoch, ProducerState state);

    /** Acknowledges one or more decided requests. A run of rejected requests must be the only run. */
    boolean sendAcks(AckRuns runs);

    /** Refuses a request that is out of order, and reports the next request id that would be accepted. */
    boolean sendExpected(long sessionId, long requestId);

    /** Reports that a session is not open. The reason is one of {@link SessionEnd}. */
    boolean sendSessionClosed(long sessionId, int reason);

    /** Reports that a session has expired, and its last request in the log, which is 0 if it has none. */
    boolean sendSessionExpired(long sessionId, long lastRequestId);

    /** Sends the state machine's result for a command. The result may be empty. */
    boolean sendResult(
        long sessionId, long requestId, long sequence, DirectBuffer buffer, int offset, int length);

    /**
     * Sends the value of this member's {@code members} option, in at most {@link MemberStatus#MAX_LIST_LENGTH} ASCII
     * characters. Precedes {@link #sendStatus}.
     */
    boolean sendMemberList(long nonce, String members);

    /** Sends an alarm of this member, with a cause made by {@link Alarm#causeOf}. Precedes {@link #sendStatus}. */
    boolean sendAlarm(long nonce, Alarm alarm);

    /** Sends the state of this member's key file. Precedes {@link #sendStatus}. */
    boolean sendKeyStatus(long nonce, KeyStatus status);

    /** Sends this member's summary of the named logs. Precedes {@link #sendStatus}. */
    boolean sendNamedLogsStatus(long nonce, NamedLogsStatus status);

    /** Sends the zones, and the largest named logs of this member. Precedes {@link #sendStatus}. */
    boolean sendPlacementStatus(long nonce, PlacementStatus status);

    /** Sends the versions of one state machine, before the status with the same nonce. */
    boolean sendVersionStatus(long nonce, MachineVersion version, VersionDetails details);

    /** Sends the measurements of one link of this member. Precedes {@link #sendStatus}. */
    boolean sendLinkStatus(long nonce, LinkStatus status);

    /** Sends the state of this member's journal and snapshots. Precedes {@link #sendStatus}. */
    boolean sendLogStatus(long nonce, LogStatus status);

    /**
     * Sends the state machine's answer to a query. {@code result} is the sequence of the last applied command, or a
     * code of {@link AnswerLimits}.
     */
    boolean sendMachineAnswer(long nonce, long result, DirectBuffer buffer, int offset, int length);

    /**
     * The longest result, in bytes, that is sent whole. A longer result is split into parts of at least this length,
     * except for the last part.
     */
    int maxWholeAnswer();

    /** Sends a part of a long result. */
    boolean sendAnswerPart(AnswerPart part);

    /**
     * Reports that the member has discarded the results up to a request. Any of these that the client has not yet
     * received are lost.
     */
    boolean sendAnswersLost(long sessionId, long throughRequest);

    /** Reports that a session's commands get no results, because the member has no state machine. */
    boolean sendNoMachine(long sessionId);

    /** Reports that the state machine is stuck. This holds for the next {@link #sendMemberState} only. */
    boolean sendMachineStuck(MachineMethod method);

    /** Takes the place of a result. */
    boolean sendCommandSkipped(long sessionId, long requestId);

    boolean sendSkipStatus(long nonce, SkipStatus status);

    /** Reports where a subscription starts, or that the member is still searching. */
    boolean sendStartFound(long nonce, StartFound found);

    /** Sends the progress of a snapshot that the client asked for. */
    boolean sendSnapshotTaken(long nonce, SnapshotAnswer answer);

    /** Sends a named subscription's position. {@code result} is 0, or a {@code Proposal} code if saving it failed. */
    boolean sendSavedPosition(long nonce, SavedPosition position, long result);

    boolean sendStatus(long nonce, MemberStatus status);

    /**
     * Responds to a request to change the members. {@code result} is the slot in which the change was decided, or a
     * {@code Proposal} code.
     */
    boolean sendMemberChanged(long nonce, long result);

    /**
     * Sends the membership as this member knows it, if it has changed since the cluster was created. The addresses have
     * at most {@link MemberStatus#MAX_LIST_LENGTH} characters.
     */
    boolean sendClusterMembers(ClusterMembers members);
}
