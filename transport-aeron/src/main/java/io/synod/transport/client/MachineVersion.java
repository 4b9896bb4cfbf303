// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

/**
 * The versions of one state machine on one member; see {@code io.synod.Versioned}.
 *
 * @param log         the name of a named log; empty for the log whose status was requested.
 * @param machine     the name within a {@code StateMachines}; empty for a log's only or main state machine.
 * @param supported   the newest version that the member's code supports.
 * @param active      the active version, as far as the member has applied the log.
 * @param schemaHash  differs between members whose code has different definitions of the supported version.
 * @param isAutomatic whether the member has the option {@code machineVersions=automatic}.
 * @param detailHash  like {@code schemaHash}, with the details that only release 1.0.0 and later compare; otherwise 0.
 * @param stored      the oldest version of a service that the member's snapshots may need; 0 for another state machine,
 *                    and before release 1.0.0.
 */
public record MachineVersion(
    String log, String machine, int supported, int active, long schemaHash, boolean isAutomatic, long detailHash,
    int stored)
{
    /** Creates what a member reports before release 1.0.0. */
    public MachineVersion(
        final String log, final String machine, final int supported, final int active, final long schemaHash,
        final boolean isAutomatic)
    {
        this(log, machine, supported, active, schemaHash, isAutomatic, 0, 0);
    }

    /** Returns whether the member's code has a version that is not active yet. */
    public boolean isPending()
    {
        return supported > active;
    }
}
