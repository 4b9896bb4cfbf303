// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.Fault;
import io.synod.simulator.plan.FaultPlan;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.run.SimRun;

/** Runs seeds in which a membership of some size changes often and links fail often: others are passed over. */
public final class ChangingMembers
{
    private static final long SEEDS_TO_LOOK_AT = 1000;
    /** With fewer all quorums meet. */
    private static final int MIN_MEMBERS = 4;
    private static final int MIN_CHANGES = 10;
    private static final int MIN_LINK_CHANGES = 25;

    private ChangingMembers()
    {
    }

    /** Runs a seed. */
    public static SimReport run(final long seed)
    {
        long next = seed * SEEDS_TO_LOOK_AT;
        while (!hasChanges(next))
        {
            next++;
        }
        return SimRun.run(next);
    }

    private static boolean hasChanges(final long seed)
    {
        final SimOptions options = SimOptions.draw(seed);
        return options.memberCount() >= MIN_MEMBERS && options.linkChanges() >= MIN_LINK_CHANGES &&
            FaultPlan.draw(options, number -> true).stream()
                .filter(fault -> fault.kind() == Fault.Kind.CHANGE_MEMBERS).count() >= MIN_CHANGES;
    }
}
