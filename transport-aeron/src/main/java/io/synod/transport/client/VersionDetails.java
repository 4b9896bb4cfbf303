// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * What members report about a {@link MachineVersion}, besides its public fields.
 *
 * @param hash        also covers the initial values and the migration, which {@link MachineVersion#schemaHash} omits.
 * @param serviceHash what members compare before they activate a version of a service. It is 0 for another state
 *                    machine, and for a member of 1.1.0.
 * @param stored      the oldest version of a service that the member's snapshots may need; 0 for another state machine.
 */
@Internal
public record VersionDetails(long hash, long serviceHash, int stored)
{
    public static final VersionDetails NONE = new VersionDetails(0, 0, 0);
}
