// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Listener;
import io.synod.LogPosition;
import io.synod.LogTruncatedException;
import io.synod.Message;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.retention.RetentionConfig;
import io.synod.support.Causes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a listener reports about its position, lag and health. */
@Tag("slow")
@Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ListenerReportsTest
{
    @TempDir
    private Path directory;

    private static LogPosition positionAfter(final OrderedLog log, final long sequence) throws Exception
    {
        final List<Message<byte[]>> read = new ArrayList<>();
        try (Subscription subscription = log.subscribe(Start.sequence(sequence), Codec.bytes().handler(read::add)))
        {
            subscription.poll(1, Bus.LONG);
            assertEquals(read.get(0).position(log), subscription.position(log));
            return subscription.position(log);
        }
    }

    @Test
    void aPositionPassesWhatTheFilterDrops() throws Exception
    {
        try (Bus bus = new Bus(directory))
        {
            bus.node.publish(Append.to("refund.1", "5", Codec.utf8())).get();
            for (final Bus.Side side : Bus.Side.values())
            {
                final OrderedLog refunds = bus.log(side).filter("refund.*");
                final LogPosition end = positionAfter(bus.log(side), bus.append("a", "b", "c"));
                try (Listener plain = refunds.listen(Start.beginning(), Bus.IGNORE);
                    Listener named = refunds.listen("n" + side, Start.beginning(), Bus.IGNORE);
                    Listener resumed = refunds.listen(Start.position(end), Bus.IGNORE);
                    Listener unfiltered = bus.log(side).listen(Start.beginning(), Bus.IGNORE);
                    Subscription polled = refunds.subscribe(Start.beginning(), Bus.IGNORE))
                {
                    for (final Listener listener : List.of(plain, named, resumed, unfiltered))
                    {
                        assertTrue(listener.awaitCaughtUp(Bus.LONG));
                        assertEquals(end, listener.position().withoutFilter());
                    }
                    TestCluster.await("the end",
                        () -> polled.poll(10) >= 0 && polled.position(refunds).equals(plain.position()));
                }
            }
        }
    }

    @Test
    void aPositionKeepsItsFilter() throws Exception
    {
        try (Bus bus = new Bus(directory))
        {
            final long refund = bus.node.publish(Append.to("refund.1", "5", Codec.utf8())).get();
            final LogPosition stored =
                LogPosition.parse(positionAfter(bus.client.filter("refund.*", "a"), refund).toString());
            assertResumes(bus.client.filter("a", "refund.*").allowGaps(gap -> {}), stored);
            for (final OrderedLog other : List.of(bus.client.filter("refund.*", "a", "b"), bus.client))
            {
                try (Subscription refused = other.subscribe(Start.position(stored), Bus.IGNORE))
                {
                    final SynodException failure = assertThrows(SynodException.class, () -> refused.poll(1));
                    assertTrue(failure.getMessage().contains("another filter"), failure::getMessage);
                    assertFalse(failure instanceof PositionException);
                }
                assertResumes(other, stored.withoutFilter());
            }
        }
    }

    private static void assertResumes(final OrderedLog log, final LogPosition position) throws Exception
    {
        try (Listener listener = log.listen(Start.position(position), Bus.IGNORE))
        {
            assertTrue(listener.awaitCaughtUp(Bus.LONG));
        }
    }

    @Test
    void aNameRefusesAnotherFilterAfterARestart() throws Exception
    {
        try (Bus bus = new Bus(directory))
        {
            bus.node.publish(Append.to("orders.1", "", Codec.utf8())).get();
            for (final OrderedLog log : List.of(bus.node.filter("order.*", "b"), bus.client.filter("b", "order.*")))
            {
                try (Listener listener = log.listen("billing", Start.beginning(), Bus.IGNORE))
                {
                    assertTrue(listener.awaitCaughtUp(Bus.LONG));
                }
            }
            bus.cluster.stop(0);
            bus.cluster.start(0);

            final List<Message<byte[]>> read = new ArrayList<>();
            final OrderedLog corrected = bus.client.filter("orders.*");
            bus.client.publish(Append.to("orders.2", "", Codec.utf8())).get();
            for (final OrderedLog log : List.of(corrected, bus.cluster.node(0)))
            {
                final Listener refused = log.listen("billing", Start.beginning(), Codec.bytes(), read::add);
                assertEquals(Reason.INVALID_POSITION, Causes.reasonOf(Bus.failureOf(refused.completion())));
            }
            assertEquals(List.of(), read);

            assertTrue(bus.client.admin().removeSubscription("billing", Bus.LONG));
            try (Listener listener = corrected.listen("billing", Start.beginning(), Codec.bytes(), read::add))
            {
                assertTrue(listener.awaitCaughtUp(Bus.LONG));
            }
            assertEquals(List.of("orders.1", "orders.2"), read.stream().map(Message::subject).toList());
        }
    }

    @Test
    void aFailedListenerKeepsItsPositionAndIsNotCaughtUp() throws Exception
    {
        try (Bus bus = new Bus(directory))
        {
            final LogPosition first = positionAfter(bus.node, bus.append("a"));
            final LogPosition foreign = LogPosition.after(7, 1, first.timeNs());
            final Listener refused = bus.client.listen(Start.position(foreign), Bus.IGNORE);
            assertInstanceOf(PositionException.class, Bus.failureOf(refused.completion()));
            assertEquals(foreign, refused.position());
            assertInstanceOf(PositionException.class, Bus.failureOf(refused.lag()).getCause());

            bus.node.publish(Append.to("poison", "", Codec.utf8())).get();
            for (final Bus.Side side : Bus.Side.values())
            {
                final Listener failed = bus.log(side).listen(Start.beginning(), Codec.utf8(), message ->
                    assertEquals("", message.subject()));
                Bus.failureOf(failed.completion());
                assertEquals(first, failed.position());
                assertTrue(failed.awaitHandled(1, Duration.ZERO));
                assertInstanceOf(SynodException.class, Bus.failureOf(failed.lag()));
            }
        }
    }

    @Test
    void theLagCountsFromWhereTheListenerReallyStarts() throws Exception
    {
        final int length = 4 << 20;
        try (Bus bus = new Bus(directory, null,
            config -> config.with(Setups.retention(new RetentionConfig(length, RetentionConfig.ALL, length)))))
        {
            while (Statuses.of(bus.node.admin()).get(0).log.firstSequence() <= 1)
            {
                bus.fill(100, 30_000);
            }
            final long last = bus.append("last");
            bus.node.subscribe("done", Start.now(), Bus.IGNORE).close();
            for (int round = 0; round < 3; round++)
            {
                for (final Bus.Side side : Bus.Side.values())
                {
                    try (Listener named = bus.log(side).listen("done", Start.beginning(), Bus.IGNORE))
                    {
                        assertEquals(0, Bus.get(named.lag()));
                    }
                    try (Listener oldest = bus.log(side).filter("none").listen(Start.oldest(), Bus.IGNORE))
                    {
                        assertTrue(Bus.get(oldest.lag()) < last);
                    }
                    final Listener late = bus.log(side).listen(Start.beginning(), Bus.IGNORE);
                    assertInstanceOf(LogTruncatedException.class, Bus.failureOf(late.lag()).getCause());
                }
            }
        }
    }

    @Test
    @SuppressWarnings("try") // The second node only has to run.
    void aListenerOfAReplacedLogHasHandledNothingOfTheNewOne() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        try (SynodClient client = SynodClient.builder(members).connect())
        {
            final Listener listener = client.listen(Start.beginning(), Bus.IGNORE);
            try (SynodNode first = SynodNode.builder(0, members, directory.resolve("first")).start())
            {
                assertTrue(listener.awaitHandled(first.append("old", Codec.utf8()).get(), Bus.LONG));
            }
            try (SynodNode second = SynodNode.builder(0, members, directory.resolve("second")).start())
            {
                assertThrows(SynodException.class, () -> listener.awaitCaughtUp(Bus.LONG));
                assertEquals(Reason.CLUSTER_REPLACED, Causes.reasonOf(Bus.failureOf(listener.completion())));
                assertThrows(SynodException.class, () -> listener.awaitCaughtUp(Bus.LONG));
                assertThrows(SynodException.class, () -> listener.awaitHandled(1, Bus.LONG));
                assertInstanceOf(SynodException.class, Bus.failureOf(listener.lag()));
            }
        }
    }

    @Test
    void aConditionOfAReplacedLogNeverHolds() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        final Append sale = Append.to("stock.17", "-5", Codec.utf8());
        try (SynodClient old = SynodClient.builder(members).connect())
        {
            final LogPosition seen;
            try (SynodNode first = SynodNode.builder(0, members, directory.resolve("first")).start())
            {
                seen = positionAfter(old, first.publish(Append.to("stock.17", "5", Codec.utf8())).get());
            }
            try (SynodNode second = SynodNode.builder(0, members, directory.resolve("second")).start())
            {
                final LogPosition current = positionAfter(second, second.append("other", Codec.utf8()).get());
                assertEquals(seen.nextSequence(), current.nextSequence());
                assertEquals(Reason.CLUSTER_REPLACED, refusalOf(old, sale.unlessSubjectAfter(1)));
                assertEquals(Reason.CLUSTER_REPLACED, refusalOf(old, sale.unlessAnyAfter(1)));
                assertEquals(Reason.INVALID_POSITION, refusalOf(old, sale.unlessSubjectAfter(seen)));
                assertEquals(Reason.INVALID_POSITION, refusalOf(second, sale.unlessAnyAfter(seen)));

                assertEquals(2, old.publish(Append.all(List.of(sale, sale)).unlessSubjectAfter(current)).get());
                assertEquals(Reason.CONFLICT, refusalOf(old, sale.unlessSubjectAfter(current)));
                assertEquals(4, old.publish(Append.to("new", "", Codec.utf8()).unlessSubjectAfter(0)).get());
                final List<String> read = new ArrayList<>();
                try (Listener all = second.listen(
                    Start.sequence(2), Codec.utf8(), each -> read.add(each.subject() + "=" + each.value())))
                {
                    assertTrue(all.awaitCaughtUp(Bus.LONG));
                }
                assertEquals(List.of("stock.17=-5", "stock.17=-5", "new="), read);
            }
        }
    }

    private static Reason refusalOf(final OrderedLog log, final Append append) throws InterruptedException
    {
        return Causes.reasonOf(Bus.failureOf(log.publish(append)));
    }

    @Test
    void listenersWithoutAMajorityAreNeitherServedNorHealthy() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 2, null);
            SynodClient client = SynodClient.builder(cluster.members()).connect())
        {
            final long last = client.append("a", Codec.utf8()).get();
            final List<Listener> all = new ArrayList<>();
            for (final OrderedLog log : List.of(cluster.node(0), client))
            {
                all.add(log.listen(Start.beginning(), Bus.IGNORE));
                all.add(log.listen(log.getClass().getSimpleName(), Start.beginning(), Bus.IGNORE));
            }
            TestCluster.await("all are served", () -> all.stream().allMatch(Listener::isServed));

            cluster.stop(1);
            TestCluster.await("all are stalled", () -> all.stream().allMatch(each -> each.status().isStalled()));
            for (final Listener listener : all)
            {
                assertFalse(listener.isServed());
                assertFalse(listener.status().isHealthy());
                assertEquals(Reason.NO_LEADER, Causes.reasonOf(listener.status().cause().orElseThrow()));
                assertFalse(listener.awaitCaughtUp(Duration.ofMillis(10)));
                assertTrue(listener.awaitHandled(last, Bus.LONG));
            }

            cluster.start(1);
            TestCluster.await("all are served again",
                () -> all.stream().allMatch(each -> each.isServed() && each.status().isHealthy()));
        }
    }
}
