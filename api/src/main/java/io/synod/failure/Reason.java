// SPDX-License-Identifier: Apache-2.0
package io.synod.failure;

/** Why an operation failed. Later releases may add constants, so give a {@code switch} a default branch. */
public enum Reason
{
    /** No member responds. The members are down, their addresses are wrong, or a firewall drops the traffic. */
    UNREACHABLE,
    /** Members respond, but they have no leader. An election is in progress, or a majority is down. */
    NO_LEADER,
    /** The leader has no free disk space or file descriptors. */
    DISK_FULL,
    /** Too many requests are in flight. */
    BACK_PRESSURED,
    /** The cluster has {@code limits.maxSessions} open sessions. */
    SESSION_LIMIT,
    /** The members have {@code maxConnections} connected clients. */
    CONNECTION_LIMIT,
    /** The wait ended before the result arrived, and no more specific cause is known. */
    TIMED_OUT,

    /** It is not known whether the command was appended. It is in the log either once or not at all. */
    UNKNOWN_OUTCOME,
    /** The command was applied, but its result is not available. */
    RESULT_LOST,
    /** The command was not sent, because an earlier command has failed, and the caller had not seen that yet. */
    AFTER_GAP,

    /** An option, a JVM flag or the version of a library is invalid. */
    INVALID_CONFIG,
    /** The members have a different cluster name or different member ids than the client expects. */
    WRONG_CLUSTER,
    /** The client and the members do not have matching credentials. */
    WRONG_CREDENTIALS,
    /** The client's credentials lack a right, or the resource belongs to another client. */
    NOT_PERMITTED,
    /** A member runs a release that does not support the operation. */
    UNSUPPORTED,
    /** The members do not run the state machine that the request is for. */
    NO_STATE_MACHINE,

    /** The command or query exceeds the size limit. */
    TOO_LONG,
    /** A capacity is exhausted, such as the memory of the store or the number of named subscriptions. */
    LIMIT_REACHED,
    /** The state machine rejected the request in its current state. The exception has the details. */
    REJECTED,
    /** The state machine threw an exception while it ran a query. */
    QUERY_FAILED,
    /** A command or a result cannot be decoded. */
    UNDECODABLE,
    /** The requested commands or revisions have been deleted. */
    TRUNCATED,
    /** The cluster was replaced by a new one, as by a restore from a backup. */
    CLUSTER_REPLACED,
    /** The caller no longer holds its lock or its lease. */
    LOCK_LOST,

    /** The node, client, store or subscription was closed. */
    CLOSED,
    /** The node or client has stopped because of a fault. Close it and start a new one. */
    FAULTED,
    /** The calling thread was interrupted. */
    INTERRUPTED,
    /** The method must not be called at this time or from this thread. */
    MISUSE,

    /** There is no named log with this name. It was never created, or it has been dropped. */
    NO_SUCH_LOG,
    /** A named log with this name exists already. */
    LOG_EXISTS,
    /** The members were not started with {@code namedLogs=true}. */
    NAMED_LOGS_DISABLED,
    /** A stored position belongs to another log, or follows commands that the log has lost. */
    INVALID_POSITION,

    /** Another producer has opened the same name, or the name has a higher epoch. */
    PRODUCER_FENCED,

    /** The log does not know the producer's last command number, because its name has expired or was never used. */
    PRODUCER_EXPIRED,

    /** A producer has skipped a command number, or an atomic append mixes duplicates with new commands. */
    OUT_OF_ORDER,

    /** A command is damaged on disk, and no reachable member has an intact copy. */
    DAMAGED,
    /** The command made the state machine fail, and an operator has skipped it. It has not changed the state. */
    SKIPPED,
    /** A conditional append has lost to another command. Nothing was appended. */
    CONFLICT,
    /**
     * The leader no longer remembers the subjects as far back as a condition's sequence. Nothing was appended. Read the
     * subject up to the end of the log, and use that position.
     */
    CONDITION_TOO_OLD;

    /** Returns whether the condition can end without any change to the application or its configuration. */
    public boolean isTransient()
    {
        return switch (this)
        {
            case UNREACHABLE, NO_LEADER, DISK_FULL, BACK_PRESSURED, SESSION_LIMIT, CONNECTION_LIMIT, TIMED_OUT,
                UNKNOWN_OUTCOME, RESULT_LOST, AFTER_GAP -> true;
            default -> false;
        };
    }

    /** The default value of {@link SynodFailure#isRetrySafe} for this reason. */
    boolean isRetrySafe()
    {
        return this != UNKNOWN_OUTCOME && this != RESULT_LOST && this != TIMED_OUT;
    }
}
