// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.util.Objects;

/**
 * One replica of a named log. The size and both sequences are -1 unless it {@linkplain #hasResponded responded}.
 *
 * @param member the id of the member that has it.
 * @param zone          the member's zone; empty if it has none.
 * @param role          what the replica does in its log.
 * @param bytes         the size of its journal and snapshots, which is measured every five seconds.
 * @param firstSequence the first command that it retains; {@code lastSequence + 1} if it retains none.
 * @param lastSequence  the last command that it knows to be decided; 0 if there is none.
 */
public record ReplicaInfo(int member, String zone, Role role, long bytes, long firstSequence, long lastSequence)
{
    /** What a replica does in its log. Later releases may add constants. */
    public enum Role
    {
        /** The replica leads the log. */
        LEADER,
        /** The replica votes, and does not lead. */
        FOLLOWER,
        /** The replica copies the log, and does not vote yet. */
        LEARNER,
        /** The member should have a replica, but has lost it or has not joined the log yet. */
        MISSING,
        /** The member is down or unreachable, or its replica has stopped or is still opening. */
        NOT_RESPONDING
    }

    /** Checks that nothing is null. */
    public ReplicaInfo
    {
        Objects.requireNonNull(zone, "zone must not be null");
        Objects.requireNonNull(role, "role must not be null");
    }

    /** Returns whether the replica has reported its size and sequences. */
    public boolean hasResponded()
    {
        return role != Role.MISSING && role != Role.NOT_RESPONDING;
    }
}
