// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

/** The faults of a {@link LogsSimulation}. Each affects a log, unless its name starts with {@code PROGRAM}. */
enum LogsFault
{
    REPLICA_CRASH, REPLICA_PAUSE, SNAPSHOT_INSTALL, LEADER_CHANGE, QUORUM_LOSS, CLOCK_JUMP, REPLICA_CUT,
    NETWORK_PARTITION, SESSION_EXPIRY, MEMBERSHIP_CHANGE, POWER_FAILURE, CATALOG_STALL,
    PROGRAM_CRASH, PROGRAM_PAUSE, PROGRAM_CUT;

    boolean strikesProgram()
    {
        return compareTo(PROGRAM_CRASH) >= 0;
    }

    /**
     * Whether a run can have this fault. With consensus, replicas install snapshots as needed, so {@link
     * #SNAPSHOT_INSTALL} is not injected. Runs without consensus have no network, sessions or membership changes.
     */
    boolean isPossible(final boolean hasConsensus)
    {
        return hasConsensus ? this != SNAPSHOT_INSTALL : compareTo(NETWORK_PARTITION) < 0 || strikesProgram();
    }
}
