// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.machines.MachineLog;
import io.synod.machines.MainMachine;
import io.synod.node.SynodClient;
import io.synod.store.StoreMachine;
import io.synod.support.Causes;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Services on real members. */
@Tag("slow")
class ClusterTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private static <T> T get(final Future<T> future) throws Exception
    {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private static <T> T next(final BlockingQueue<T> queue) throws InterruptedException
    {
        return Objects.requireNonNull(queue.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), "no event has arrived");
    }

    private static ServiceClient<Shop> clientOf(final OrderedLog log)
    {
        return ServiceClient.of(Shop.class, log).withTimeout(PATIENCE);
    }

    private static Reason failureOf(final Future<?> future)
    {
        return Causes.reasonOf(assertThrows(ExecutionException.class, () -> get(future)));
    }

    @Test
    void eventsArriveInOrderAndOnceAcrossFailovers() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(3)::option).stateMachine(Shop::create).start())
        {
            final ServiceClient<Shop> writer = clientOf(cluster.newClient());
            final ServiceClient<Shop> reader = clientOf(cluster.newClient());
            // The keys are long, so that they need several queries.
            final List<String> keys = IntStream.range(0, 40).mapToObj(i -> i + "x".repeat(900)).toList();
            final Map<String, BlockingQueue<Event<Shop.Sold>>> received = new HashMap<>();
            for (final String key : keys)
            {
                final BlockingQueue<Event<Shop.Sold>> queue = new LinkedBlockingQueue<>();
                received.put(key, queue);
                reader.listen(key, Shop.Sold.class, queue::add);
            }
            CompletableFuture<Result<Long>> last = null;
            for (int i = 0; i < 1200; i++)
            {
                final String key = keys.get(i % keys.size());
                last = writer.call(shop -> shop.sell(key));
                if (i % 400 == 200)
                {
                    cluster.restart(cluster.awaitLeader());
                }
            }
            assertEquals(1200, get(last).value());
            assertEquals(
                2400, writer.withConsistency(Consistency.atLeast(get(last).sequence())).blocking().soldTwice());

            long middle = 0;
            for (int i = 0; i < 1200; i++)
            {
                final Event<Shop.Sold> event = next(received.get(keys.get(i % keys.size())));
                assertEquals(i + 1, event.value().number());
                middle = i == 600 ? event.position() : middle;
            }
            final BlockingQueue<Event<Shop.Sold>> resumed = new LinkedBlockingQueue<>();
            writer.listen(keys.get(0), middle, Shop.Sold.class, resumed::add);
            assertEquals(641, next(resumed).value().number());
        }
    }

    @Test
    void aStreamThatFailsStopsWithTheCauseAndLeavesTheOthersRunning() throws Exception
    {
        try (LocalCluster cluster =
            LocalCluster.builder(1).stateMachine(() -> Shop.create().withEventBuffer(1)).start())
        {
            final SynodClient log = cluster.newClient();
            final ServiceClient<Shop> client = clientOf(log);
            final BlockingQueue<Event<Object>> received = new LinkedBlockingQueue<>();
            final EventStream healthy = client.listen("ann", Object.class, received::add);
            final long start = healthy.position();
            assertTrue(start > 0, "position 0 never reports a truncation");
            final EventStream throwing = client.listen("ann", Object.class, event ->
            {
                Thread.currentThread().interrupt();
                throw new AssertionError("from the handler");
            });
            for (int i = 1; i <= 40; i++)
            {
                client.blocking().sell("ann");
                assertEquals(new Shop.Sold("tea", i), next(received).value());
                assertInstanceOf(AssertionError.class,
                    assertThrows(ExecutionException.class, () -> get(throwing.completion())).getCause());
            }
            assertEquals(start, throwing.position());
            assertEquals(
                Reason.TRUNCATED, failureOf(client.listen("ann", start, Object.class, received::add).completion()));
            assertEquals(Reason.INVALID_POSITION,
                failureOf(client.listen("ann", start + 1000, Object.class, received::add).completion()));
            log.close();
            assertNull(get(healthy.completion()));
            assertEquals(List.of(), List.copyOf(received));
        }
    }

    /** {@code -Dsynod.timers=1000000} makes the burst larger, and gives the service about the default event buffer. */
    @Test
    void listenersGetABurstOfTimersAcrossAFailover() throws Exception
    {
        final int count = Integer.getInteger("synod.timers", 20_000);
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(3)::option)
            .stateMachine(() -> Alarms.create().withEventBuffer(16 * count)).start())
        {
            final ServiceClient<Alarms> client =
                ServiceClient.of(Alarms.class, cluster.newClient()).withTimeout(PATIENCE);
            final BlockingQueue<Integer> numbers = new LinkedBlockingQueue<>();
            final CompletableFuture<Void> failover = new CompletableFuture<>();
            client.listen("bob", Alarms.Rang.class, event -> numbers.add(event.value().number()));
            client.listen("ann", Alarms.Rang.class, event ->
            {
                numbers.add(event.value().number());
                failover.join();
            });
            client.blocking().set("ann", count);
            assertEquals(1, next(numbers));
            cluster.stop(cluster.awaitLeader());
            failover.complete(null);
            for (int number = 2; number <= count; number++)
            {
                assertEquals(number, next(numbers));
            }
            client.blocking().set("bob", 1);
            assertEquals(count + 1, next(numbers));
        }
    }

    @Test
    void aListenerGetsEventsThatOnlyAFollowerStillHas() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(3)::option)
            .stateMachine(() -> Alarms.create().withEventBuffer(1)).start())
        {
            cluster.restart(cluster.awaitLeader() == 2 ? 1 : 2, Alarms::create);
            final ServiceClient<Alarms> client =
                ServiceClient.of(Alarms.class, cluster.newClient()).withTimeout(PATIENCE);
            final BlockingQueue<Alarms.Rang> received = new LinkedBlockingQueue<>();
            final EventStream stream = client.listen("ann", Alarms.Rang.class, event -> received.add(event.value()));
            int number = 0;
            for (final int burst : List.of(3000, 1, 100))
            {
                client.blocking().set("ann", burst);
                for (int i = 0; i < burst; i++)
                {
                    assertEquals(new Alarms.Rang(++number), next(received));
                }
            }
            assertFalse(stream.completion().isDone());
        }
    }

    @Test
    void aKeyThatLosesEventsEndsNoOtherStreamOfItsClient() throws Exception
    {
        try (LocalCluster cluster =
            LocalCluster.builder(1).stateMachine(() -> Alarms.create().withEventBuffer(1000)).start())
        {
            final ServiceClient<Alarms> client =
                ServiceClient.of(Alarms.class, cluster.newClient()).withTimeout(PATIENCE);
            final BlockingQueue<Event<Alarms.Rang>> rung = new LinkedBlockingQueue<>();
            final EventStream busy = client.listen("ann", Alarms.Rang.class, rung::add);
            client.listen("bob", Alarms.Rang.class, rung::add);
            // After these events, the two streams share a query.
            for (final String key : List.of("ann", "bob", "ann", "bob"))
            {
                client.blocking().set(key, 1);
                next(rung);
            }
            client.blocking().set("ann", 5000);
            assertEquals(Reason.TRUNCATED, failureOf(busy.completion()));
            client.blocking().set("bob", 1);
            assertEquals(5005, next(rung).value().number());
        }
    }

    @Test
    void aPresenceEndsWithItsClientAndItsHolderLearnsOfAnExpiry() throws Exception
    {
        try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(Shop::create).start())
        {
            final SynodClient log = cluster.newClient();
            final ServiceClient<Shop> observer = clientOf(log);
            final BlockingQueue<Shop.Notice> notices = new LinkedBlockingQueue<>();
            observer.listen(null, Shop.Notice.class, event -> notices.add(event.value()));

            final SynodClient leaving = cluster.newClient();
            clientOf(leaving).holdPresence("ann", Duration.ofSeconds(20));
            assertTrue(observer.blocking().isHere("ann"));
            leaving.close();
            assertEquals(new Shop.Left("ann"), next(notices));

            get(log.submit(Host.bytesOf("{'@hold':['crashed',1,1000]}")));
            assertEquals(new Shop.Left("crashed"), next(notices));

            // Release a presence behind its holder's back, with the token from the log.
            final BlockingQueue<String> commands = new LinkedBlockingQueue<>();
            log.listen(Start.now(), Codec.utf8(), message -> commands.add(message.value()));
            final Presence lost = observer.holdPresence("bob", Duration.ofSeconds(1));
            get(log.submit(Host.bytesOf(next(commands).replace("@hold", "@release").replace(",1000]", "]"))));
            assertEquals(Reason.LOCK_LOST, failureOf(lost.completion()));
        }
    }

    @Test
    void servicesRunInNamedLogsAndBesideOtherStateMachines() throws Exception
    {
        final MachineKind kind = new MachineKind()
        {
            @Override
            public String name()
            {
                return "shop";
            }

            @Override
            public ReplicatedStateMachine create(final MachineContext context)
            {
                return Shop.create();
            }
        };
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(3)::option).machineKind(kind)
            .stateMachine(() -> new MainMachine(new StoreMachine()).add("shop", Shop.create())).start())
        {
            final SynodClient client = cluster.newClient();
            get(client.logs().createIfAbsent("north", LogOptions.defaults().withMachine("shop")));
            for (final OrderedLog log : List.of(MachineLog.of(client, "shop"), client.log("north")))
            {
                final ServiceClient<Shop> shop = clientOf(log);
                final BlockingQueue<Event<Shop.Rang>> rung = new LinkedBlockingQueue<>();
                shop.listen(null, Shop.Rang.class, rung::add);
                assertThrows(Shop.SoldOut.class,
                    () -> shop.blocking().order("ann", new Shop.Order("", 11, null, null, null, null)));
                get(shop.run(service -> service.remind("-tea", Duration.ofMillis(50))));
                assertEquals("tea", next(rung).value().text());
            }
        }
    }

    @Test
    void aCallThatGetsNoResponseTimesOutAndIsNotSafeToRetry()
    {
        try (LocalCluster cluster = LocalCluster.builder(1).stateMachine(Shop::create).start())
        {
            final Shop shop =
                ServiceClient.of(Shop.class, cluster.newClient()).withTimeout(Duration.ofMillis(50)).blocking();
            cluster.stop(0);
            final SynodException timeout = assertThrows(SynodException.class, () -> shop.sell("ann"));
            assertEquals(Reason.TIMED_OUT, timeout.reason());
            assertFalse(timeout.isRetrySafe());
            Thread.currentThread().interrupt();
            assertEquals(Reason.INTERRUPTED, assertThrows(SynodException.class, shop::sold).reason());
            assertTrue(Thread.interrupted());
        }
    }
}
