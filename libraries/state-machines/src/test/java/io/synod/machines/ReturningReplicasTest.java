// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.node.SynodNode;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Replicas that return without the catalog cannot know whether {@code synod log recover} has replaced them. */
@Tag("once")
@Tag("slow")
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReturningReplicasTest
{
    private static final IdleStrategy POLLING = new SleepingMillisIdleStrategy(10);

    @Test
    void aMajorityOfThemAcknowledgesNothingUntilItKnows() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(5)::option).namedLogs().start())
        {
            final NamedLogs logs = cluster.newClient().logs();
            final List<Integer> replicas = logs.create("orders", LogOptions.defaults()).get().replicas();
            final OrderedLog orders = logs.logAsync("orders").get();
            assertEquals(1, orders.append(new byte[1]).get());
            IntStream.range(0, 5).forEach(cluster::stop);
            cluster.restart(replicas.get(0));
            final SynodNode second = cluster.restart(replicas.get(1));
            while (second.localMember().replica(orders.logId()).filter(log -> log.leaderMemberId() >= 0).isEmpty())
            {
                POLLING.idle();
            }

            final CompletableFuture<Long> appended = orders.append(new byte[1]);
            assertThrows(TimeoutException.class, () -> appended.get(4, TimeUnit.SECONDS));

            cluster.restart(IntStream.range(0, 5).filter(id -> !replicas.contains(id)).findFirst().orElseThrow());
            assertEquals(2, appended.get());
        }
    }
}
