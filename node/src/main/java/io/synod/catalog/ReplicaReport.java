// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import io.synod.LogSurvivors;

/**
 * A node's response to an inquiry about its replica.
 *
 * @param membership the membership that the replica knows; {@link LogMembership#NONE} if it has not started.
 * @param heard   the replicas that it hears, itself included; empty unless it runs.
 * @param problem why it has stopped or cannot be read; otherwise empty.
 */
record ReplicaReport(
    int node, LogSurvivors.State state, LogMembership membership, long heard, Salvage.Contents contents, String problem)
{
    LogSurvivors.Replica replica()
    {
        return new LogSurvivors.Replica(node, state, contents.lastSequence(), contents.certainSequence(), problem);
    }
}
