// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.Subscription;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LogsSimulationTest
{
    @Test
    void twoWorkloadsShareTheNodesAndReadTheirLogsThroughSubscriptions()
    {
        final List<String> read = new ArrayList<>();

        workload("small", 1, read).and(workload("large", 7, read)).withoutFaults().run(Seeds.of(1));

        assertEquals(List.of("small has 7 at 1", "small ends at 2", "large has 7 at 1", "large ends at 2"), read);
    }

    private static LogsSimulation workload(final String name, final int replicas, final List<String> read)
    {
        return Simulation.ofLogs().log(name, LogOptions.defaults().withReplicas(replicas))
            .atStart(host -> host.logs().log(name).appendAsync(new byte[]{7}))
            .atEnd(host -> pollOne(host, host.logs().log(name).subscribe(1, (sequence, time, session, buffer, at, n) ->
                read.add(name + " has " + buffer.getByte(at) + " at " + sequence)))
                .thenCompose(polled -> host.logs().log(name).endSequence())
                .thenAccept(end -> read.add(name + " ends at " + end)));
    }

    private static CompletableFuture<Void> pollOne(final LogsHost host, final Subscription subscription)
    {
        return host.after(Duration.ofMillis(10)).thenCompose(
            due -> subscription.poll(1) == 1 ? CompletableFuture.completedFuture(null) : pollOne(host, subscription));
    }
}
