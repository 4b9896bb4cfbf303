// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.ErrorPolicy;
import io.synod.Listener;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;

import static java.nio.charset.StandardCharsets.UTF_8;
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

    @Test
    void listenersRunInVirtualTimeAndResumeAtCheckedPositions()
    {
        final List<String> read = new ArrayList<>();

        Simulation.ofLogs().log("events", LogOptions.defaults()).withoutFaults()
            .atStart(host -> CompletableFuture.allOf(Stream.of("1", "two", "3").map(
                text -> host.logs().log("events").appendAsync(text.getBytes(UTF_8))).toArray(CompletableFuture[]::new)))
            .atEnd(host -> resumeTwice(host.logs().log("events"), read))
            .run(Seeds.of(1));

        assertEquals(List.of("1", "3 after 2 retries", "PositionException"), read);
    }

    private static CompletableFuture<Boolean> resumeTwice(final OrderedLog log, final List<String> read)
    {
        final Thread simulation = Thread.currentThread();
        final Listener[] running = new Listener[1];
        final LogPosition[] stored = {LogPosition.ofSequence(1)};
        final Function<LogPosition, CompletableFuture<Void>> readOneNumber = position ->
        {
            running[0] = log.listen(Start.position(position), Codec.utf8(), ErrorPolicy.skip().withRetries(2), each ->
            {
                assertEquals(simulation, Thread.currentThread());
                final long retries = running[0].status().retries();
                read.add(Integer.parseInt(each.value()) + (retries == 0 ? "" : " after " + retries + " retries"));
                stored[0] = each.position(log);
                running[0].close();
            });
            return running[0].completion();
        };
        return readOneNumber.apply(stored[0])
            .thenCompose(closed -> readOneNumber.apply(stored[0]))
            .thenCompose(closed -> readOneNumber.apply(LogPosition.after(log.logId(), 1, 1)))
            .handle((closed, ex) -> read.add(ex == null ? "accepted" : ex.getCause().getClass().getSimpleName()));
    }

    private static LogsSimulation workload(final String name, final int replicas, final List<String> read)
    {
        return Simulation.ofLogs().log(name, LogOptions.defaults().withReplicas(replicas))
            .atStart(host -> host.logs().log(name).appendAsync(new byte[]{7}))
            .atEnd(host -> pollOne(host,
                host.logs().log(name).subscribe(Start.beginning(), (sequence, time, session, buffer, at, n) ->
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
