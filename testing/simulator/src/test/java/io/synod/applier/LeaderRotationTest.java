// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.quorum.Membership;
import io.synod.replica.ReplicaConfig;
import io.synod.testkit.DirectCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class LeaderRotationTest
{
    private static final long STEP_NS = 100_000_000L;
    private static final long PERIOD_NS = 1L << 35;

    private final DirectCluster cluster = new DirectCluster(IntStream.range(0, 3)
        .mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(3)).withPriority(id)).toList());
    private final List<LeaderRotation> rotations = IntStream.range(0, 3)
        .mapToObj(id -> new LeaderRotation(cluster.replica(id), () -> (id + 1) % 3, PERIOD_NS)).toList();

    LeaderRotationTest()
    {
        // Otherwise the heartbeats carry no priority.
        cluster.measure(0);
        runUntil(PERIOD_NS / 2, false);
    }

    private void runUntil(final long timeNs, final boolean isLarge)
    {
        while (cluster.replica(0).timeNs() < timeNs)
        {
            for (int id = 0; id < 3; id++)
            {
                rotations.get(id).work(isLarge);
                cluster.replica(id).applicationReady(!rotations.get(id).isYielding());
            }
            cluster.run(STEP_NS);
        }
    }

    @Test
    void thePreferredLeaderFollowsAtTheFirstEntryOfEachPeriodAndThenReturns()
    {
        for (long startNs = PERIOD_NS; startNs <= 2 * PERIOD_NS; startNs += PERIOD_NS)
        {
            assertEquals(0, cluster.leader());
            final long slot = cluster.replica(0).decidedThrough();
            runUntil(startNs + 10 * STEP_NS, true);
            assertEquals(1, cluster.leader());
            assertEquals(slot + 2, cluster.replica(0).decidedThrough(), "one handover, and one tick");
            runUntil(startNs + PERIOD_NS / 2, true);
        }
    }

    @Test
    void theLeaderOfASmallStateStays()
    {
        runUntil(PERIOD_NS, false);
        assertEquals(0, cluster.leader());
    }
}
