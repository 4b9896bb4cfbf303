// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import java.util.function.Consumer;

import io.synod.protocol.MemberSet;
import io.synod.quorum.Quorum;
import io.synod.simulator.cluster.Decay;
import io.synod.simulator.cluster.SimReport;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.plan.SimRandom;

/** A {@link SimRun} in which records are damaged while their members run; see {@link Decay}. */
public final class DecayRun
{
    private DecayRun()
    {
    }

    public static SimReport run(final long seed)
    {
        return run(seed, null, found -> {});
    }

    /** {@code lines} receives the trace, and may be null. {@code onEnd} receives the faults of a run that passes. */
    static SimReport run(final long seed, final Consumer<String> lines, final Consumer<Decay> onEnd)
    {
        final Decay[] decay = new Decay[1];
        final SimReport report =
            SimRun.run(options(seed), number -> true, lines, cluster -> decay[0] = new Decay(cluster));
        if (report.failure() != null)
        {
            return report;
        }
        final String failure = SimRun.failureOf(decay[0]::checkRepaired);
        onEnd.accept(decay[0]);
        return decay[0].cluster.report(failure);
    }

    /** The seed's options, with a bad disk for one member if it has none and the others still form a quorum. */
    private static SimOptions options(final long seed)
    {
        final SimOptions drawn = SimOptions.draw(seed);
        final DiskOptions disks = drawn.disks();
        final Quorum quorum = drawn.membership().quorum();
        if (disks.rotten() != MemberSet.EMPTY || quorum.memberCount() == quorum.both())
        {
            return drawn;
        }
        final int member = new SimRandom(seed, "decaying").between(0, quorum.memberCount() - 1);
        return drawn.withDisks(new DiskOptions(disks.segmentLength(), disks.durability(), MemberSet.of(member), 1,
            disks.keptLength(), disks.snapshotInterval(), disks.heldLength()));
    }
}
