// SPDX-License-Identifier: Apache-2.0
package io.synod;

import org.agrona.DirectBuffer;

/**
 * Appends commands to the log with the lowest latency, in a dedicated session. Even after failures, each command is in
 * the log at most once, and commands appear in the order in which they were offered. The appender finds the leader,
 * follows leader changes, and resends unacknowledged commands. If its session expires, it learns which commands were
 * stored, and continues with the others in a new session.
 * <p>
 * An appender is not thread-safe: use it from one thread at a time. For the lowest latency, call {@link #poll} often.
 * The client's I/O thread keeps its session open and sends its commands even while it is not polled, and the next poll
 * reports their outcomes. An appender ignores interrupts, and leaves the thread's interrupt status set.
 */
public interface Appender extends AutoCloseable
{
    /** No member is reachable yet, or there is no leader. Poll and try again. */
    long NOT_CONNECTED = -1;

    /** Too many commands or bytes are unacknowledged. Poll and try again. */
    long BACK_PRESSURED = -2;

    /** The command is longer than {@link #maxCommandLength}. */
    long TOO_LONG = -3;

    /** The appender was closed. */
    long CLOSED = -4;

    /** The leader's disk is full. Pending commands are appended as soon as there is free space. */
    long JOURNAL_FULL = -5;

    /** The cluster already has {@code limits.maxSessions} open sessions. */
    long SESSION_LIMIT = -8;

    /** The members already have {@code maxConnections} connected clients. */
    long CONNECTION_LIMIT = -9;

    /** A query reached a member that runs no state machine. */
    long NO_STATE_MACHINE = -10;

    /** The state machine threw an exception while running a query. */
    long QUERY_FAILED = -11;

    /** The sequence of a query or a condition may be of a cluster that was replaced, for example by a restore. */
    long REPLACED = -12;
    /** Another command has violated the request's condition. */
    long CONFLICT = -13;
    /** The leader no longer remembers the subjects as far back as the condition's sequence. */
    long CONDITION_TOO_OLD = -14;
    /** The condition's sequence is beyond the end of the log, or a restore has lost the command of its position. */
    long CONDITION_BEYOND_END = -15;
    /** The members run a release that is too old for this client, or for the request's condition. */
    long UNSUPPORTED = -16;
    /** The command was not sent, because the outcome of an earlier one is unknown. */
    long AFTER_GAP = -17;
    /** The client's credentials do not allow the command. */
    long NOT_PERMITTED = -18;
    /** The command would make the state machine's state too large. */
    long LIMIT_REACHED = -19;

    /** The request has not been acknowledged yet. */
    long PENDING = 0;

    /** The request's session closed before it was acknowledged, so its outcome is unknown. */
    long UNKNOWN = -6;

    /**
     * Offers a command. It is sent soon, batched with other pending commands. A {@link #poll} ends the batch.
     *
     * @param buffer contains the command, which is copied before the call returns.
     * @param offset where the command starts in the buffer.
     * @param length from 0 to {@link #maxCommandLength}.
     * @return the request id, counting from 1; or a negative code if the command was not accepted.
     */
    long offer(DirectBuffer buffer, int offset, int length);

    /**
     * Like {@link #offer(DirectBuffer, int, int)}, for a command with a {@linkplain Append subject}. The subject and
     * ten more bytes count toward the command's length.
     *
     * @param subject is copied before the call returns.
     * @throws IllegalArgumentException if the subject is invalid.
     */
    long offer(CharSequence subject, DirectBuffer buffer, int offset, int length);

    /**
     * Offers a command with a subject and the condition of {@link Append#unlessSubjectAfter(long)}. If it loses, the
     * handler gets {@link AckHandler#onConflict}, and later requests are not affected.
     *
     * @throws IllegalArgumentException if the subject is invalid, or the sequence is negative.
     */
    long offerUnlessSubjectAfter(long sequence, CharSequence subject, DirectBuffer buffer, int offset, int length);

    /**
     * Like {@link #offerUnlessSubjectAfter}, with the condition of {@link Append#unlessAnyAfter(long)}.
     *
     * @param subject null for a command without a subject.
     */
    long offerUnlessAnyAfter(long sequence, CharSequence subject, DirectBuffer buffer, int offset, int length);

    /**
     * Reports the outcomes that have arrived, and has the offered commands sent at once.
     *
     * @param handler receives the outcomes of requests.
     * @return 0 if there was no work, in which case the caller may idle.
     */
    int poll(AckHandler handler);

    /**
     * Returns whether commands can be offered now.
     *
     * @return true if a session is open and the leader is known.
     */
    boolean isConnected();

    /**
     * Returns the reason why commands cannot be appended now. {@link #describe} explains the code.
     *
     * @return {@link #NOT_CONNECTED}, {@link #SESSION_LIMIT}, {@link #CONNECTION_LIMIT}, {@link #JOURNAL_FULL} or
     *         {@link #CLOSED}; 0 if commands can be appended.
     */
    long obstacle();

