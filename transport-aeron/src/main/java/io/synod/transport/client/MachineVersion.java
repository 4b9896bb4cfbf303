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
 */
public record MachineVersion(
    String log, String machine, int supported, int active, long schemaHash, boolean isAutomatic)
{
    /** Returns whether the member's code has a version that is not active yet. */
    public boolean isPending()
    {
        return supported > active;
    }
}
