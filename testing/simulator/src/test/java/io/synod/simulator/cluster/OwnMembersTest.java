// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.simulator.plan.SimOptions;
import io.synod.simulator.run.SimRun;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks that random runs reach a follower's acknowledgements, and so put them under faults. */
@Tag("once")
@Tag("slow")
final class OwnMembersTest
{
    private static final int SEEDS = 24;

    @Test
    void manyLeadersWithEarlyDecisionsLeaveAcknowledgementsToAFollower()
    {
        final long count = LongStream.iterate(1, seed -> seed + 1).mapToObj(SimOptions::draw)
            .filter(SimOptions::hasEarlyDecisions).limit(SEEDS)
            .filter(OwnMembersTest::omitsAcksUnderFaults).count();

        assertTrue(count >= SEEDS / 3, count + " of " + SEEDS + " runs");
    }

    private static boolean omitsAcksUnderFaults(final SimOptions options)
    {
        final AtomicBoolean hasOmitted = new AtomicBoolean();
        final SimReport report = SimRun.run(options, number -> true, null, cluster -> watch(cluster, hasOmitted));
        assertNull(report.failure(), "seed " + options.seed());
        return hasOmitted.get();
    }

    /** Samples often, because a crash resets a member's count. */
    private static void watch(final SimCluster cluster, final AtomicBoolean hasOmitted)
    {
        if (cluster.members.stream().anyMatch(member -> member.leads() && member.parts.service.omittedAcks() > 0))
        {
            hasOmitted.set(true);
        }
        else if (cluster.events.nowNs() < cluster.options.safetyNs())
        {
            cluster.events.after(cluster.options.timing().heartbeatIntervalNs(), () -> watch(cluster, hasOmitted));
        }
    }
}
