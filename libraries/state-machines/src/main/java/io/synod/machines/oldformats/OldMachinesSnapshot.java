// SPDX-License-Identifier: Apache-2.0
package io.synod.machines.oldformats;

/** The snapshot of a {@code StateMachines} that releases up to 1.1.0 wrote unless the cluster had been restored. */
public final class OldMachinesSnapshot
{
    /** "SYNODSM" and the version. The time of the restore does not follow. */
    public static final long FORMAT = 0x53594e4f44534d01L;

    private OldMachinesSnapshot()
    {
    }
}
