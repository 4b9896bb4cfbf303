// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

/** As {@link MachineSeeds}, but only seeds in which leaders answer by a lease. */
public final class MachineLeaseSeeds
{
    private MachineLeaseSeeds()
    {
    }

    public static MachineSeeds.Result run(final long seed)
    {
        return MachineSeeds.run(8 * seed + 1);
    }
}
