// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.topics;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import com.fasterxml.jackson.core.JsonGenerator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.Codec;
import io.synod.Start;
import io.synod.protocol.ConfigException;
import io.synod.store.Store;
import io.synod.tools.cli.CommandText;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.JsonLines;
import io.synod.tools.cli.SinceOption;
import io.synod.tools.cli.StandardOutput;
import io.synod.tools.cli.StopSignal;
import io.synod.tools.cli.TimeOption;
import io.synod.topics.ConsumerOptions;
import io.synod.topics.Header;
import io.synod.topics.Topic;
import io.synod.topics.TopicConsumer;
import io.synod.topics.TopicRecord;
import io.synod.topics.Topics;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.lag.PartitionEnd;

/** Prints the records of a topic. */
@Command(
    name = "consume",
    description = {
        "Prints records with partition, sequence, key and value, until you press Ctrl-C.",
        "With --group, it shares the partitions with the group's other consumers, and commits what it has printed. " +
            "A missing key is shown as -, and a null value as \\N. Unprintable bytes are shown as \\xNN, and a " +
            "backslash is doubled."
    })
final class ConsumeCommand extends TopicCommand.OneTopic
{
    private static final int BATCH = 256;
    private static final Duration WAIT = Duration.ofMillis(100);

    @Option(names = "--group", paramLabel = "GROUP", description = "Joins this consumer group, and resumes at its " +
        "offsets. Default: reads all partitions and stores nothing.")
    private String group;

    @Option(names = "--name", paramLabel = "NAME", description = "The consumer's name in 'synod group show'.")
    private String consumerName;

    @Option(names = "--lease", paramLabel = "TIME", converter = TimeOption.class, description = "How long " +
        "the partitions wait for another consumer if this one dies; at least 2s. Default: 10s.")
    private Long leaseNs;

    @Option(names = "--since", paramLabel = "TIME", converter = SinceOption.class, description = "Starts at a time " +
        "(2026-03-01T14:30:00Z) or a duration ago (0s, 10m, 7d), unless the group exists. Default: the oldest record.")
    private Instant since;

    @Option(names = "--limit", paramLabel = "N", description = "Stops after N records.")
    private long limit = Long.MAX_VALUE;

    @Option(names = "--idle", paramLabel = "TIME", converter = TimeOption.class, description = "Stops " +
        "after this long without a record.")
    private long idleNs = Long.MAX_VALUE;

    @Option(names = "--json", description = "Prints a JSON object for each record, with its time, timestamp and " +
        "headers. A key or value that is not UTF-8 is in keyBase64 or valueBase64. If headers are repeated, null or " +
        "binary, headerList has them all.")
    private boolean isJsonWanted;

    @Override
    int run(final Topics topics) throws InterruptedException
    {
        if (limit < 1)
        {
            throw new ConfigException("--limit=" + limit + " must be at least 1");
        }
        final ConsumerOptions options = options();
        final Topic topic = await(topics.open(name));
        if (since != null && group != null && await(topics.group(name, group, partitionTimeout())).isPresent())
        {
            printError("--since has no effect, because the group exists: use 'synod group reset --to-time' to move it");
        }
        final PrintWriter out = StandardOutput.buffered(out());
        final JsonLines lines = new JsonLines(out);
        try (StopSignal stop = new StopSignal();
            TopicConsumer consumer =
                await(() -> topic.consumer(options, Codec.bytes(), record -> print(record, out, lines))))
        {
            long left = limit;
            long activeNs = System.nanoTime();
            while (left > 0 && !stop.isRequested() && System.nanoTime() - activeNs < idleNs)
            {
                final int printed = consumer.poll((int)Math.min(left, BATCH), WAIT);
                left -= printed;
                activeNs = printed > 0 ? System.nanoTime() : activeNs;
            }
            return left > 0 && !stop.isRequested() ? reportUnavailable(consumer) : Exit.OK;
        }
        catch (final OutputClosed ex)
        {
            // StandardOutput distinguishes a closed pipe from a full disk, and sets the exit code.
            return Exit.OK;
        }
    }

