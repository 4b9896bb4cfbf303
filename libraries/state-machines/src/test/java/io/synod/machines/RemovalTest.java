// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Consistency;
import io.synod.OrderedLog;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Removes a state machine from three members in a rolling restart, as the manual describes. */
@Tag("slow")
@Tag("once")
final class RemovalTest
{
    private static final long PATIENCE_S = 30;

    private boolean isRetired;

    private StateMachines newMachines()
    {
        final StateMachines machines = new StateMachines().add("kept", new Alarm());
        return isRetired ? machines.remove("retired") : machines.add("retired", new Alarm());
    }

    /** The worst case: the last command, and the timer after it, belong to the state machine that is removed. */
    @Test
    void noMemberStopsOrReportsADifference() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(3)::option).stateMachine(this::newMachines).start())
        {
            final SynodClient client = cluster.newClient();
            final OrderedLog retired = MachineLog.of(client, "retired");
            for (int i = 0; i < 3; i++)
            {
                retired.submit(Alarm.in(i, 1)).get(PATIENCE_S, TimeUnit.SECONDS);
            }
            int rung = 0;
            while (rung < 3)
            {
                rung = retired.query(new byte[0], Consistency.LINEARIZABLE).get(PATIENCE_S, TimeUnit.SECONDS)[0];
            }

            isRetired = true;
            for (int id = 0; id < 3; id++)
            {
                cluster.stop(id);
                awaitComparison(cluster.restart(id));
                for (int i = 0; i < 70; i++)
                {
                    MachineLog.of(client, "kept").submit(Alarm.in(i, 1)).get(PATIENCE_S, TimeUnit.SECONDS);
                }
            }

            for (int id = 0; id < 3; id++)
            {
                assertNull(cluster.node(id).fault());
                assertFalse(cluster.node(id).metrics().contains("synod_alarm{kind=\"states_differ\"} 1"));
            }
        }
    }

    private static void awaitComparison(final SynodNode node)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(10);
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (node.fault() == null && !node.metrics().contains("\nsynod_caught_up 1"))
        {
            assertTrue(System.nanoTime() - deadlineNs < 0, "the member does not catch up");
            idle.idle();
        }
        assertNull(node.fault());
    }
}
