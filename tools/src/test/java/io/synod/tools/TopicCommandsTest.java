// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.testkit.LoopbackPorts;
import io.synod.testkit.Steady;
import io.synod.tools.Processes.Run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The commands of the page about topics, with each member, producer and consumer in a separate process. */
@Tag("slow")
@Tag("once")
class TopicCommandsTest
{
    private static final int KEYS = 20;
    private static final int BATCH = 400;
    private static final String RECORDS = "records";
    private static final Pattern RECORD = Pattern.compile("(?m)^\\d+  \\d+  key(\\d+)  (\\d+)\n");

    @TempDir
    private Path directory;
    private Processes processes;
    private final String members = String.join(",", Processes.addresses(3));
    private final int[] httpPorts = LoopbackPorts.find(3);
    private int sent;

    @BeforeEach
    void open()
    {
        processes = new Processes(directory);
    }

    @AfterEach
    void close()
    {
        processes.close();
    }

    @Test
    void everyRecordIsProcessedInOrderPerKeyAlthoughAMemberAndAConsumerAreKilled() throws Exception
    {
        final List<Process> nodes = IntStream.range(0, 3).mapToObj(this::startMember).toList();
        expect(0, "orders  4", "topic create orders --partitions 4 --timeout 100s");
        final Process victim = startConsumer("victim", "3s");
        final Process survivor = startConsumer("survivor", "30s");
        Processes.await("both consumers have partitions", () ->
        {
            final String shown = run("group show orders billing").out();
            return shown.contains("victim") && shown.contains("survivor");
        });

        final Process producer = processes.pipe(
            "producer", args("topic produce orders --separator : --quiet --timeout 100s"));
        try (Writer lines = new OutputStreamWriter(producer.getOutputStream(), StandardCharsets.UTF_8))
        {
            send(lines);
            awaitProcessed(1);
            send(lines);
            nodes.get(0).destroyForcibly();
            send(lines);
            awaitProcessed(2 * BATCH + 1);
            victim.destroyForcibly().waitFor();
            send(lines);
        }
        assertEquals(0, processes.awaitExit(producer, "producer"), () -> processes.log("producer"));
        awaitProcessed(sent);
        Processes.await("the survivor has committed everything",
            () -> run("group show orders billing").out().contains("consumers: 1; lag: 0"));
        expect(1, "while it has consumers", "group reset orders billing --to-beginning");
        survivor.destroy();
        Processes.await("the group is empty", () -> run("group list --json").out().contains("\"consumers\":0"));

        lagIsShownWithoutConsumers();
        mistakesAreExplained();
    }

    private void lagIsShownWithoutConsumers() throws IOException
    {
        final Path file = Files.writeString(directory.resolve("lines"), "a\nb\tc\n");
        expect(0, "", "topic produce orders --key k --header h=1 --file " + file);
        expect(0, "orders  billing  0          2", "group list orders");
        Processes.await("status shows the lag",
            () -> Pattern.compile("orders/groups +group billing +2\\b").matcher(run("status").out()).find());
        Processes.await("the metrics show the lag", () -> Pattern.compile("synod_named_log_lag.*billing.* 2\n")
            .matcher(metrics(1) + metrics(2)).find());

        expect(0, "\"key\":\"k\",\"headers\":{\"h\":\"1\"},\"value\":\"a\"}",
            "topic consume orders --group billing --limit 1 --json");
        expect(0, "  k  b\\x09c", "topic consume orders --group billing --limit 1");
        expect(0, "lag: " + (sent + 2), "group reset orders billing --to-time 1d");
    }

    private void mistakesAreExplained()
    {
        expect(2, "the name of a topic must be", "topic create ../x --partitions 1");
        expect(1, "exists with 4 partitions", "topic create orders --partitions 5");
        expect(1, "line 1 lacks the separator", "topic produce orders --separator : --file " + directory + "/lines");
        expect(2, "--file", "topic produce orders --file " + directory + "/missing");
        expect(2, "exactly one of", "group reset orders billing");
        expect(1, "has no group 'biling'", "group reset orders biling --to-end");
        expect(0, "deleted", "group delete orders billing");
        expect(0, "dropped", "topic drop orders");
        expect(0, "there are no topics", "topic list");
        expect(1, "there is no topic 'orders'", "topic consume orders");
    }

    private Process startMember(final int id)
    {
        return processes.start("member" + id, null, Steady.arguments(args("node --id " + id + " --dir " + directory +
            "/data" + id + " --set namedLogs=true --http 127.0.0.1:" + httpPorts[id])));
    }

    /** Both consumers append to one file, which therefore has the order in which the records were processed. */
    private Process startConsumer(final String name, final String lease)
    {
        return processes.start(RECORDS, null,
            args("topic consume orders --group billing --timeout 100s --lease " + lease + " --name " + name));
    }

    private void send(final Writer lines) throws IOException
    {
        for (int left = BATCH; left > 0; left--, sent++)
        {
            lines.write("key" + sent % KEYS + ":" + sent / KEYS + "\n");
        }
        lines.flush();
    }

    private void awaitProcessed(final int count)
    {
        Processes.await(count + " records are processed", () -> processed() >= count);
    }

    /** Counts distinct records. A record may repeat, but must not come before an earlier one of its key. */
    private int processed()
    {
        final int[] next = new int[KEYS];
        RECORD.matcher(processes.log(RECORDS)).results().forEach(record ->
        {
            final int key = Integer.parseInt(record.group(1));
            final int number = Integer.parseInt(record.group(2));
            assertTrue(number <= next[key], () -> "record " + next[key] + " was skipped before " + record.group());
            next[key] = Math.max(next[key], number + 1);
        });
        return IntStream.of(next).sum();
    }

    private String metrics(final int id)
    {
        try (InputStream page = URI.create("http://127.0.0.1:" + httpPorts[id] + "/metrics/logs").toURL().openStream())
        {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private void expect(final int exitCode, final String text, final String command)
    {
        final Run run = run(command);
        assertTrue(run.exitCode() == exitCode && (exitCode == 0 ? run.out() : run.err()).contains(text),
            () -> command + ": " + run);
    }

    private Run run(final String command)
    {
        return Processes.synod(args(command));
    }

    private String[] args(final String command)
    {
        return (command + " --members " + members).split(" ");
    }
}
