// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Codec;
import io.synod.OrderedLog;
import io.synod.topics.Topics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Clients in C, Python and JavaScript, as processes, against three members. */
@Tag("slow")
@Tag("once")
class OtherClientsTest
{
    private static final String DEBIAN_PYTHON = "/usr/bin/python3";
    private static final long TIMEOUT_SECONDS = 120;

    private static KafkaCluster cluster;

    @TempDir
    Path directory;

    @BeforeAll
    static void start() throws Exception
    {
        cluster = KafkaCluster.start(3);
    }

    @AfterAll
    static void stop()
    {
        cluster.close();
    }

    private static boolean works(final String... command) throws InterruptedException
    {
        try
        {
            return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start().waitFor() == 0;
        }
        catch (final IOException ex)
        {
            return false;
        }
    }

    private List<String> run(final List<String> input, final List<String> command) throws Exception
    {
        final Path out = directory.resolve("out");
        final Path errors = directory.resolve("errors");
        final Process process = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(errors.toFile())
            .redirectInput(Files.write(directory.resolve("in"), input).toFile()).start();
        try
        {
            final boolean hasEnded = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            assertTrue(hasEnded && process.exitValue() == 0, command + " failed: " + Files.readString(errors));
            return Files.readAllLines(out);
        }
        finally
        {
            process.destroyForcibly();
        }
    }

    private static List<String> kcatCommand(final String arguments)
    {
        return List.of(("kcat -m 60 -b " + cluster.bootstrapServers() + " " + arguments).split(" ", -1));
    }

    private List<String> kcat(final List<String> input, final String arguments) throws Exception
    {
        assumeTrue(works("kcat", "-V"), "needs kcat (Debian: kcat)");
        return run(input, kcatCommand(arguments));
    }

    private List<String> script(final String interpreter, final String name, final String topic) throws Exception
    {
        final Path file = Path.of(getClass().getResource("/clients/" + name).toURI());
        return run(List.of(), List.of(interpreter, file.toString(), cluster.bootstrapServers(), topic));
    }

    private static int partitionOfAnn(final String topic) throws Exception
    {
        return Topics.on(cluster.node(0).logs()).open(topic).get().partitionOf("ann".getBytes(UTF_8));
    }

    @Test
    void kcatSendsBatchesOfItsFullSizeAndReadsThemToTheEnd() throws Exception
    {
        final List<String> lines = IntStream.range(0, 30_000).mapToObj(index -> index + "x".repeat(100)).toList();
        // One replica has no elections, after which kcat would repeat or reorder records.
        cluster.createTopic("lines", 1);
        kcat(lines, "-P -t lines");
        assertEquals(lines, kcat(List.of(), "-C -t lines -e"));
        assertTrue(kcat(List.of(), "-L").containsAll(List.of(" 3 brokers:", "  topic \"lines\" with 1 partitions:")));
    }

    @Test
    void kcatReportsABatchThatCannotBeAtomic() throws Exception
    {
        assumeTrue(works("kcat", "-V"), "needs kcat (Debian: kcat)");
        final List<String> lines = IntStream.range(0, 30).mapToObj(index -> "x".repeat(100_000)).toList();
        cluster.createTopic("huge", 1);

        final String failure = assertThrows(AssertionError.class, () -> kcat(lines, "-P -t huge -X linger.ms=30000 " +
            "-X batch.num.messages=30 -X batch.size=9000000 -X message.max.bytes=9000000")).getMessage();

        assertTrue(failure.contains("Broker: Message size too large"), failure);
        assertEquals(List.of(), kcat(List.of(), "-C -t huge -e"));
    }

    @Test
    void kcatCompressesAndIsIdempotent() throws Exception
    {
        final List<String> sent = new ArrayList<>();
        for (final String codec : List.of("gzip", "snappy", "lz4", "zstd"))
        {
            sent.add(codec.repeat(200));
            kcat(List.of(codec.repeat(200)), "-P -t compressed -X enable.idempotence=true -z " + codec);
        }
        assertEquals(sent, kcat(List.of(), "-C -t compressed -o s@1 -e"));
    }

    @Test
    void kcatResumesWhereItsGroupStopped() throws Exception
    {
        cluster.createTopic("grouped", 1);
        kcat(List.of("ann:pear"), "-P -t grouped -K : -H source=shell");
        final String consume = "-G kcat -X auto.offset.reset=earliest -e -f %o,%k,%s,%h\\n grouped";
        assertEquals(List.of("0,ann,pear,source=shell"), kcat(List.of(), consume));
        Topics.on(cluster.node(0).logs()).open("grouped").get().producer(Codec.utf8()).send("bob", "fig").get();
        assertEquals(List.of("1,bob,fig,"), kcat(List.of(), consume));
    }

    @Test
    void kcatCommitsATransactionAndAbortsTheOneOfItsKilledPredecessor() throws Exception
    {
        final OrderedLog log = cluster.createTopic("paid", 1).partitionLog(0);
        final String produce = "-P -t paid -X transactional.id=till";
        kcat(List.of("first"), produce);
        final long end = log.endSequence().get();
        final Process killed = new ProcessBuilder(kcatCommand(produce)).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        try
        {
            // It commits at the end of its input, and sends nothing until its input buffer is full.
            killed.getOutputStream().write("aborted\n".repeat(2000).getBytes(UTF_8));
            killed.getOutputStream().flush();
            KafkaCluster.await("an open transaction", () -> log.endSequence().get() > end + 1);
        }
        finally
        {
            killed.toHandle().destroyForcibly();
            killed.waitFor();
        }
        kcat(List.of("second"), produce);
        assertEquals(List.of("first", "second"), kcat(List.of(), "-C -t paid -c 2"));
    }

    @Test
    void python() throws Exception
    {
        assumeTrue(works(DEBIAN_PYTHON, "-c", "import kafka"), "needs kafka-python (Debian: python3-kafka)");
        final List<String> printed = script(DEBIAN_PYTHON, "orders.py", "python");
        final int partition = partitionOfAnn("python");
        assertEquals(
            List.of(partition + " 0 ann pear [('source', b'web')]", partition + " 1 ann figfigfig []", "committed 2"),
            printed);
    }

    @Test
    void kafkajs() throws Exception
    {
        assumeTrue(works("node", "-e", "require('kafkajs')"), "needs Node.js, and kafkajs from npm on NODE_PATH");
        final List<String> printed = script("node", "orders.cjs", "kafkajs");
        assertEquals(List.of(partitionOfAnn("kafkajs") + " 0 ann pear web", "committed 1", "Stable 1"), printed);
    }
}
