// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogInfo;
import io.synod.LogOptions;
import io.synod.diagnosis.Diagnosis;
import io.synod.diagnosis.Probes;
import io.synod.node.ClusterAdmin;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What operators see of the named logs of a real cluster, and how they move leaders. */
@Tag("slow")
@Tag("once")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
final class NamedLogsMonitoringTest
{
    private static final int PARTITIONS = 12;
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final SynodNode[] NODES = new SynodNode[3];

    @TempDir
    private static Path directory;
    private static String members;
    private static List<String> httpAddresses;
    private static SynodClient client;

    @BeforeAll
    static void startAll() throws Exception
    {
        members = FreePorts.members(NODES.length);
        httpAddresses = Stream.of(FreePorts.members(NODES.length).split(","))
            .map(member -> member.replaceFirst(".*=", "")).toList();
        IntStream.range(0, NODES.length).forEach(NamedLogsMonitoringTest::start);
        client = SynodClient.builder(members).connect();
        awaitReady();
        expect(0, "topic create orders --timeout 2min --partitions " + PARTITIONS);
        expect(0, "log create events --timeout 2min");
        await("all logs have three replicas", NamedLogsMonitoringTest::areAllLive);
    }

    @AfterAll
    static void stopAll()
    {
        CloseHelper.close(client);
        CloseHelper.closeAll(NODES);
    }

    private static Path home(final int id)
    {
        return directory.resolve("member" + id);
    }

    private static void start(final int id)
    {
        NODES[id] = Steady.of(SynodNode.builder(id, members, home(id))::option).namedLogs().http(httpAddresses.get(id))
            .option("durability", "WRITTEN").option("segmentLength", "4m").option("autoReplace", "true")
            .option("zone", "zone" + id).option("timing.handOverTimeout", "5s").start();
    }

