// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.Codec;
import io.synod.ErrorPolicy;
import io.synod.node.AtExit;
import io.synod.node.SynodClient;
import io.synod.testing.LocalCluster;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.ProducerRecord;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicListener;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What an operator sees when a consumer is terminated, or stops at a record. */
@Tag("slow")
@Tag("once")
@Timeout(180)
final class StoppingConsumersTest
{
    private static final Duration HOUR = Duration.ofHours(1);
    /** Neither a periodic commit nor the end of the lease happens during a test. */
    private static final ConsumerOptions GROUP = ConsumerOptions.group("g").withLease(HOUR).withCommitInterval(HOUR);
    private static final int HTTP_PORT = LoopbackPorts.find(1)[0];

    private static LocalCluster cluster;
    private static Topics topics;

    @BeforeAll
    static void start()
    {
        cluster = LocalCluster.builder(1).namedLogs().option("http", "127.0.0.1:" + HTTP_PORT).start();
        topics = Topics.on(cluster.newClient().logs());
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    /** Prints each value, and is still busy with the last one when it is terminated. The topic names the variant. */
    static final class Service
    {
        private Service()
        {
        }

        public static void main(final String[] args) throws Exception
        {
            final SynodClient client = SynodClient.builder(args[0]).connect();
            final Topic topic = Topics.on(client.logs()).open(args[1]).get();
            if (args[1].contains("at-exit"))
            {
                AtExit.close(client);
            }
            if (args[1].startsWith("listener"))
            {
                topic.listen(GROUP, Codec.utf8(), Service::handle).completion().join();
                return;
            }
            final TopicConsumer consumer = topic.consumer(GROUP, Codec.utf8(), Service::handle);
            while (!consumer.isClosed())
            {
                consumer.poll(10, HOUR);
            }
        }

        @SuppressWarnings("SystemOut")
        private static void handle(final TopicRecord<String> record)
        {
            final CompletableFuture<Void> exit = new CompletableFuture<>();
            if (record.value().equals("last"))
            {
                AtExit.close(() -> exit.complete(null));
            }
            System.out.println(record.value());
            if (record.value().equals("last"))
            {
                exit.join();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"listener", "listener-at-exit", "polling-at-exit"})
    void aTerminatedConsumerCommitsAndHandsOverAtOnce(final String variant) throws Exception
    {
        final Topic topic = topics.create(variant, 1).get();
        send(topic, 0, "first", "last");
        final Process service = JavaProcess.small(List.of(), Service.class, cluster.members(), variant)
            .redirectErrorStream(true).start();
        try (BufferedReader output = service.inputReader(StandardCharsets.UTF_8))
        {
            assertTrue(output.lines().anyMatch("last"::equals));
            final CompletableFuture<String> next = new CompletableFuture<>();
            try (TopicListener successor = topic.listen(GROUP, Codec.utf8(), record -> next.complete(record.value())))
            {
                assertTrue(service.toHandle().destroy());
                assertEquals(128 + 15, service.waitFor());
                send(topic, 0, "next");

                assertEquals("next", next.get(1, TimeUnit.MINUTES));
                assertEquals(1, successor.assignments().size());
            }
        }
        finally
        {
            service.destroyForcibly();
        }
    }

    @Test
    void aFailedListenerShowsInTheCommandsAndTheMetricsUntilItsRecordIsPassed() throws Exception
    {
        final Topic topic = topics.create("orders", 2).get();
        send(topic, 1, "1", "two\u001b[2J\n", "3");
        final TopicListener failed = topic.listen(GROUP, Codec.utf8(), record -> Integer.parseInt(record.value()));
        assertThrows(ExecutionException.class, failed.completion()::get);

        final String cause = "java.lang.NumberFormatException: For input string: \"two [2J \"";
        expect("group show orders g", "partition state record attempts cause\n1 stopped 2 1 " + cause + "\n");
        expect("group show orders g --json", "\"overtaken\":0,\"failure\":null}",
            "\"failure\":{\"state\":\"stopped\",\"sequence\":2,\"attempts\":1,\"cause\":\"java.lang.Number");
        expect("group list orders", "lag stopped\norders g 0 2 1\n");
        expect("group list orders --json", "\"lag\":2,\"stopped\":1}");
        Processes.await("the metrics show it", () -> page("metrics").contains("synod_named_stopped_partitions 1\n"));
        assertTrue(page("metrics/logs").contains("_stopped_partitions{log=\"orders/groups\",reader=\"group g\"} 1\n"));
        expect("status --timeout 60s", "stopped consumers:\nlog reader partitions\norders/groups group g 1\n");

        try (TopicListener listener = topic.listen(
            GROUP.withErrorPolicy(ErrorPolicy.skip()), Codec.utf8(), record -> Integer.parseInt(record.value())))
        {
            Processes.await("it is skipped", () -> listener.status().skipped() == 1);
        }
        assertFalse(expect("group show orders g", "skipped dead letters overtaken\n1 1 0 0\n").contains("stopped"));
        Processes.await("the metrics are clear", () -> page("metrics").contains("synod_named_stopped_partitions 0\n"));
    }

    private static void send(final Topic topic, final int partition, final String... values) throws Exception
    {
        for (final String value : values)
        {
            topic.producer(Codec.utf8()).send(ProducerRecord.of("k", value).withPartition(partition)).get();
        }
    }

    private static String expect(final String command, final String... texts)
    {
        final Processes.Run run = Processes.synod((command + " --members " + cluster.members()).split(" "));
        final String output = run.out().replaceAll(" +", " ");
        assertTrue(run.exitCode() == 0 && Stream.of(texts).allMatch(output::contains), command + ": " + run);
        return output;
    }

    private static String page(final String path)
    {
        try (InputStream page = URI.create("http://127.0.0.1:" + HTTP_PORT + "/" + path).toURL().openStream())
        {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
