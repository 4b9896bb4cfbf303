// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Caller;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.services.runtime.ServiceRights;
import io.synod.services.runtime.StateQuota;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LargeStateTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int MIB = 1 << 20;
    /** Long enough to make the hash of a small state due. */
    private static final String PADDING = "p".repeat(70_000);

    public interface Blob
    {
        @Command
        void resize(int length, String padding);

        @Command
        void clear();
    }

    static final class State implements Blob
    {
        private byte[] bytes = {};
        private transient byte filler;

        @Override
        public void resize(final int length, final String padding)
        {
            bytes = new byte[length];
            Arrays.fill(bytes, filler);
        }

        @Override
        public void clear()
        {
            bytes = new byte[0];
        }
    }

    /** Services with different fillers get different states, which no response shows. */
    private static Service<State> service(final int filler)
    {
        return Service.of(Blob.class, () ->
        {
            final State state = new State();
            state.filler = (byte)filler;
            return state;
        });
    }

    private static String resize(final Host<?> host, final int length)
    {
        return host.command("{'resize':[" + length + ",'" + PADDING + "']}");
    }

    private static long digestWith(final int filler, final int length, final boolean isFormat2)
    {
        final Service<State> service = service(filler);
        resize(isFormat2 ? Host.active(service) : new Host<>(service).activateInFormat1(service), length);
        return service.digest();
    }

    @Test
    void onlyFormat2LeavesALargeStateOutOfTheDigest()
    {
        assertNotEquals(digestWith(1, 100, true), digestWith(2, 100, true));
        assertNotEquals(digestWith(1, MIB, false), digestWith(2, MIB, false));
        assertEquals(digestWith(1, MIB, true), digestWith(2, MIB, true));
    }

    @Test
    void aStateThatFewCommandsHaveMadeLargeIsSoonKnownAsSuch()
    {
        final Host<State> host = Host.active(service(0));
        for (int i = 0; i < 2; i++)
        {
            host.command("{'resize':[" + MIB + ",'']}");
            host.pass(Duration.ofSeconds(3));
        }
        assertTrue(host.service.serviceState().isLarge());
        assertThrows(CancellationException.class, () -> host.service.serviceState().hash(() ->
        {
            throw new CancellationException();
        }));
    }

    @Test
    void aStateThatApproachesTheHeapRaisesAnAlarmUntilItShrinks()
    {
        final Host<State> host = inHeap(Host.active(service(0).withHeapLimit(Long.MAX_VALUE)), 10 * MIB);
        resize(host, 4 * MIB);
        assertNull(measure(host), "there is no limit");
        assertTrue(host.service.limit().alarm().startsWith("a service's state takes about 4 MiB"));
        resize(host, 3 * MIB);
        measure(host);
        assertNull(host.service.limit().alarm());
    }

    private static byte[] measure(final Host<?> host)
    {
        host.service.serviceState().hash(() -> {});
        return host.service.limit().ownCommand();
    }

    @Test
    void aLimitHoldsForAllMembersSurvivesARestoreAndIgnoresLateOrders() throws IOException
    {
        final Host<State> host = Host.active(service(0).withHeapLimit(MIB, "clear"));
        final String earlier = "{'@once':['key',60000,{'resize':[1,'']}]}";
        assertEquals("", host.command(earlier));
        resize(host, 2 * MIB);
        final byte[] on = measure(host);
        host.command(on);

        final Host<State> unlimited = host.restoredAs(service(0));
        assertTrue(resize(unlimited, 1).contains("@full"));
        assertEquals("", unlimited.command(earlier), "a retry gets its first result");
        assertEquals("", unlimited.command("{'clear':[]}"));
        unlimited.command(measure(unlimited));
        unlimited.command(on);
        assertEquals("", resize(unlimited, 1));
    }

    private static <S> Host<S> inHeap(final Host<S> host, final long bytes)
    {
        host.service.limit().onStart(0, bytes);
        return host;
    }

    @Test
    void aNewServiceRejectsCommandsAboveAThirdOfTheHeapUntilItGetsMore() throws IOException
    {
        final Host<State> host = inHeap(Host.active(service(0)).restoredAs(service(0)), 10 * MIB);
        resize(host, 3 * MIB);
        assertNull(measure(host));
        resize(host, 4 * MIB);
        host.command(measure(host));
        assertTrue(resize(host, 5 * MIB).contains("raise -Xmx"));

        final Host<State> larger = inHeap(host.restoredAs(service(0)), 20 * MIB);
        larger.command(measure(larger));
        assertEquals("", resize(larger, 5 * MIB));
    }

    @Test
    void anUnshapedVersionHasTheDefaultLimit() throws IOException
    {
        final Host<State> older = new Host<>(service(0)).activateUnshaped(service(0));
        resize(older, 4 * MIB);
        assertNotNull(measure(inHeap(older.restoredAs(service(0)), 10 * MIB)));
    }

    @Test
    void clientsCannotSetALimitAndDamagedOrdersStopNothing()
    {
        final Host<State> host = Host.active(service(0));
        final byte[] order = StateQuota.orderOf(1, true, List.of("clear"));
        final byte[] sent = host.service.limit().authorize(
            new Caller("ann", "", true, true, false), new UnsafeBuffer(order), 0, order.length, why -> {}).byteArray();
        assertTrue(ServiceRights.isDenied(sent, sent.length));

        final Random random = new Random(1);
        for (int i = 0; i < 2000; i++)
        {
            final byte[] damaged = order.clone();
            damaged[random.nextInt(order.length)] = (byte)random.nextInt();
            assertNotNull(host.command(damaged));
        }
        assertEquals("", host.command("{'@limit':[99,false" + ",'a'".repeat(100_000) + "]}"));
        assertThrows(IllegalArgumentException.class, () -> service(0).withHeapLimit(MIB, "claer"));
    }

    @Test
    @Tag("slow")
    void aLeaderHandsOverForItsSnapshotAndFollowersEnforceTheLimitAndCompareHashes() throws Exception
    {
        final List<Service<State>> services = new CopyOnWriteArrayList<>();
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(3)::option).stateMachine(() ->
        {
            final Service<State> service = service(0).withHeapLimit(2 * MIB, "clear");
            services.add(service);
            return service;
        }).start())
        {
            final SynodClient client = cluster.newClient();
            final Blob blob = ServiceClient.of(Blob.class, client).withTimeout(PATIENCE).blocking();
            blob.resize(3 * MIB, PADDING);
            final long ballot = client.admin().leader(PATIENCE).orElseThrow().leaderBallot;
            await("the limit", () -> !tryResize(blob, 3 * MIB));
            await("the early snapshots", () -> client.admin().status(PATIENCE).stream()
                .allMatch(answer -> answer.status().log.snapshotSlot() > 0));
            assertNotEquals(ballot, client.admin().leader(PATIENCE).orElseThrow().leaderBallot);

            blob.clear();
            await("space", () -> tryResize(blob, MIB));

            IntStream.range(0, services.size()).forEach(i -> services.get(i).state().filler = (byte)i);
            await("the difference", () -> tryResize(blob, MIB) && IntStream.range(0, 3)
                .filter(id -> cluster.node(id).metrics().contains("{kind=\"states_differ\"} 1")).count() >= 2);
        }
    }

    @Test
    @Tag("slow")
    void twoMembersCompareTheirLargeStates() throws Exception
    {
        final AtomicInteger fillers = new AtomicInteger();
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(2)::option)
            .stateMachine(() -> service(fillers.incrementAndGet())).start())
        {
            final Blob blob = ServiceClient.of(Blob.class, cluster.newClient()).withTimeout(PATIENCE).blocking();
            blob.resize(MIB, PADDING);

            // Members that differ stop answering, so the commands that keep them hashing are only appended.
            final byte[] resize = Service.encode(Blob.class, service -> service.resize(MIB, ""));
            await("the difference", () -> cluster.node(0).append(resize).handle((sequence, ex) -> ex == null).join() &&
                IntStream.range(0, 2)
                .allMatch(id -> cluster.node(id).metrics().contains("{kind=\"states_differ\"} 1")));
        }
    }

    private static boolean tryResize(final Blob blob, final int length)
    {
        try
        {
            blob.resize(length, "");
            return true;
        }
        catch (final SynodException ex)
        {
            assertEquals(Reason.LIMIT_REACHED, ex.reason());
            return false;
        }
    }

    private static void await(final String what, final Callable<Boolean> isDone) throws Exception
    {
        final long startNs = System.nanoTime();
        while (!isDone.call())
        {
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), what);
            new SleepingMillisIdleStrategy(100).idle();
        }
    }
}
