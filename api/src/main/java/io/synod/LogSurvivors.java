// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The surviving replicas of a named log, as reported by {@link NamedLogs#findSurvivors}. Use it to choose the replica
 * from which to recover a log that has lost its majority.
 *
 * @param log         the log.
 * @param hasMajority whether a majority of its voters is running or can be restarted. The log then needs no recovery,
 *                    and {@code replicas} may be incomplete.
 * @param replicas    its replicas, starting with the one that a recovery would continue from.
 */
public record LogSurvivors(LogInfo log, boolean hasMajority, List<Replica> replicas)
{
    /** Used in place of a sequence if a replica's files were not read. */
    public static final long UNKNOWN = -1;

    /** The condition of a replica. Later releases may add constants. */
    public enum State
    {
        /** The replica is running. */
        RUNNING,
        /** The replica has stopped, but its files are not damaged. */
        STOPPED,
        /** The replica cannot start, because its files are damaged. Some of its commands may be readable. */
        DAMAGED,
        /** The member is running, but has lost the replica's directory. */
        EMPTY,
        /** The member is not running, or cannot be reached. */
        UNREACHABLE
    }

    /**
     * One replica of the log.
     *
     * @param member the id of the member that has it.
     * @param state           its condition.
     * @param lastSequence    the last command that it has; 0 if it has none, or {@link #UNKNOWN}.
     * @param certainSequence the last command that it knows to be decided; 0 if there is none, or {@link #UNKNOWN}.
     *                        Later commands may or may not have been acknowledged.
     * @param problem         why it has stopped or cannot be read; otherwise empty.
     */
    public record Replica(int member, State state, long lastSequence, long certainSequence, String problem)
    {
        /** Checks that nothing is null. */
        public Replica
        {
            Objects.requireNonNull(state, "state must not be null");
            Objects.requireNonNull(problem, "problem must not be null");
        }

        /** Returns whether the log can be continued from this replica. */
        public boolean isUsable()
        {
            return lastSequence != UNKNOWN;
        }
    }

    /** Checks that nothing is null, and copies the list. */
    public LogSurvivors
    {
        Objects.requireNonNull(log, "log must not be null");
        replicas = List.copyOf(replicas);
    }

    /** Returns the most recent usable replica; empty if there is none, or if the log has a majority. */
    public Optional<Replica> best()
    {
        return replicas.stream().filter(replica -> !hasMajority && replica.isUsable()).findFirst();
    }
}
