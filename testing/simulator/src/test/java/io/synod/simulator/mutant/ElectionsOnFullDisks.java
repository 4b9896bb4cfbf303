// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.run.SimRun;

/**
 * Runs the seeds of {@link FullDisks} with so many campaigns that promises fill the room that is reserved for them. The
 * records of a few undecided slots can then fill a whole disk. No truncation frees those, so an operator adds space.
 */
public final class ElectionsOnFullDisks
{
    private static final int CAMPAIGNS = 200;

    private ElectionsOnFullDisks()
    {
    }

    /** Runs a seed. */
    public static SimReport run(final long seed)
    {
        final SimOptions full = FullDisks.options(seed);
        final SimOptions options =
            new SimOptions(seed, full.membership(), full.timing(), full.limits(), full.safetyNs(), full.loss(),
                full.copies(), full.backPressure(), full.delayNs(), full.heavyTail(), full.diskNs(), full.clients(),
                full.crashes(), full.linkChanges(), full.otherFaults(), CAMPAIGNS, full.maxClockRate(),
                full.crashInside(), full.disks(), full.hasTimeServer());
        return SimRun.run(options, number -> true, null,
            cluster -> cluster.events.after(options.safetyNs(), () -> enlargeDisks(cluster)));
    }

    /** Once the faults have ended, the operator enlarges the full disks that truncation cannot free. */
    private static void enlargeDisks(final SimCluster cluster)
    {
        cluster.members.stream().filter(SimMember::isAlive)
            .forEach(member -> member.disk.enlargeIfAllIsNeeded(member.replica().decidedThrough()));
        cluster.events.after(cluster.options.timing().leaderTimeoutNs(), () -> enlargeDisks(cluster));
    }
}
