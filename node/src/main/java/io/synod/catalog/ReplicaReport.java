// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import io.synod.LogSurvivors;

/**
 * A node's description of its replica, in response to the inquiry that begins a {@link Recovery}.
 *
 * @param membership the membership that the replica knows; {@link LogMembership#NONE} if it has not started.
 * @param heard the nodes that the replica hears from, including its own; empty unless it is running.
 * @param problem why it has stopped or cannot be read; empty if there is no problem.
 */
record ReplicaReport(
    int node, LogSurvivors.State state, LogMembership membership, long heard, Salvage.Contents contents, String problem)
{
    LogSurvivors.Replica replica()
    {
        return new LogSurvivors.Replica(node, state, contents.lastSequence(), contents.certainSequence(), problem);
    }
}
