// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import io.synod.simulator.cluster.SimReport;

/** A {@link ManyLogsRun} in which commands expire, logs have size caps, and an operator alters both limits. */
public final class RetentionRun
{
    private RetentionRun()
    {
    }

    public static SimReport run(final long seed)
    {
        return ManyLogsRun.run(seed, true, null);
    }
}
