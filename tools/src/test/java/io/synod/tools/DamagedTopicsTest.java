// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.Codec;
import io.synod.Listener;
import io.synod.LogOptions;
import io.synod.Start;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.AtomicBatch;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;
import io.synod.topics.Producer;
import io.synod.topics.Topic;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What the commands report when a part of a topic is dropped or unavailable, or a request cannot be met. */
@Tag("slow")
@Tag("once")
final class DamagedTopicsTest
{
    private static LocalCluster cluster;
    private static SynodClient client;

    @BeforeAll
    static void start()
    {
        cluster = Steady.of(LocalCluster.builder(3)::option).namedLogs().start();
        client = cluster.newClient();
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static String expect(final int exitCode, final String command, final String... texts)
    {
        final Run run = Processes.synod((command + " --members " + cluster.members()).split(" "));
        final String output = (run.out() + run.err()).replaceAll(" +", " ");
        assertTrue(run.exitCode() == exitCode && Stream.of(texts).allMatch(output::contains), command + ": " + run);
        return output;
    }

    /** Sends two records to each of two partitions. */
    private static void send(final String topic) throws Exception
    {
        final Producer<String> producer = Topics.on(client.logs()).open(topic).get().producer(Codec.utf8());
        for (int number = 0; number < 4; number++)
        {
            producer.send(null, "value").get();
        }
    }

    @Test
    void aDroppedPartitionIsReportedEverywhereUntilItIsRepaired() throws Exception
    {
        final String gap = "the topic 'orders' lacks the log orders/1";
        expect(0, "topic create orders --partitions 2");
        send("orders");
        expect(0, "topic consume orders --group billing --limit 4");

        expect(0, "log drop orders/1", "warning: " + gap, "synod topic repair orders");
        expect(0, "log list orders/", gap);
        expect(0, "topic list --json", gap, "\"missing\":[\"orders/1\"]");
        // During an election, doctor does not look for missing logs.
        final Run doctor = Processes.awaitOutput(1, gap,
            "doctor", "--timeout", "20s", "--pause", "10ms", "--members", cluster.members());
        assertTrue(doctor.out().contains("synod topic repair orders"), doctor::toString);
        expect(1, "group show orders billing", "0 - 3 2 0", "1 - 3 unknown unknown", gap);
        expect(1, "group list", "orders billing 0 unknown", gap);
        expect(1, "topic create orders --partitions 2", gap);
        expect(1, "topic consume orders", gap);

        expect(0, "topic repair orders", "created empty logs: orders/1");
        send("orders");
        send("orders");
        final String next = "synod group reset orders billing --to-unread";
        expect(1, "group show orders billing --json", "\"next\":null,\"newest\":4,\"lag\":null", next);
        expect(1, "topic consume orders --group billing", next);
        expect(0, "group reset orders billing --to-unread", "moved in partitions [1]", "1 - 1 4 4");
        expect(0, "topic drop orders");
    }

    @Test
    void anUnavailablePartitionDoesNotHideTheOthers() throws Exception
    {
        final Topic topic =
            Topics.on(client.logs()).create("split", 2, LogOptions.defaults().withReplicas(1)).get();
        send("split");
        topic.group("g").reset(Start.oldest());
        final int groupsMember = memberOf("split/groups");
        final int down = memberOf("split/0") == groupsMember ? 1 : 0;
        final int member = memberOf("split/" + down);
        assertEquals(2, Set.copyOf(List.of(memberOf("split/0"), memberOf("split/1"))).size());
        cluster.stop(member);
        try
        {
            expect(3, "group show split g --timeout 8s", 1 - down + " - oldest 2 2",
                down + " - oldest unknown unknown", "lag: unknown", "split/" + down + " has no leader");
            expect(3, "topic consume split --idle 1s --timeout 8s", "no leader responds for split/" + down);
        }
        finally
        {
            cluster.restart(member);
        }
        expect(0, "topic drop split");
    }

    private static int memberOf(final String log) throws Exception
    {
        return client.logs().find(log).get().orElseThrow().replicas().get(0);
    }

    @Test
    void optionsThatCannotBeMetAreReported() throws Exception
    {
        expect(0, "topic create kept --partitions 1 --replicas 1 --retention-age 7d");
        expect(0, "topic create kept --partitions 1 --retention-age 168h");
        expect(1, "topic create kept --partitions 1 --retention-age 1d", "exists with other options");
        expect(1, "topic create kept --partitions 1 --replicas 3", "replicas is 1, not 3");
        expect(0, "log create wide --replicas 5", "of 5 replicas exist");
        expect(1, "log create wide --if-absent --machine store", "machine is not set, not store");
        Topics.on(client.logs()).open("kept").get().group("g").reset(Start.now());
        expect(0, "topic consume kept --group g --since 1h --idle 10ms", "--since has no effect");
        expect(0, "topic drop kept");
        expect(0, "log drop wide");
    }

    @Test
    void everyReaderOfAnAppendersTargetGetsTheUsersCommands() throws Exception
    {
        final AtomicAppender appender = AtomicAppender.open(client.logs(), "appender").get();
        client.logs().create("target", appender.targetOptions(LogOptions.defaults())).get();
        assertTrue(appender.append(new AtomicBatch().add("target", "hello".getBytes(StandardCharsets.UTF_8))).get());

        assertTrue(expect(0, "tail --log target").strip().endsWith(" hello"));
        final CompletableFuture<String> received = new CompletableFuture<>();
        final Listener listener =
            client.log("target").listen(Start.beginning(), Codec.utf8(), message -> received.complete(message.value()));
        assertEquals("hello", received.get());
        listener.close();
    }
}
