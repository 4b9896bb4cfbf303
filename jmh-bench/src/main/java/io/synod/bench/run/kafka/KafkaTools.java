// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.kafka;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.CloseHelper;

import io.synod.bench.load.Child;
import io.synod.bench.load.RunFailure;
import io.synod.bench.system.ClusterSetup;
import io.synod.testkit.JavaProcess;

/** Runs Kafka's own performance tools in a child process, and reads their results from what they print. */
public final class KafkaTools implements AutoCloseable
{
    private static final String MAIN = "io.synod.bench.kafka.ToolsMain";
    /** The heap of Kafka's scripts for these tools. */
    private static final List<String> FLAGS = List.of("-Xmx512m");
    private static final int PARTITIONS = 6;
    private static final Duration LIMIT = Duration.ofMinutes(10);
    /** Only the final line of {@code ProducerPerformance} has percentiles. Tabs separate the lines. */
    private static final Pattern PRODUCED = Pattern.compile("(\\d+) records sent, ([\\d.]+) records/sec[^\t]*99\\.9th");
    /** The columns from data.consumed.in.nMsg to fetch.nMsg.sec, which leaves out the time to join the group. */
    private static final Pattern CONSUMED =
        Pattern.compile(", (\\d+), [\\d.]+, -?\\d+, \\d+, [\\d.]+, ([\\d.]+)(?:\t|$)");
    private static final Pattern RECEIVED = Pattern.compile("\tconsumer-metrics:incoming-byte-total:\\S+ *: ([\\d.]+)");

    private final String classPath;
    private final Path log;
    private final boolean isCold;
    private Child process;
    private int groups;

    /** A run of {@code ConsumerPerformance}. {@code receivedBytes} is NaN if the tool has not reported them. */
    record Read(double perSecond, double receivedBytes)
    {
    }

    /** With {@code isCold}, each tool runs in a new JVM. Otherwise one JVM runs all, for all systems. */
    public KafkaTools(final String classPath, final Path log, final boolean isCold)
    {
        this.classPath = classPath;
        this.log = log;
        this.isCold = isCold;
    }

    public void createTopics(final ClusterSetup setup, final List<String> topics)
    {
        run("create", List.of(servers(setup), PARTITIONS, setup.members()), topics);
    }

    void deleteTopic(final ClusterSetup setup, final String topic)
    {
        run("delete", List.of(servers(setup), topic), List.of());
    }

    /** Creates a compacted topic with this many keys of 1 KiB, and waits until the leaders have compacted it. */
    void compact(final ClusterSetup setup, final String topic, final long keys)
    {
        run("compact", List.of(servers(setup), topic, PARTITIONS, setup.members(), keys), List.of());
    }

    /** The process that has run the last tool, unless the tools are cold. */
    public Child process()
    {
        return process;
    }

    /** Returns the records per second. */
    public double produce(final ClusterSetup setup, final String topic, final long records, final List<String> options)
    {
        return produced(records, run("produce", List.of(
            "--bootstrap-server", servers(setup), "--topic", topic, "--num-records", records, "--throughput", -1),
            options));
    }

    /** Reads a topic from its start, in a new consumer group. */
    public Read consume(final ClusterSetup setup, final String topic, final long records)
    {
        return consumed(records, run("consume", List.of(
            "--bootstrap-server", servers(setup), "--topic", topic, "--num-records", records),
            List.of("--group", "bench-" + ++groups, "--print-metrics")));
    }

    static double produced(final long records, final String output)
    {
        return rate("ProducerPerformance", PRODUCED, records, output);
    }

    static Read consumed(final long records, final String output)
    {
        final Matcher received = RECEIVED.matcher(output);
        return new Read(rate("ConsumerPerformance", CONSUMED, records, output),
            received.find() ? Double.parseDouble(received.group(1)) : Double.NaN);
    }

    /** The tools exit normally after a failed send or a timeout, so the number of records must be checked. */
    private static double rate(final String tool, final Pattern result, final long records, final String output)
    {
        final Matcher match = result.matcher(output);
        if (!match.find())
        {
            throw new RunFailure(tool + " has printed no result: " + output.replace('\t', '\n'));
        }
        if (Long.parseLong(match.group(1)) < records)
        {
            throw new RunFailure(tool + " has completed only " + match.group(1) + " of " + records + " records");
        }
        return Double.parseDouble(match.group(2));
    }

    static String servers(final ClusterSetup setup)
    {
        return IntStream.range(0, setup.members()).mapToObj(id -> setup.address(id, 0))
            .collect(Collectors.joining(","));
    }

    private String run(final String tool, final List<?> arguments, final List<String> more)
    {
        if (process == null)
        {
            process = Child.launch(JavaProcess.command(FLAGS, classPath, MAIN), log);
            process.awaitRunning();
        }
        process.send(Stream.of(List.of(tool), arguments, more).flatMap(List::stream).map(Object::toString)
            .collect(Collectors.joining("\t")));
        final String output = process.await("OUTPUT ", LIMIT);
        if (isCold)
        {
            close();
        }
        return output;
    }

    /** Stops the process. The next tool starts a new one. */
    @Override
    public void close()
    {
        CloseHelper.close(process);
        process = null;
    }
}
