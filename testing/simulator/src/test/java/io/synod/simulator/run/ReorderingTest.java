// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.run;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.journal.Durability;
import io.synod.quorum.Membership;
import io.synod.role.Limits;
import io.synod.role.Timing;
import io.synod.simulator.cluster.SimCluster;
import io.synod.simulator.cluster.SimMember;
import io.synod.simulator.plan.ClientOptions;
import io.synod.simulator.plan.DiskOptions;
import io.synod.simulator.plan.SimOptions;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Links that lose nothing, but deliver the frames of a burst in any order. */
class ReorderingTest
{
    private static final long MS = 1_000_000L;
    private static final int WINDOW_SLOTS = 16;

    @ParameterizedTest
    @ValueSource(ints = {4, 16})
    void aRestartedMemberCatchesUpWhileTheLogGrows(final int fetchSlots)
    {
        // given
        final SimCluster cluster = new SimCluster(options(fetchSlots), null, null);
        cluster.network.measure();
        cluster.network.calm(cluster.options.membership().members());
        cluster.events.runUntil(1000 * MS);
        final SimMember leader = cluster.leader().orElseThrow();
        final SimMember away = cluster.member((leader.memberId + 1) % 3);

        // when
        away.crash(2000 * MS);
        cluster.events.runUntil(3000 * MS);
        final long missed = leader.replica().decidedThrough() - away.replica().decidedThrough();
        cluster.events.runUntil(3600 * MS);

        // then
        final long lag = leader.replica().decidedThrough() - away.replica().decidedThrough();
        assertTrue(missed > 4 * WINDOW_SLOTS && lag <= WINDOW_SLOTS, "missed " + missed + " slots, and lacks " + lag);
    }

    private static SimOptions options(final int fetchSlots)
    {
        return new SimOptions(2, Membership.ofVoters(3), Timing.defaults(),
            new Limits(WINDOW_SLOTS, 1 << 16, 64, 40, 16, 16, fetchSlots, 16), 0, 0, 0, 0, MS / 2, 0, MS,
            new ClientOptions(3, 5 * MS, 8, 0, 60_000 * MS, 64, 1024, 64, 0, 0), 0, 0, 0, 0, 1, 0,
            new DiskOptions(1 << 19, Durability.FLUSHED, 0, 0, Long.MAX_VALUE, 1L << 40, Long.MAX_VALUE), false);
    }
}
