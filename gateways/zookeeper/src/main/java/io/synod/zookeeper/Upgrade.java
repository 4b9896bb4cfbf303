// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import io.synod.tree.TreeRequest;

/** The state of a rolling upgrade from release 0.0.3, whose members apply some newer commands differently. */
enum Upgrade
{
    /** Some member has not been heard from since startup. */
    UNKNOWN,

    /** At least one member runs 0.0.3, and its gateway may have to resume any session. */
    IN_PROGRESS,

    /** All members run a later release. */
    COMPLETE;

    static Upgrade of(final int clusterVersion)
    {
        return clusterVersion == 0 ? UNKNOWN :
            clusterVersion < TreeRequest.CURRENT_CLUSTER_VERSION ? IN_PROGRESS : COMPLETE;
    }
}