    private static void await(final String what, final Callable<Boolean> condition) throws Exception
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(20);
        final long startNs = System.nanoTime();
        while (!condition.call())
        {
            assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), "timed out waiting until " + what);
            idle.idle();
        }
    }

    private static HttpResponse<String> get(final int id, final String path) throws Exception
    {
        final URI uri = URI.create("http://" + httpAddresses.get(id) + path);
        return HTTP.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static boolean isReady(final int id) throws Exception
    {
        return get(id, "/readyz").statusCode() == 200;
    }

    private static void awaitReady() throws Exception
    {
        await("all members are ready", () -> isReady(0) && isReady(1) && isReady(2));
    }

    private static boolean areAllLive() throws Exception
    {
        return client.logs().list("").get().stream()
            .allMatch(log -> log.state() == LogInfo.State.LIVE && log.replicas().size() == NODES.length);
    }

    private static void expect(final int exitCode, final String command, final String... texts)
    {
        run(Duration.ZERO, exitCode, command, texts);
    }

    /** Repeats a command, because reports lag, and a member on a busy machine may respond too late. */
    private static String awaitOutput(final int exitCode, final String command, final String... texts)
    {
        return run(PATIENCE, exitCode, command, texts);
    }

    private static String run(final Duration patience, final int exitCode, final String command, final String... texts)
    {
        final long startNs = System.nanoTime();
        while (true)
        {
            final long polledNs = System.nanoTime();
            final Run run = Processes.synod((command + " --members " + members).split(" "));
            final String output = (run.out() + run.err()).replaceAll(" +", " ");
            if (run.exitCode() == exitCode && Stream.of(texts).allMatch(output::contains))
            {
                return output;
            }
            assertTrue(System.nanoTime() - startNs < patience.toNanos(), command + ": " + run);
            Processes.pauseAfterPoll(polledNs);
        }
    }

    @Test
    void aWipedMemberIsNeitherReadyNorHealthyUntilItHasAllItsReplicas() throws Exception
    {
        final List<LogInfo> logs = client.logs().list("").get();
        NODES[2].close();
        IoUtil.delete(home(2).toFile(), false);
        start(2);

        await("member 2 is ready, and doctor finds nothing", () ->
        {
            final boolean isReady = isReady(2);
            assertEquals(List.of(), isReady ? missingOn(2, logs) : List.of(), "ready without these replicas");
            final List<ClusterAdmin.Answer> answers = client.admin().status(Duration.ofMillis(200));
            final boolean isHealthy = Diagnosis.of(answers, answers, Probes.NONE).isEmpty();
            assertEquals(List.of(), isHealthy ? missingOn(2, logs) : List.of(), "healthy without these replicas");
            return isReady && isHealthy;
        });
        assertTrue(areAllLive(), "ready, although logs lack a voter");
    }

    @Test
    void aTopicIsDescribedWithItsZonesAndSequences() throws Exception
    {
        client.log("orders/10").appendAsync(new byte[1]).get();
        final String table = awaitOutput(0, "topic describe orders", "topic orders, 12 partitions",
            "log member zone role files first last", "orders/groups 2 zone2 ");
        assertTrue(table.matches("(?s).*orders/9 .*orders/10 \\d zone\\d leader [\\d.]+ \\w+ 1 1\\R.*"), table);
        final String json = awaitOutput(0, "topic describe orders --json", "\"zone\":\"zone1\"");
        assertEquals(PARTITIONS + 1, json.lines().count());
        expect(1, "topic describe events", "there is no topic 'events'");
        expect(1, "log describe order", "there is no log 'order'");
        awaitOutput(0, "status", "zones: zone0: 0; zone1: 1; zone2: 2", "largest on one member:", "topic orders ");
        awaitOutput(0, "member list", ", zone zone1");
    }

    @Test
    void aLogWithOneReplicaIsAtRiskAndOnlyItsMemberCanLeadIt() throws Exception
    {
        final int host = client.logs().create("single", LogOptions.defaults().withReplicas(1)).get().replicas().get(0);
        try
        {
            awaitOutput(1, "doctor --pause 1ms", "1 log does not survive the loss of one zone, such as zone" + host +
                ", because of too few replicas: single", "--replicas 3");
            awaitOutput(0, "doctor --pause 1ms --ignore-zones", "healthy");
            await("the metric shows it", () ->
                get(host, "/metrics").body().contains("synod_zone_risk_logs{cause=\"few_replicas\"} 1"));
            expect(1, "member transfer " + (host + 1) % 3 + " --log single", "has no running replica of log single");
            assertTrue(client.logs().find("single").get().orElseThrow().options().leader().isEmpty());
        }
        finally
        {
            client.logs().drop("single").get();
        }
    }

    @Test
    void aMemberTakesOverATopicAndHandsItOverWhenItStops() throws Exception
    {
        awaitOutput(0, "member transfer 1 --log orders", "member 1 leads topic orders",
            "'synod log alter --prefix orders/ --leader auto'");
        awaitOutput(0, "topic describe orders", "leaders 13 on member 1");
        expect(1, "member transfer 1 --log nothing", "there is no log or topic 'nothing'");
        await("the metrics have counted member 1's elections", () -> handOvers(1) > 0);
        final long before = handOvers(0) + handOvers(2);

        NODES[1].close();
        try
        {
            await("the others were handed the logs", () -> handOvers(0) + handOvers(2) - before >= PARTITIONS + 1);
            NODES[2].close();
            awaitOutput(1, "log describe events", "leader none", "0 zone0 follower", "1 zone1 not responding - - -",
                "the catalog did not confirm", "no leader: events");
        }
        finally
        {
            NODES[2].close();
            start(1);
            start(2);
        }
        awaitReady();
        expect(0, "log alter --prefix orders/ --leader auto");
    }

    private static long handOvers(final int id)
    {
        final String series = "synod_named_elections_total{cause=\"handed_over\"} ";
        return NODES[id].metrics().lines().filter(line -> line.startsWith(series))
            .mapToLong(line -> Long.parseLong(line.substring(series.length()))).sum();
    }

    private static List<Integer> missingOn(final int id, final List<LogInfo> logs)
    {
        return logs.stream().map(LogInfo::id).filter(log -> !Files.exists(home(id).resolve("logs/" + log))).toList();
    }
}
