// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.procedures;

import io.synod.soak.rig.Rig;
import io.synod.soak.workloads.Bank;

/** Splits a partition of the {@link Bank}'s store while transfers run. */
final class Split implements Procedure
{
    @Override
    public boolean isFault()
    {
        return false;
    }

    @Override
    public void apply(final Rig rig) throws Exception
    {
        rig.synod("partition split " + Bank.STORE + " " + Bank.anyAccount(rig.random()));
    }
}
