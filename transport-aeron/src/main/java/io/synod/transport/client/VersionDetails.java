// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/**
 * What members report about a {@link MachineVersion} since release 1.0.0.
 *
 * @param hash   of the full schema, whereas {@link MachineVersion#schemaHash} covers only what release 0.3.0 knows.
 * @param stored the oldest version of a service that the member's snapshots may need; 0 for another state machine.
 */
@Internal
public record VersionDetails(long hash, int stored)
{
    public static final VersionDetails NONE = new VersionDetails(0, 0);
}
