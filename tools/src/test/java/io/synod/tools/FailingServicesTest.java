// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.IoUtil;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.failure.Reason;
import io.synod.node.SynodClient;
import io.synod.services.Command;
import io.synod.services.ManualState;
import io.synod.services.Migration;
import io.synod.services.Query;
import io.synod.services.Service;
import io.synod.services.ServiceClient;
import io.synod.simulator.workload.VersionedHash;
import io.synod.support.Causes;
import io.synod.testing.LocalCluster;
import io.synod.testkit.LoopbackPorts;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What operators see and do when a service fails, on the main log and on a named log. */
@Tag("slow")
@SuppressWarnings("try") // A Release only has to be closed.
final class FailingServicesTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final long BAD = 1000;

    public interface Counter
    {
        @Command
        long add(long amount);

        @Query
        long sum();
    }

    /** Cannot write a negative sum. */
    public static class Sum implements Counter, ManualState
    {
        private final LongConsumer trap;
        private long sum;

        /** {@code trap} gets each amount after it was added, and 0 for a query. */
        Sum(final LongConsumer trap)
        {
            this.trap = trap;
        }

        @Override
        public long sum()
        {
            trap.accept(0);
            return sum;
        }

        @Override
        public long add(final long amount)
        {
            sum += amount;
            trap.accept(amount);
            return sum;
        }

        @Override
        public boolean needsTrialRestore()
        {
            return false;
        }

        @Override
        public ReplicatedStateMachine.Snapshot snapshot()
        {
            final long copy = sum;
            return out ->
            {
                if (copy < 0)
                {
                    throw new IOException("Sum.sum is negative");
                }
                new DataOutputStream(out).writeLong(copy);
            };
        }

        @Override
        public void restore(final InputStream in) throws IOException
        {
            sum = new DataInputStream(in).readLong();
        }

        @Override
        public long digest()
        {
            return sum;
        }
    }

    /** Takes no snapshot, so that a restored member must replay the bad command. */
    private static final class Replayed extends Sum
    {
        Replayed(final Phaser allMembers)
        {
            super(failingWith(allMembers));
        }

        @Override
        public ReplicatedStateMachine.Snapshot snapshot()
        {
            throw new UnsupportedOperationException();
        }
    }

    /** If two members stopped at once, the third might never learn that the command was decided. */
    private static LongConsumer failingWith(final Phaser allMembers)
    {
        return amount ->
        {
            if (amount == BAD)
            {
                allMembers.arriveAndAwaitAdvance();
                throw new StackOverflowError();
            }
        };
    }

    private record Kind(String name, Supplier<ReplicatedStateMachine> factory) implements MachineKind
    {
        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return factory.get();
        }
    }

    private static Supplier<ReplicatedStateMachine> sums(final LongConsumer trap)
    {
        return () -> Service.of(Counter.class, () -> new Sum(trap));
    }

    private static Future<?> sendBadCommand(final OrderedLog log)
    {
        assertEquals(1, counterOf(log).add(1));
        return ServiceClient.of(Counter.class, log).withTimeout(PATIENCE).call(counter -> counter.add(BAD));
    }

    private static void assertSkipped(final Future<?> call, final OrderedLog log)
    {
        final Throwable failure =
            assertThrows(ExecutionException.class, () -> call.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        assertEquals(Reason.SKIPPED, Causes.reasonOf(failure), failure::toString);
        assertEquals(2, counterOf(log).add(1));
    }

    private static LocalCluster start(final int size, final Supplier<ReplicatedStateMachine> factory)
    {
        return builder(size, factory).start();
    }

    private static LocalCluster.Builder builder(final int size, final Supplier<ReplicatedStateMachine> factory)
    {
        return Steady.of(LocalCluster.builder(size)::option).stateMachine(factory)
            .machineKind(new Kind("counter", factory));
    }

    private static OrderedLog createNamed(final LocalCluster cluster, final SynodClient client)
    {
        client.logs().create("named", LogOptions.defaults().withReplicas(cluster.size()).withMachine("counter")).join();
        return client.log("named");
    }

    private static Counter counterOf(final OrderedLog log)
    {
        return ServiceClient.of(Counter.class, log).withTimeout(PATIENCE).blocking();
    }

    /** Returns the exit code, followed by the output. */
    private static String synod(final LocalCluster cluster, final String command)
    {
        return MachineVersionsTest.synod((command + " --members " + cluster.members()).split(" ", -1));
    }

    private static void awaitOutput(final LocalCluster cluster, final String command, final String... patterns)
    {
        final long startNs = System.nanoTime();
        while (true)
        {
            final String out = synod(cluster, command);
            if (Stream.of(patterns).allMatch(pattern -> Pattern.compile(pattern).matcher(out).find()))
            {
                return;
            }
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), out);
            new SleepingMillisIdleStrategy(500).idle();
        }
    }

    @Test
    void anEarlySnapshotThatFailsFailsDoctorReadinessAndThePageUntilOneSucceeds() throws IOException
    {
        final String http = "127.0.0.1:" + LoopbackPorts.find(1)[0];
        try (LocalCluster cluster = builder(1, sums(amount -> {})).option("http", http).start())
        {
            final SynodClient client = cluster.newClient();
            final List<Counter> counters = List.of(counterOf(client), counterOf(createNamed(cluster, client)));
            counters.forEach(counter -> counter.add(-1));
            awaitOutput(cluster, "doctor", "^1 ", "(?m)member 0 .*snapshots.*: Sum.sum is negative",
                "log named: alarm.*Sum.sum is negative");
            assertTrue(cluster.node(0).metrics().contains("synod_alarm{kind=\"snapshot_unrestorable\"} 1"));
            assertEquals(503, readiness(http));
            assertOnlyLocalViewersSee(http, "has snapshots that cannot be", "Sum.sum is negative");

            // The next snapshot is due when the log has ten times as many commands.
            IntStream.range(0, 9).forEach(i -> counters.forEach(counter -> counter.add(1)));
            awaitOutput(cluster, "doctor", "^0 ");
            assertEquals(200, readiness(http));
        }
    }

    public interface Names
    {
        @Command
        int toggle(String name);
    }

    private static final class ExactNames implements Names
    {
        private final Set<String> names = new TreeSet<>();

        @Override
        public int toggle(final String name)
        {
            return names.add(name) || names.remove(name) ? names.size() : 0;
        }
    }

    private static final class FoldedNames implements Names
    {
        private final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

        @Override
        public int toggle(final String name)
        {
            return names.add(name) || names.remove(name) ? -names.size() : 0;
        }
    }

    @Test
    void aMigrationThatFailsIsNotActivatedUntilTheDataIsCorrected()
    {
        final AtomicBoolean isDeployed = new AtomicBoolean();
        final Supplier<ReplicatedStateMachine> code = () -> !isDeployed.get() ?
            Service.of(Names.class, ExactNames::new) : Service.of(Names.class, FoldedNames::new).withVersion(2)
            .replacing(Service.of(Names.class, ExactNames::new), new Migration());
        try (LocalCluster cluster = start(3, code))
        {
            final SynodClient client = cluster.newClient();
            final List<Names> logs = Stream.of(client, createNamed(cluster, client))
                .map(log -> ServiceClient.of(Names.class, log).withTimeout(PATIENCE).blocking()).toList();
            logs.forEach(names -> assertEquals(3, names.toggle("ann") + names.toggle("Ann")));
            isDeployed.set(true);

            cluster.restart(2);
            awaitOutput(cluster, "doctor", "^1 ", "member 2 cannot migrate.*names.*keys are equal",
                "log named: migration fails.*keys are equal", "can still be rolled back");
            cluster.restart(1);
            cluster.restart(0);
            awaitOutput(cluster, "activate --timeout 30s", "^1 .*a trial migration has failed.*keys are equal");
            awaitOutput(cluster, "log describe named", "not active yet: a trial migration has failed");
            logs.forEach(names -> assertEquals(3, names.toggle("bob")));

            logs.forEach(names -> assertEquals(2, names.toggle("Ann")));
            awaitOutput(cluster, "status", "version 2 is active");
            awaitOutput(cluster, "log describe named", "version 2 is active");
            logs.forEach(names -> assertEquals(-1, names.toggle("BOB")));
            awaitOutput(cluster, "doctor", "^0 ");
        }
    }

    private static HttpURLConnection open(final String http, final String path) throws IOException
    {
        return (HttpURLConnection)URI.create("http://" + http + path).toURL().openConnection(Proxy.NO_PROXY);
    }

    /** Waits until the status page has a finding. Its cause must be hidden from a viewer behind a proxy. */
    private static void assertOnlyLocalViewersSee(final String http, final String finding, final String cause)
        throws IOException
    {
        final long startNs = System.nanoTime();
        while (!page(open(http, "/cluster.json")).contains(cause))
        {
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), cause);
            new SleepingMillisIdleStrategy(500).idle();
        }
        final HttpURLConnection proxied = open(http, "/cluster.json");
        proxied.setRequestProperty("X-Forwarded-For", "127.0.0.2");
        final String page = page(proxied);
        assertTrue(page.contains(finding) && !page.contains(cause), page);
    }

    private static String page(final HttpURLConnection request) throws IOException
    {
        try (InputStream body = request.getInputStream())
        {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static int readiness(final String http) throws IOException
    {
        final HttpURLConnection probe = open(http, "/readyz");
        try
        {
            return probe.getResponseCode();
        }
        finally
        {
            probe.disconnect();
        }
    }

    @Test
    void oneCommandSkipsAnErrorOnMembersThatHaveStoppedOrAreDown() throws Exception
    {
        final Phaser allMembers = new Phaser(3);
        try (LocalCluster cluster = start(3, sums(failingWith(allMembers))))
        {
            final SynodClient client = cluster.newClient();
            final OrderedLog named = createNamed(cluster, client);
            final Future<?> inNamed = sendBadCommand(named);
            awaitOutput(cluster, "doctor", "replica stopped, seen by members 0, 1, 2.*StackOverflowError at command 2");
            awaitOutput(cluster, "skip 2 --log named", "^0 command 2 is skipped on members 0, 1, 2");
            assertSkipped(inNamed, named);
            awaitOutput(cluster, "skip 3 --log named", "^1 .*not skipped: it was applied on");

            final CountDownLatch stopped = new CountDownLatch(3);
            IntStream.range(0, 3).forEach(id -> cluster.node(id).onFault(stopped::countDown));
            final Future<?> inMain = sendBadCommand(client);
            assertTrue(stopped.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            allMembers.forceTermination();
            IntStream.range(0, 3).forEach(cluster::stop);
            final FutureTask<String> skip = new FutureTask<>(() -> synod(cluster, "skip 2 --timeout 60s"));
            new Thread(skip).start();
            IntStream.range(0, 2).forEach(cluster::restart);
            assertEquals("0 command 2 is skipped on members 0, 1; any other member will follow", skip.get().strip());
            assertSkipped(inMain, client);

            cluster.restart(2);
            awaitOutput(cluster, "doctor", "^0 ");
            assertTrue(Files.readString(cluster.directory(2).resolve("skipped")).startsWith("command 2 in slot"));
        }
    }

    @Test
    @Tag("release")
    void aRestoredClusterSkipsWhatItsBackupHasSkipped(@TempDir final Path directory) throws Exception
    {
        final Path backup = directory.resolve("backup");
        final Phaser allMembers = new Phaser(3);
        try (LocalCluster cluster = start(3, () -> Service.of(Counter.class, () -> new Replayed(allMembers))))
        {
            final SynodClient client = cluster.newClient();
            final OrderedLog named = createNamed(cluster, client);
            final Future<?> inNamed = sendBadCommand(named);
            awaitOutput(cluster, "skip 2 --log named", "^0 command 2 is skipped on members 0, 1, 2");
            assertSkipped(inNamed, named);

            final CountDownLatch stopped = new CountDownLatch(3);
            IntStream.range(0, 3).forEach(id -> cluster.node(id).onFault(stopped::countDown));
            final Future<?> inMain = sendBadCommand(client);
            assertTrue(stopped.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
            allMembers.forceTermination();
            IntStream.range(0, 3).forEach(cluster::stop);
            final FutureTask<String> skip = new FutureTask<>(() -> synod(cluster, "skip 2 --timeout 60s"));
            new Thread(skip).start();
            IntStream.range(0, 3).forEach(cluster::restart);
            assertTrue(skip.get().startsWith("0 "), skip.get());
            assertSkipped(inMain, client);
            awaitOutput(cluster, "backup " + backup, "^0 ");

            client.close();
            IntStream.range(0, 3).forEach(cluster::stop);
            for (int id = 0; id < 3; id++)
            {
                IoUtil.delete(cluster.directory(id).toFile(), false);
                final String out = synod(cluster, "restore " + backup + " --set segmentLength=16m --id " + id +
                    " --dir " + cluster.directory(id));
                assertTrue(out.startsWith("0 "), out);
            }
            IntStream.range(0, 3).forEach(cluster::restart);
            final SynodClient restored = cluster.newClient();
            assertEquals(3, counterOf(restored).add(1));
            assertEquals(3, counterOf(restored.log("named")).add(1));
        }
    }

    @Test
    void anEndlessCommandIsNamedAndSkipped() throws Exception
    {
        final CompletableFuture<Void> never = new CompletableFuture<>();
        try (LocalCluster cluster = start(1, sums(amount -> blockIf(amount == BAD, never)));
            Release release = () -> never.complete(null))
        {
            final SynodClient client = cluster.newClient();
            final OrderedLog named = createNamed(cluster, client);
            final Future<?> inNamed = sendBadCommand(named);
            final Future<?> inMain = sendBadCommand(client);
            awaitOutput(cluster, "doctor", "member 0 has a stuck.* at command 2, onC",
                "log named: .* at command 2, onC");
            awaitOutput(cluster, "skip 2 --log named", "^0 ");
            assertSkipped(inNamed, named);

            awaitOutput(cluster, "skip 2", "^0 ", "now restart member 0");
            final CountDownLatch stopped = new CountDownLatch(1);
            cluster.node(0).onFault(stopped::countDown);
            never.complete(null);
            assertTrue(stopped.await(PATIENCE.toSeconds(), TimeUnit.SECONDS), "the call has changed the state");
            cluster.restart(0);
            assertSkipped(inMain, client);
        }
    }

    @Test
    void aBlockingQueryStopsOnlyOneMember()
    {
        final CompletableFuture<Void> never = new CompletableFuture<>();
        final AtomicInteger queries = new AtomicInteger();
        final LongConsumer trap = amount -> blockIf(amount == 0 && queries.incrementAndGet() > 0, never);
        try (LocalCluster cluster = start(3, sums(trap)); Release release = () -> never.complete(null))
        {
            final SynodClient client = cluster.newClient();
            final List<OrderedLog> logs = List.of(client, createNamed(cluster, client));
            logs.forEach(log -> counterOf(log).add(1));
            final byte[] query = Service.encode(Counter.class, Counter::sum);
            final List<CompletableFuture<byte[]>> blocked =
                logs.stream().map(log -> log.queryAsync(query, Consistency.LINEARIZABLE)).toList();
            awaitOutput(cluster, "doctor", "has a stuck.*onQuery", "log named: .*onQuery");
            assertEquals(2, queries.get());
            logs.forEach(log -> assertEquals(2, counterOf(log).add(1)));
            assertFalse(blocked.stream().anyMatch(Future::isDone));
        }
    }

    @Test
    void logsWhoseStateMachinesBlockAtStartupAreNamedAndDelayNoOtherForLong()
    {
        final CompletableFuture<Void> never = new CompletableFuture<>();
        final Supplier<ReplicatedStateMachine> blockingCreate = () ->
        {
            never.join();
            return null;
        };
        final Supplier<ReplicatedStateMachine> blockingStart = () -> new VersionedHash(1)
        {
            @Override
            public void onStart(final Timers timers)
            {
                never.join();
            }
        };
        try (LocalCluster cluster = LocalCluster.builder(1).machineKind(new Kind("counter", sums(amount -> {})))
            .machineKind(new Kind("a", blockingCreate)).machineKind(new Kind("b", blockingStart)).start())
        {
            final SynodClient client = cluster.newClient();
            for (final String name : List.of("a", "b1", "b2", "b3"))
            {
                final Future<?> unused =
                    client.logs().create(name, LogOptions.defaults().withReplicas(1).withMachine(name.substring(0, 1)));
            }
            awaitOutput(cluster, "doctor", "log a: .*create of the kind 'a' has not returned.*also b1, b2, b3");
            assertEquals(1, counterOf(createNamed(cluster, client)).add(1));
            client.logs().drop("a").join();
            awaitOutput(cluster, "doctor", "log b1: .*onStart of the state machine has not returned");
        }
        finally
        {
            never.complete(null);
        }
    }

    /** Lets blocked calls return, so that their cluster can be closed. */
    private interface Release extends AutoCloseable
    {
        @Override
        void close();
    }

    private static void blockIf(final boolean isBad, final CompletableFuture<Void> until)
    {
        if (isBad)
        {
            until.join();
        }
    }
}
