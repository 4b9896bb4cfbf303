// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import io.synod.bench.load.Load;
import io.synod.bench.system.ClusterSetup.FailOver;

/**
 * One row of a comparison, the same for each contender. The fields are as in
 * {@link io.synod.bench.system.ClusterSetup}.
 */
record Case(Load load, boolean isForced, int mtuLength, FailOver failOver)
{
    String describe()
    {
        return load.describe() + (isForced ? ", fsync" : "") + (failOver == FailOver.FAST ? ", fast" : "");
    }
}
