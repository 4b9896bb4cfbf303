// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import org.junit.jupiter.api.Test;

import io.synod.protocol.MemberSet;
import io.synod.replica.Replica;
import io.synod.role.Timing;
import io.synod.transport.aeron.Sleeper;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

final class SleepingTaskTest
{
    private static final long MS = 1_000_000L;
    private static final long HOUR = 3_600_000 * MS;

    private final SleepingReplicas replicas = new SleepingReplicas(new SleepingReplicas.Node(
        1, 0, Timing.defaults(), 1, 1, (to, head, headLength, body, bodyOffset, bodyLength) -> true),
        new Sleeper(), HOUR);
    private long nowNs;
    private long lastStepNs;
    private long restNs = Replica.UNTIL_WOKEN;
    private final SleepingTask task = new SleepingTask(replicas, 2)
    {
        @Override
        protected int step(final long stepNs)
        {
            lastStepNs = stepNs;
            return 0;
        }

        @Override
        protected long restNs()
        {
            return restNs;
        }
    };

    @Test
    void aSleepingReplicaHasNoStepsButGetsTheTimeBeforeAnInput()
    {
        task.wake();
        runUntil(5000 * MS);
        assertEquals(10 * MS, lastStepNs);

        task.beforeInput(Long.MAX_VALUE);

        assertEquals(nowNs, lastStepNs);
    }

    @Test
    void itsDeadlineWakesIt()
    {
        restNs = 3000 * MS;
        task.wake();

        runUntil(5000 * MS);

        assertEquals(3010 * MS, lastStepNs);
        assertTrue(task.isAsleep());
    }

    @Test
    void aReplicaThatStopsInACampaignLeavesItsTurnToOthers()
    {
        task.standing().campaigning(true);
        assertTrue(task.standing().isCampaignLimitReached());

        task.end();

        assertFalse(task.standing().isCampaignLimitReached());
    }

    private void runUntil(final long limitNs)
    {
        replicas.work(MemberSet.of(0), nowNs);
        while (nowNs < limitNs)
        {
            nowNs += MS;
            replicas.work(MemberSet.of(0), nowNs);
        }
    }
}
