// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.ForwardingLog;
import io.synod.NamedLogs;
import io.synod.OrderedLog;
import io.synod.kafka.KafkaCluster;
import io.synod.store.KeyValue;
import io.synod.store.Store;
import io.synod.testing.LocalCluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
final class BrokersTest
{
    private static final String KEY = "brokers/0";
    /** More than two thirds of the lease, after which a lock's holder would give up. */
    private static final Duration STALL = Duration.ofMillis(4500);

    private final AtomicInteger sent = new AtomicInteger();
    /** The responses to the gateway wait for this. */
    private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);

    private NamedLogs stalling(final NamedLogs logs)
    {
        return (NamedLogs)Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {NamedLogs.class},
            (proxy, method, arguments) -> method.getName().equals("logAsync") ?
            logs.logAsync((String)arguments[0]).thenApply(this::stalling) : method.invoke(logs, arguments));
    }

    private OrderedLog stalling(final OrderedLog log)
    {
        return new ForwardingLog(log)
        {
            @Override
            protected boolean allowsBypass()
            {
                return true;
            }

            @Override
            public CompletableFuture<byte[]> submitAsync(final byte[] command)
            {
                return held(log.submitAsync(command));
            }

            @Override
            public <T> CompletableFuture<T> submit(
                final byte[] command, final BiFunction<byte[], Throwable, ? extends CompletionStage<T>> next)
                throws InterruptedException
            {
                return held(log.submit(command, next));
            }
        };
    }

    private <T> CompletableFuture<T> held(final CompletableFuture<T> response)
    {
        return resumed.thenCompose(done -> response).whenComplete((value, ex) -> sent.incrementAndGet());
    }

    @Test
    void aStalledGatewayStaysRegisteredUntilItsLeaseExpiresAndThenRegistersAgain() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).namedLogs().start();
            Store store = GatewayStore.open(cluster.node(0).logs()).store())
        {
            try (Brokers brokers =
                new Brokers(stalling(cluster.node(0).logs()), new Broker(0, "localhost", 1)))
            {
                brokers.start();
                brokers.registered().get();
                assertTrue(brokers.store().get().store().get("brokers/0/epochs").get().isPresent(),
                    "gateways of 1.1.0 would not list this one");
                final long lease = leaseOf(store);

                resumed = new CompletableFuture<>();
                final long startNs = System.nanoTime();
                // The test renews the lease, so that a busy machine cannot make it expire.
                KafkaCluster.await("the stall's end", () ->
                    store.leaseTable().renew(lease).get().isZero() || System.nanoTime() - startNs > STALL.toNanos());
                final int before = sent.get();
                resumed.complete(null);
                KafkaCluster.await("two renewals", () -> sent.get() >= before + 2);
                assertEquals(lease, leaseOf(store));

                store.leaseTable().end(lease).get();
                KafkaCluster.await("another registration", () -> leaseOf(store) != 0 && brokers.isAlive(0));
            }
            assertTrue(store.get(KEY).get().isEmpty(), "closing ends the registration");
        }
    }

    private static long leaseOf(final Store store) throws Exception
    {
        return store.get(KEY).get().map(KeyValue::lease).orElse(0L);
    }
}
