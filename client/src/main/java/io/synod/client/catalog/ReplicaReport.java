// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import io.synod.LogSurvivors;

/**
 * A node's description of its replica, in response to the inquiry that begins a {@link Recovery}.
 *
 * @param membership the membership that the replica knows; {@link LogMembership#NONE} if it has not started.
 * @param heard the nodes that the replica hears from, including its own; empty unless it is running.
 * @param problem why it has stopped or cannot be read; empty if there is no problem.
 */
public record ReplicaReport(
    int node, LogSurvivors.State state, LogMembership membership, long heard, Contents contents, String problem)
{
    /** What a replica's files contain. {@code chainBallot} is the ballot of the last leader that it followed. */
    public record Contents(long chainBallot, long lastSequence, long certainSequence)
    {
        /** For files that were not read. */
        public static final Contents UNKNOWN = new Contents(0, LogSurvivors.UNKNOWN, LogSurvivors.UNKNOWN);
    }

    public LogSurvivors.Replica replica()
    {
        return new LogSurvivors.Replica(node, state, contents.lastSequence(), contents.certainSequence(), problem);
    }
}
