// SPDX-License-Identifier: Apache-2.0
package io.synod.scripts;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.protocol.Role;
import io.synod.simulator.mutant.TestScript;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A leader with a read lease, on a machine whose monotonic clock stops while the other members elect a new leader. */
public final class SuspendedLeaderTest
{
    private static final long LEASE_MS = 300;

    private final ClockNodes nodes = new ClockNodes(3);
    private ClockNodes.Node leader;

    public static TestScript.Result run(final long seed) throws IOException, ReflectiveOperationException
    {
        return TestScript.run(SuspendedLeaderTest.class);
    }

    @BeforeEach
    void elect()
    {
        for (int id = 0; id < 3; id++)
        {
            nodes.node(id).replica.reads().leases(TimeUnit.MILLISECONDS.toNanos(LEASE_MS));
        }
        nodes.runMs(3_000);
        leader = IntStream.range(0, 3).mapToObj(nodes::node).filter(SuspendedLeaderTest::leads).findAny().orElseThrow();
    }

    @Test
    void aLeaseExpiresWhileTheMachineIsSuspended()
    {
        takeLease();

        suspendUntilReplaced();

        assertFalse(leader.hasLease());
        final long read = leader.replica.reads().start();
        leader.step();
        leader.step();
        assertTrue(leader.replica.reads().confirmed() < read);
    }

    @Test
    void responsesFromBeforeASuspensionGrantNoLeaseAfterIt()
    {
        final long read = leader.replica.reads().start();
        leader.step();

        suspendUntilReplaced();
        leader.step();

        assertEquals(read, leader.replica.reads().confirmed());
        assertFalse(leader.hasLease());
    }

    @Test
    void aWallClockThatIsSetBackDoesNotExtendALease()
    {
        takeLease();

        leader.wrongByNs = -TimeUnit.HOURS.toNanos(1);
        nodes.runMs(LEASE_MS);

        assertFalse(leader.hasLease());
        takeLease();
    }

    private void takeLease()
    {
        leader.replica.reads().start();
        nodes.runMs(20);
        assertTrue(leader.hasLease());
    }

    private void suspendUntilReplaced()
    {
        nodes.suspendMs(leader, 3_000);
        assertEquals(2, IntStream.range(0, 3).mapToObj(nodes::node).filter(SuspendedLeaderTest::leads).count());
    }

    private static boolean leads(final ClockNodes.Node node)
    {
        return node.replica.role() == Role.LEADER;
    }
}
