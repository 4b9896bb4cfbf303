// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Start;
import io.synod.Subscription;
import io.synod.transport.aeron.DriverMode;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.aeron.TransportDriver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Many clients read from one member, and one of them never does: neither the others nor those that append notice. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long-node")
@Tag("alone")
@Tag("slow")
final class SubscribersTest
{
    private static final int SUBSCRIPTIONS = 50;
    /** Commands a second; 0 for as many as the cluster takes: then readers and members share the processors. */
    private static final int PACE = Integer.getInteger("synod.pace", 1000);
    private static final int MAX_IN_FLIGHT = 1024;
    private static final int LENGTH = 64;
    private static final long TURN_NS = Boolean.getBoolean("synod.long") ? 20_000_000_000L : 2_000_000_000L;
    private static final double MIN_RATIO = 0.7;
    private static final int MAX_TURNS = 4;
    private static final int LIMIT = 100;
    /** Nobody is stuck who reads so many more within the deadline. */
    private static final long STEP = 10_000;

    @TempDir
    private Path directory;

    @BeforeAll
    static void isLeftOutInShortForm()
    {
        Assumptions.assumeFalse(Boolean.getBoolean("synod.short"), "no other JVM changes this much");
    }

    @Test
    void oneThatNeverReadsHoldsUpNobody()
    {
        // given: one media driver for all of these clients, as a machine with many of them has it
        final TransportConfig transport = TransportConfig.defaults().withCommandsTermLength(256 << 10);
        try (ProcessCluster cluster = ProcessCluster.start(directory, 3);
            Load load =
                new Load(SynodClient.builder(cluster.members()).config()).with(MAX_IN_FLIGHT, PACE, LENGTH).start();
            TransportDriver driver = TransportDriver.launch(
                transport.withDriverMode(DriverMode.SHARED), error ->
                {
                    // What went wrong shows in what is read.
                }))
        {
            load.mark();
            ProcessCluster.await("the session is answered", load::isEachAckedSinceMark);
            final double rateAlone = load.rate(TURN_NS);
            final ClientConfig config = SynodClient.builder(cluster.member(cluster.follower())).config()
                .withTransport(transport.withSharedDriver(driver.directory()));
            try (Readers readers = new Readers(config))
            {
                readers.awaitAllServed();
                final double rateWith = bestRate(load, readers, MIN_RATIO * rateAlone);
                load.settle();
                final long length = cluster.awaitEven(load);
                final long behind = length - readers.poll();
                final long settledNs = System.nanoTime();
                awaitThrough(length, "all but one", readers::poll);
                final double lateSeconds = (System.nanoTime() - settledNs) / 1e9;
                readers.checkSilent(length);
                System.out.printf("%d subscriptions, one never polled, at %s: %.0f commands/s without, %.0f with " +
                    "them; %d behind at the end, even after %.1f s, %d commands%n", SUBSCRIPTIONS,
                    PACE > 0 ? PACE + " commands/s" : "full speed", rateAlone, rateWith, behind, lateSeconds, length);
                assertTrue(PACE == 0 || rateWith > MIN_RATIO * rateAlone, () -> rateWith + " after " + rateAlone);
            }
            Orders.check(cluster, load);
        }
    }

    /** A stall of the machine spoils one turn, but a subscriber that holds up the load spoils them all. */
    private static double bestRate(final Load load, final Readers readers, final double enough)
    {
        double rate = load.rate(TURN_NS, readers::poll);
        for (int turn = 1; turn < MAX_TURNS && PACE > 0 && rate <= enough; turn++)
        {
            rate = load.rate(TURN_NS, readers::poll);
        }
        return rate;
    }

    /** However much there is to read, no step of it takes longer than the deadline. */
    private static void awaitThrough(final long length, final String who, final LongSupplier readThrough)
    {
        for (long through = readThrough.getAsLong(); through < length; through = readThrough.getAsLong())
        {
            final long next = Math.min(length, through + STEP);
            ProcessCluster.await(who + ": read through " + next + " of " + length, () ->
                readThrough.getAsLong() >= next);
        }
    }

    /** All of one member's; the first reads nothing after it was served once. */
    private static final class Readers implements AutoCloseable
    {
        private final List<Subscription> subscriptions = new ArrayList<>();
        private final SynodClient client;
        /** A separate client, so that the silent subscription has its own stream, which fills up. */
        private final SynodClient silentClient;

        private Readers(final ClientConfig config)
        {
            client = config.connect();
            silentClient = config.connect();
            for (int i = 0; i < SUBSCRIPTIONS; i++)
            {
                final long[] last = { 0 };
                final SynodClient owner = i == 0 ? silentClient : client;
                subscriptions.add(
                    owner.subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) ->
                {
                    assertEquals(++last[0], sequence);
                    assertEquals(last[0], LoadSession.numberOf(buffer.getLong(offset)));
                }));
            }
        }

        private void awaitAllServed()
        {
            ProcessCluster.await(() -> served() + " are served, and not all", () ->
            {
                poll();
                subscriptions.get(0).poll(1);
                return served() == SUBSCRIPTIONS;
            });
        }

        private long served()
        {
            return subscriptions.stream().filter(subscription -> subscription.nextSequence() > 1).count();
        }

        /** The least that any but the first has read through. */
        private long poll()
        {
            long least = Long.MAX_VALUE;
            for (int i = 1; i < SUBSCRIPTIONS; i++)
            {
                subscriptions.get(i).poll(LIMIT);
                least = Math.min(least, subscriptions.get(i).nextSequence() - 1);
            }
            return least;
        }

        /** It stands where it stood: its turn comes, when it reads again. */
        private void checkSilent(final long length)
        {
            final Subscription silent = subscriptions.get(0);
            assertTrue(silent.nextSequence() <= length, () -> silent.nextSequence() + " is behind " + length);
            awaitThrough(length, "the silent one", () ->
            {
                silent.poll(LIMIT);
                return silent.nextSequence() - 1;
            });
        }

        @Override
        public void close()
        {
            CloseHelper.closeAll(client, silentClient);
        }
    }
}