    /**
     * Explains a code and what to do about it.
     *
     * @param code a negative value from {@link #offer}, {@link #obstacle} or an {@link AckHandler}.
     * @return a sentence without a final period.
     */
    static String describe(final long code)
    {
        if (code >= PENDING)
        {
            return code == PENDING ? "the request is not acknowledged yet" :
                "the command is in the log, with sequence " + code;
        }
        return switch ((int)code)
        {
            case (int)NOT_CONNECTED -> "there is no leader, or no member is reachable, or the members cannot reach " +
                "this client (responseHost) or reject it (clusterName, member ids, version, or missing, revoked or " +
                "outdated credentials): run 'synod doctor' to find the cause";
            case (int)BACK_PRESSURED -> "too many commands are unacknowledged: poll, then try again";
            case (int)TOO_LONG -> "the limit is the members' limits.maxCommandLength, or an eighth of the client's " +
                "transport.requestTermLength if that is less: shorten the command, or raise these options";
            case (int)CLOSED -> "the appender was closed: open a new one";
            case (int)JOURNAL_FULL -> "the leader's disk is full, or its process is out of file descriptors ('synod " +
                "doctor' shows which): free some, and pending commands are then appended";
            case (int)UNKNOWN ->
                "the session closed before the command was acknowledged: it is in the log once, or not at all";
            case (int)SESSION_LIMIT -> "the cluster already has limits.maxSessions open sessions: close some " +
                "clients, wait for the sessions of dead clients to expire (sessionTimeout), or raise the limit";
            case (int)CONNECTION_LIMIT -> "the members have reached maxConnections or their limit of open files: " +
                "close some clients, wait for dead ones to be dropped (sessionTimeout), or raise the limit";
            case (int)NO_STATE_MACHINE ->
                "the queried member hosts no state machine: pass one to NodeBuilder.stateMachine on every member";
            case (int)QUERY_FAILED ->
                "the state machine threw an exception in onQuery, or blocked there: see the log of the queried member";
            case (int)REPLACED -> "the request was not executed, because the cluster has been replaced, perhaps by " +
                "a restore from a backup, and sequences now belong to other commands. Repeat a query with " +
                "Consistency.LINEARIZABLE. For a condition, read the log again, and pass a LogPosition or use a new " +
                "client";
            case (int)CONFLICT -> "nothing was appended, because a later command violates the condition: read it, " +
                "and decide again";
            case (int)CONDITION_TOO_OLD -> "nothing was appended, because the condition's sequence is older than the " +
                "subjects that the leader remembers, which are those of the last 64 MiB of the log by default. A " +
                "retry fails too. Read the subject up to the end of the log, with a listener or 'synod tail " +
                "--subject', and use the log's last sequence, also for a subject that has no command yet";
            case (int)CONDITION_BEYOND_END -> "nothing was appended, because the log does not have the command that " +
                "the condition names. Pass a LogPosition, or the last sequence that you have read. If you did, it is " +
                "from another log, or a restore has lost commands: read the log again";
            case (int)UNSUPPORTED -> "nothing was appended, because this client needs release 1.1.0 on all members, " +
                "and a condition with a LogPosition needs 2.0.0: upgrade or remove each member that is older, or " +
                "whose release is not known yet";
            case (int)AFTER_GAP -> "the command was not sent, because an earlier one may be missing from the log: " +
                "check that one, and send the commands again in their order";
            case (int)NOT_PERMITTED -> "the log's state machine does not allow this command with the client's " +
                "credentials: the leader's log names the reason, and 'synod keys client' issues other credentials";
            case (int)LIMIT_REACHED -> "the command was refused, because the log's state machine has reached its " +
                "limit ('synod doctor' shows which): delete data, or give the members more heap";
            default -> "unknown code " + code;
        };
    }

    /** Returns the number of unacknowledged requests. */
    int inFlight();

    /**
     * Returns the maximum length in bytes of a command that can be offered now.
     *
     * @return the leader's limit, or the client's configured limit until a leader is known. It is further limited by
     *         the frame size, which is an eighth of the client's {@code transport.requestTermLength}.
     */
    int maxCommandLength();

    /**
     * Returns the id of the leader, as far as this client knows.
     *
     * @return -1 if no leader is known.
     */
    int leaderMemberId();

    /**
     * Waits for the unacknowledged commands, within the limits of {@link OrderedLog#close}. Then closes the session and
     * releases all resources.
     * <p>
     * Any thread may call this method; it waits for a running {@link #poll} to return. If a handler calls it, the
     * appender closes at the end of that poll.
     *
     * @throws SynodException with their number, if commands are still unacknowledged or have failed since the last
     *     poll. The appender is closed nevertheless.
     */
    @Override
    void close();

    /** Closes the appender without waiting for unacknowledged commands, whose outcome remains unknown. */
    default void abort()
    {
        close();
    }
}
