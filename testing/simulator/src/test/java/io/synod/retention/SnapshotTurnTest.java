// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.synod.protocol.Role;
import io.synod.quorum.Membership;
import io.synod.replica.Replica;
import io.synod.replica.ReplicaConfig;
import io.synod.testkit.DirectCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class SnapshotTurnTest
{
    private static final long STEP_NS = 10_000_000L;
    private static final int STEPS_PER_SNAPSHOT = 400;

    private final DirectCluster cluster = new DirectCluster(
        IntStream.range(0, 3).mapToObj(id -> ReplicaConfig.defaults(id, Membership.ofVoters(3))).toList());

    SnapshotTurnTest()
    {
        // Otherwise the heartbeats carry no priority.
        cluster.measure(0);
    }

    @Test
    void membersThatAllWantASnapshotPauseOneAtATimeAndNeverAsTheLeader()
    {
        cluster.run(200 * STEP_NS);
        final List<SnapshotTurn> turns =
            IntStream.range(0, 3).mapToObj(cluster::replica).map(SnapshotTurn::new).toList();
        final int[] endSteps = new int[3];
        for (int step = 1; step < 6 * STEPS_PER_SNAPSHOT; step++)
        {
            int paused = 0;
            for (int id = 0; id < 3; id++)
            {
                endSteps[id] = endSteps[id] == 0 && turns.get(id).tryTake() ? step + STEPS_PER_SNAPSHOT : endSteps[id];
                final boolean isPaused = step < endSteps[id];
                cluster.replica(id).applicationReady(!isPaused);
                assertFalse(isPaused && cluster.replica(id).role() == Role.LEADER);
                paused += isPaused ? 1 : 0;
            }
            assertTrue(paused <= 1);
            cluster.run(STEP_NS);
        }
        assertTrue(IntStream.of(endSteps).allMatch(end -> end > 0), Arrays.toString(endSteps));
    }

    @Test
    void aPeerThatIsNeverReadyDelaysASnapshotOnlyForAWhileAndTheLeaderStillHandsOver()
    {
        cluster.run(200 * STEP_NS);
        cluster.replica((cluster.leader() + 1) % 3).applicationReady(false);
        cluster.run(200 * STEP_NS);
        final Replica leader = cluster.replica(cluster.leader());
        final SnapshotTurn turn = new SnapshotTurn(leader);
        assertFalse(turn.tryTake());
        cluster.run(SnapshotTurn.MAX_WAIT_NS);
        for (int step = 0; !turn.tryTake(); step++)
        {
            assertTrue(step < 1000);
            cluster.run(STEP_NS);
        }
        assertEquals(Role.FOLLOWER, leader.role());
    }
}
