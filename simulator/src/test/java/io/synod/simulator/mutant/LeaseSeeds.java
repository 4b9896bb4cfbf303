// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import io.synod.simulator.SimOptions;
import io.synod.simulator.SimReport;
import io.synod.simulator.SimRun;

/** Runs seeds in which leaders read without asking, and in which messages are late at times: others are passed over. */
public final class LeaseSeeds
{
    private static final int SEEDS_TO_LOOK_AT = 1000;
    private static final double MIN_TAIL = 0.02;

    private LeaseSeeds()
    {
    }

    /** Runs a seed. */
    public static SimReport run(final long seed)
    {
        long next = seed * SEEDS_TO_LOOK_AT;
        while (!isFit(SimOptions.draw(next)))
        {
            next++;
        }
        return SimRun.run(next);
    }

    private static boolean isFit(final SimOptions options)
    {
        return options.leaseNs() > 0 && options.leaseNs() < options.timing().leaderTimeoutNs() &&
            options.heavyTail() >= MIN_TAIL && options.linkChanges() > 0 && options.campaigns() > 0 &&
            options.memberCount() > 2;
    }
}
