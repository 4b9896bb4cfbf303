// SPDX-License-Identifier: Apache-2.0
package io.synod.oldformats;

/** The parts that snapshots of releases up to 1.1.0 may lack. Those releases wrote the lowest format that sufficed. */
public final class OldSnapshots
{
    private OldSnapshots()
    {
    }

    /** Whether a snapshot of the catalog ends before the zones, alterations and recoveries. */
    public static boolean isCatalogWithoutZones(final int format)
    {
        return format == 1;
    }

    /** Whether the applier's state ends before the cached answers. */
    public static boolean lacksAnswers(final int applierVersion)
    {
        return applierVersion == 1;
    }

    /** Whether the applier's state ends before the active versions. Its versions 2 and 3 have the same layout. */
    public static boolean lacksActiveVersions(final int applierVersion)
    {
        return applierVersion <= 3;
    }
}