    /** Reports the logs that do not respond. An idle consumer may be waiting for them, rather than be caught up. */
    private int reportUnavailable(final TopicConsumer consumer) throws InterruptedException
    {
        final Topic topic = consumer.topic();
        final Map<String, CompletableFuture<?>> ends = new LinkedHashMap<>();
        final TopicLogs names = new TopicLogs(name);
        consumer.assignments().forEach(each -> ends.put(names.partition(each.partition()),
            PartitionEnd.of(topic.partitionLog(each.partition()), partitionTimeout())));
        if (group != null)
        {
            // Test the groups' log by reading a key of our own group, as our credentials may allow no other read.
            final Store store = Store.on(topic.groupsLog());
            ends.put(names.groups(), store.get(new GroupKeys(group).offset(0))
                .orTimeout(partitionTimeout().toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((found, ex) -> store.close()));
        }
        final List<String> silent = new ArrayList<>();
        for (final Map.Entry<String, CompletableFuture<?>> end : ends.entrySet())
        {
            if (await(end.getValue().handle((found, ex) -> found == null)))
            {
                silent.add(end.getKey());
            }
        }
        return silent.isEmpty() ? Exit.OK : printError("records may be missing, because no leader responds for " +
            String.join(", ", silent) + ": run 'synod doctor'", Exit.UNREACHABLE);
    }

    private ConsumerOptions options()
    {
        if (group == null && (consumerName != null || leaseNs != null))
        {
            throw new ConfigException("--name and --lease need --group");
        }
        ConsumerOptions options = group == null ? ConsumerOptions.noGroup() : ConsumerOptions.group(group);
        options = consumerName == null ? options : options.withName(consumerName);
        options = leaseNs == null ? options : options.withLease(Duration.ofNanos(leaseNs));
        return options.withStart(since == null ? Start.oldest() : Start.time(since));
    }

    /** Prints and flushes a record, because its offset may be committed as soon as this method returns. */
    private void print(final TopicRecord<byte[]> record, final PrintWriter out, final JsonLines lines)
    {
        final byte[] key = record.keyBytes();
        if (isJsonWanted)
        {
            lines.print(json -> write(record, json));
        }
        else
        {
            out.println(record.partition() + "  " + record.sequence() + "  " +
                (key == null ? "-" : CommandText.escaped(key)) + "  " +
                (record.value() == null ? "\\N" : CommandText.escaped(record.value())));
        }
        if (out.checkError())
        {
            throw new OutputClosed();
        }
    }

    private static void write(final TopicRecord<byte[]> record, final JsonGenerator json) throws IOException
    {
        json.writeNumberField("partition", record.partition());
        json.writeNumberField("sequence", record.sequence());
        json.writeStringField("time", record.time().toString());
        if (record.timestamp().isPresent())
        {
            json.writeStringField("timestamp", record.timestamp().get().toString());
        }
        write("key", record.keyBytes(), json);
        json.writeObjectFieldStart("headers");
        for (final Map.Entry<String, String> header : record.headers().entrySet())
        {
            json.writeStringField(header.getKey(), header.getValue());
        }
        json.writeEndObject();
        final List<Header> headers = record.headerList();
        if (!headers.equals(
            record.headers().entrySet().stream().map(each -> Header.of(each.getKey(), each.getValue())).toList()))
        {
            JsonLines.writeArray(json, "headerList", headers, (item, header) ->
            {
                item.writeStringField("name", header.name());
                write("value", header.bytes(), item);
            });
        }
        write("value", record.value(), json);
    }

    private static void write(final String field, final byte[] bytes, final JsonGenerator json) throws IOException
    {
        final String text = bytes == null ? null : CommandText.textOf(bytes);
        if (bytes != null && text == null)
        {
            json.writeBinaryField(field + "Base64", bytes);
        }
        else
        {
            json.writeStringField(field, text);
        }
    }

    /** Thrown by the record handler when the output fails, so that the unprinted record is not committed. */
    private static final class OutputClosed extends RuntimeException
    {
        private static final long serialVersionUID = 1;
    }
}
