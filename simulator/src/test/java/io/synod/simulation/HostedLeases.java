// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

/** As {@link HostedSeeds}, but only seeds in which leaders answer by a lease. */
public final class HostedLeases
{
    private HostedLeases()
    {
    }

    public static HostedSeeds.Result run(final long seed)
    {
        return HostedSeeds.run(8 * seed + 1);
    }
}
