// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import org.junit.jupiter.api.Test;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.transport.client.ClusterMembers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

final class LogRouteTest
{
    private int lookups;
    private final LogRoute route = new LogRoute("orders", () -> lookups++);

    @Test
    void aLaggingCatalogDoesNotHideTheReplicasThatTheLogHasReported()
    {
        route.update(5, 0b0111);
        route.onMembers(new ClusterMembers(3, 0b0110, 0b1000, ""));
        route.onMembers(new ClusterMembers(2, 0b0111, 0, ""));
        assertEquals(0b1110, route.replicas());

        route.update(5, 0b0111);
        assertEquals(0b1111, route.replicas());
        assertThrows(IllegalArgumentException.class, () -> route.update(6, 1));
    }

    @Test
    void aLogWithoutALeaderIsLookedUpAboutOnceASecond()
    {
        final long startNs = System.nanoTime();
        for (long ms = 0; ms < 10_000; ms++)
        {
            route.onNoLeader(startNs + ms * 1_000_000);
        }

        // After 0, 0.1, 0.3 and 0.7 s, and from 1.5 s on.
        assertEquals(4 + 9, lookups);
    }

    @Test
    void anotherLogWithTheSameIdEndsTheRoute()
    {
        route.update(5, 1);
        route.onFormation(77);
        route.onFormation(77);
        assertFalse(route.hasFailed());

        route.onFormation(78);
        route.update(5, 1);

        assertEquals(Reason.CLUSTER_REPLACED, assertThrows(SynodException.class, route::refuseIfFailed).reason());
        assertEquals(0, route.replicas());
    }
}
