// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.util.Locale;

/** The cases of the embedded bus. Those with the same durability share a cluster, and a full load comes first. */
enum BusCase
{
    WRITTEN, WRITTEN_ONE, FSYNC, FSYNC_ONE;

    boolean isForced()
    {
        return this == FSYNC || this == FSYNC_ONE;
    }

    boolean isFullLoad()
    {
        return this == WRITTEN || this == FSYNC;
    }

    String describe()
    {
        return (isForced() ? "with fsync" : "`durability=written`") +
            (isFullLoad() ? ", full load" : ", one in flight from each member");
    }

    @Override
    public String toString()
    {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
