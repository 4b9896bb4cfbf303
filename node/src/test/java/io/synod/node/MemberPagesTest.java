// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.StateTable;
import io.synod.journal.Durability;
import io.synod.protocol.ConfigException;
import io.synod.testkit.PrometheusRules;
import io.synod.transport.aeron.TransportConfig;
import io.synod.transport.client.MemberStatus;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.PageToken;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What a member tells over HTTP. */
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
@Tag("slow")
final class MemberPagesTest
{
    private static final String ANY_PORT = "127.0.0.1:0";
    private static final int COMMANDS = 200;
    private static final double QUICK_MS = 100;
    private static final int ATTEMPTS = 10;

    @TempDir
    private Path directory;

    static HttpResponse<String> get(final SynodNode node, final String path) throws Exception
    {
        final HttpRequest.Builder request = HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + node.httpPort() + path)).timeout(Duration.ofSeconds(20));
        // If all tests run with credentials, the page needs a token.
        final String file = TransportConfig.defaults().keys();
        if (!file.isEmpty())
        {
            final Keys keys = KeyFile.read(Path.of(file));
            request.header("Authorization", "Bearer " + PageToken.create(keys, Instant.now().plusSeconds(60)));
        }
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /**
     * Fails unless each path has a median below 100 ms, over one connection. On a machine with other work it is enough
     * that one of some attempts has that.
     */
    static void assertQuickReplies(final SynodNode node, final String when) throws Exception
    {
        final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        final Map<String, Double> mediansMs = new TreeMap<>();
        for (final String path : List.of("/livez", "/readyz", "/metrics", "/", "/cluster.json"))
        {
            final HttpRequest request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.httpPort() + path)).build();
            double medianMs = medianMs(client, request);
            for (int attempt = 1; attempt < ATTEMPTS && medianMs >= QUICK_MS; attempt++)
            {
                medianMs = medianMs(client, request);
            }
            mediansMs.put(path, medianMs);
        }
        final String figures = "ms for a reply " + when + ": " + mediansMs;
        System.out.println(figures);
        assertTrue(Collections.max(mediansMs.values()) < QUICK_MS, figures);
    }

    private static double medianMs(final HttpClient client, final HttpRequest request) throws Exception
    {
        final long[] timesNs = new long[5];
        for (int i = 0; i < timesNs.length; i++)
        {
            final long startNs = System.nanoTime();
            client.send(request, HttpResponse.BodyHandlers.discarding());
            timesNs[i] = System.nanoTime() - startNs;
        }
        Arrays.sort(timesNs);
        return TimeUnit.NANOSECONDS.toMicros(timesNs[timesNs.length / 2]) / 1000.0;
    }

    /** -1 if the metrics have no such sample. */
    static double sampleOf(final String metrics, final String sample)
    {
        return metrics.lines().filter(line -> line.startsWith(sample + ' '))
            .mapToDouble(line -> Double.parseDouble(line.substring(sample.length()))).findFirst().orElse(-1);
    }

    @Test
    void aMemberThatHasLostItsDirectoryIsNotReady() throws Exception
    {
        final Path home = directory.resolve("home");
        try (SynodNode node = SynodNode.builder(0, TestCluster.membersOn(TestCluster.freePorts(1)), home)
            .option("http", ANY_PORT).option("segmentLength", "4m").start())
        {
            awaitReadiness(node, "200 ");
            Files.move(home, directory.resolve("moved"));
            awaitReadiness(node, "503 the member has lost its data directory");
            Files.move(directory.resolve("moved"), home);
        }
    }

    private static void awaitReadiness(final SynodNode node, final String expected) throws Exception
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(50);
        final long deadlineNs = System.nanoTime() + TestCluster.DEADLINE_NS;
        HttpResponse<String> response = get(node, "/readyz");
        while (!(response.statusCode() + " " + response.body()).startsWith(expected))
        {
            assertTrue(System.nanoTime() - deadlineNs < 0, response.body());
            idle.idle();
            response = get(node, "/readyz");
        }
    }

    /** On a busy machine a member may stall at any time, and reports that instead of its readiness. */
    private static HttpResponse<String> readinessAfterStalls(final SynodNode node) throws Exception
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(50);
        final long deadlineNs = System.nanoTime() + TestCluster.DEADLINE_NS;
        HttpResponse<String> response = get(node, "/readyz");
        while ("the member is stalled\n".equals(response.body()) && System.nanoTime() - deadlineNs < 0)
        {
            idle.idle();
            response = get(node, "/readyz");
        }
        return response;
    }

    private static double value(final SynodNode node, final String sample)
    {
        try
        {
            return sampleOf(get(node, "/metrics").body(), sample);
        }
        catch (final Exception ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Test
    void metricsTellWhatHasHappenedByTheRulesOfPrometheus() throws Exception
    {
        try (TestCluster cluster = new TestCluster(directory, 3, null,
            config -> config.with(NodeOptions.DURABILITY, Durability.FLUSHED).with(NodeOptions.HTTP, ANY_PORT)))
        {
            assertTrue(cluster.node(0).awaitLeader(Duration.ofSeconds(30)));
            for (int i = 0; i < COMMANDS; i++)
            {
                cluster.node(0).append(new byte[10]).get(30, TimeUnit.SECONDS);
            }
            final int leaderId = cluster.node(0).leaderMemberId();
            final SynodNode leader = cluster.node(leaderId);
            TestCluster.await("all commands are measured",
                () -> value(leader, "synod_command_seconds_count") == COMMANDS);
            assertEquals(COMMANDS, value(leader, "synod_commands_total"));
            final int peer = (leaderId + 1) % 3;
            TestCluster.await("the rounds to a peer are measured",
                () -> value(leader, "synod_peer_round_seconds_count{peer=\"" + peer + "\"}") >= COMMANDS);
            TestCluster.await("the link to a peer is measured", () ->
                value(leader, "synod_link_round_trip_seconds{peer=\"" + peer + "\"}") > 0 &&
                value(leader, "synod_link_sent_bytes_total{peer=\"" + peer + "\"}") > COMMANDS);
            assertTrue(value(leader, "synod_link_receive_buffer_limit_bytes{peer=\"" + peer + "\"}") >= 0);
            assertTrue(value(cluster.node(peer), "synod_disk_force_seconds_count") > 0);
            assertEquals(1, value(leader, "synod_hears{peer=\"" + peer + "\"}"));
            assertEquals(1, value(leader, "synod_elections_total{cause=\"no_leader\"}"));
            PrometheusRules.check(get(leader, "/metrics").body());
            PrometheusRules.check(get(cluster.node(peer), "/metrics").body());
            assertEquals("ok\n", get(leader, "/livez").body());
            assertEquals("ok\n", readinessAfterStalls(leader).body());
        }
    }

    @Test
    void statusAndMetricsTellTheSameNumbers() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        try (SynodNode node = SynodNode.builder(0, members, directory).start();
            ClusterAdmin admin = node.clientConfig().connectAdmin())
        {
            assertTrue(node.awaitLeader(Duration.ofSeconds(30)));
            for (int i = 0; i < COMMANDS; i++)
            {
                node.append(new byte[10]).get(30, TimeUnit.SECONDS);
            }
            final MemberStatus status = admin.leader(Duration.ofSeconds(30)).orElseThrow();
            // No wait: whatever a status has told, the metrics have by then.
            final String metrics = node.metrics();
            assertEquals(COMMANDS, status.commands);
            assertEquals(COMMANDS, status.decidedSequence);
            Map.<String, Number>of(
                "synod_role", status.role,
                "synod_promised_ballot", status.promisedBallot,
                "synod_accepted_through", status.acceptedThrough,
                "synod_decided_through", status.decidedThrough,
                "synod_decided_sequence", status.decidedSequence,
                "synod_campaigns_total", status.campaigns,
                "synod_commands_total", status.commands,
                "synod_connections", status.connections,
                "synod_sessions", status.sessions,
                "synod_first_sequence", status.log.firstSequence())
                .forEach((sample, told) -> assertEquals(told.doubleValue(), sampleOf(metrics, sample), sample));
        }
    }

    @Test
    void repliesWhileTheReplicasThreadStandsStill() throws Exception
    {
        final CountDownLatch release = new CountDownLatch(1);
        final CompletableFuture<Void> held = new CompletableFuture<>();
        final ReplicatedStateMachine machine = new ReplicatedStateMachine()
        {
            @Override
            public boolean isShort(final Command command)
            {
                return true;
            }

            @Override
            public void onCommand(final Command command, final Reply reply)
            {
                if (Thread.currentThread().getName().startsWith("synod-replica"))
                {
                    held.complete(null);
                    TestCluster.await(release);
                }
            }
        };
        try (TestCluster cluster = new TestCluster(
            directory, 1, i -> machine, config -> config.with(NodeOptions.HTTP, ANY_PORT)))
        {
            final SynodNode node = cluster.node(0);
            CompletableFuture<?> append;
            try
            {
                // The applier's thread may take a short command first.
                do
                {
                    append = node.append(new byte[1]);
                    CompletableFuture.anyOf(append, held).get(30, TimeUnit.SECONDS);
                }
                while (!held.isDone());
                TestCluster.await("the thread stands still", () -> value(node, "synod_stalled_seconds") > 1);
                final HttpResponse<String> ready = get(node, "/readyz");
                assertEquals(503, ready.statusCode());
                assertEquals("the member is stalled\n", ready.body());
                assertEquals(200, get(node, "/livez").statusCode());
            }
            finally
            {
                release.countDown();
            }
            append.get(30, TimeUnit.SECONDS);
        }
    }

    /** Applies commands when it may, and shows how many. */
    private record Counter(CountDownLatch release, List<Long> applied) implements ReplicatedStateMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            try
            {
                release.await();
            }
            catch (final InterruptedException ex)
            {
                Thread.currentThread().interrupt();
            }
            applied.add(command.sequence());
        }

        @Override
        public List<StateTable> tables()
        {
            return List.of(new StateTable("Commands", List.of("applied"), List.of(List.of("" + applied.size())), "!"));
        }
    }

    @Test
    void isReadyWhenTheStateMachineHasWhatWasDecided() throws Exception
    {
        final CountDownLatch release = new CountDownLatch(1);
        final Deque<CountDownLatch> starts = new ArrayDeque<>(List.of(new CountDownLatch(0), release));
        try (TestCluster cluster = new TestCluster(directory, 1, i -> new Counter(starts.pop(), new ArrayList<>()),
            config -> config.with(NodeOptions.HTTP, ANY_PORT)))
        {
            for (int i = 0; i < 3; i++)
            {
                cluster.node(0).append(new byte[1]).get(30, TimeUnit.SECONDS);
            }
            TestCluster.await("ready", () -> value(cluster.node(0), "synod_caught_up") == 1);
            assertEquals(200, readinessAfterStalls(cluster.node(0)).statusCode());
            TestCluster.await("the page shows the state", () -> tells(cluster.node(0), "\"rows\":[[\"3\"]]"));

            cluster.stop(0);
            cluster.start(0);
            assertTrue(cluster.node(0).awaitLeader(Duration.ofSeconds(30)));
            final HttpResponse<String> ready = readinessAfterStalls(cluster.node(0));
            release.countDown();
            assertEquals(503, ready.statusCode());
            assertEquals("the member has not caught up yet: stopping another member now could cost the majority\n",
                ready.body());
            TestCluster.await("ready again", () -> value(cluster.node(0), "synod_caught_up") == 1);
        }
    }

    /** Whether the page has a text now. */
    private static boolean tells(final SynodNode node, final String text)
    {
        try
        {
            return get(node, "/cluster.json").body().contains(text);
        }
        catch (final Exception ex)
        {
            throw new AssertionError(ex);
        }
    }

    @Test
    void saysForWhomAMemberWaits() throws Exception
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(2));
        final SynodNode node = SynodNode.builder(0, members, directory.resolve("0")).http(ANY_PORT).start();
        try (node)
        {
            assertEquals("the member is waiting for member 1\n", get(node, "/readyz").body());
            assertEquals(200, get(node, "/livez").statusCode());
            PrometheusRules.check(get(node, "/metrics").body());
            assertQuickReplies(node, "without a leader");
            assertEquals(404, get(node, "/etc/passwd").statusCode());
        }
        assertThrows(ConnectException.class, () -> get(node, "/livez"));
    }

    @Test
    void aPortInUseIsNamedBeforeAnythingIsMade() throws IOException
    {
        final String members = TestCluster.membersOn(TestCluster.freePorts(1));
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            final String address = "127.0.0.1:" + other.getLocalPort();
            final NodeBuilder builder = SynodNode.builder(0, members, directory.resolve("0")).http(address);
            final ConfigException refused = assertThrows(ConfigException.class, builder::start);
            assertEquals("http=" + address + " cannot be used: Address already in use. Choose a free port on one " +
                "of this machine's addresses, or stop the process that listens there", refused.getMessage());
            assertFalse(Files.exists(directory.resolve("0")));
            assertEquals("http=9190 must be an address and a port, as in 127.0.0.1:9190",
                assertThrows(ConfigException.class, builder.http("9190")::start).getMessage());
        }
    }
}
