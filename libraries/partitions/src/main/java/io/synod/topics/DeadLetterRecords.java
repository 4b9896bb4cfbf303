// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.DeadLetter;
import io.synod.OrderedLog;
import io.synod.ProducerOptions;
import io.synod.failure.Reason;
import io.synod.support.Causes;
import io.synod.topics.format.RecordFormat;

/**
 * Appends a dead letter (a record that a consumer could not process) to a topic. The new record is the original one,
 * with added headers that describe its origin and the cause of the failure.
 */
final class DeadLetterRecords
{
    private static final String PREFIX = "dead-letter.";
    private static final int MAX_MESSAGE_LENGTH = 1000;
    private static final int SHORT_MESSAGE_LENGTH = 100;
    private static final int MAX_TRACE_LENGTH = 4000;

    /** How many headers are added to a dead letter, from all to none. */
    private enum Detail
    {
        ALL, NO_TRACE, ORIGIN, NONE
    }

    private DeadLetterRecords()
    {
    }

    static IllegalArgumentException compacted(final Topic topic)
    {
        return new IllegalArgumentException("the " + topic + " cannot take dead letters, because it is compacted, " +
            "so letters with the same key would replace each other: create a topic without compaction for them");
    }

    static CompletableFuture<RecordId> send(final Topic topic, final DeadLetter letter)
    {
        if (topic.removesKeys())
        {
            return CompletableFuture.failedFuture(compacted(topic));
        }
        final RecordFormat original = originalOf(letter);
        // Only the partition that has a letter recognizes its repetition, so added partitions get no letters.
        final int partitions = topic.initialPartitions();
        final int partition = original.key() != null ?
            Murmur2.partitionOf(original.key(), partitions) : letter.partition().orElse(0) % partitions;
        return append(topic.partitionLog(partition), original, letter, Detail.ALL)
            .thenApply(sequence -> new RecordId(partition, sequence));
    }

    /**
     * Appends the dead letter, and retries with fewer headers if it is rejected as too long. The length cannot be
     * checked first, because only the log's leader knows the limit. A rejected command is never stored.
     */
    private static CompletableFuture<Long> append(
        final OrderedLog log, final RecordFormat original, final DeadLetter letter, final Detail detail)
    {
        // Drop the headers of earlier failures, so that a record that is resent and fails again does not keep growing.
        final List<RecordFormat.Field> headers = new ArrayList<>(original.headers());
        headers.removeIf(header -> header.name().startsWith(PREFIX));
        if (detail != Detail.NONE)
        {
            describe(letter, detail, headers);
        }
        final byte[] command =
            new RecordFormat(original.key(), headers, original.timestampMs(), original.value()).encode();
        // A producer's append has some overhead, which must not count against a record of the highest length.
        final ProducerOptions options =
            detail == Detail.NONE ? ProducerOptions.defaults().withLongAppends() : ProducerOptions.defaults();
        return new DeadLetterProducer(log, letter, options).append(command).exceptionallyCompose(thrown ->
            Causes.reasonOf(thrown) != Reason.TOO_LONG || detail == Detail.NONE ?
            CompletableFuture.failedFuture(thrown) :
            append(log, original, letter, Detail.values()[detail.ordinal() + 1]));
    }

    private static void describe(final DeadLetter letter, final Detail detail, final List<RecordFormat.Field> headers)
    {
        add(headers, "source", letter.source());
        letter.partition().ifPresent(partition -> add(headers, "partition", partition));
        add(headers, "sequence", letter.sequence());
        if (detail == Detail.ORIGIN)
        {
            return;
        }
        add(headers, "time", letter.time());
        letter.group().ifPresent(group -> add(headers, "group", group));
        add(headers, "attempts", letter.attempts());
        add(headers, "reason", letter.isUndecodable() ? "undecodable" : "handler");
        add(headers, "exception", letter.cause().getClass().getName());
        add(headers, "message",
            startOf(letter.cause().getMessage(), detail == Detail.ALL ? MAX_MESSAGE_LENGTH : SHORT_MESSAGE_LENGTH));
        if (detail == Detail.ALL)
        {
            add(headers, "stack-trace", startOf(traceOf(letter.cause()), MAX_TRACE_LENGTH));
        }
    }

    /** Decodes the failed record. A command that is not a record becomes the value of a new record. */
    private static RecordFormat originalOf(final DeadLetter letter)
    {
        final byte[] command = letter.command();
        final RecordFormat whole = new RecordFormat(null, List.of(), OptionalLong.empty(), command);
        try
        {
            return letter.partition().isEmpty() ?
                whole : RecordFormat.decode(new UnsafeBuffer(command), 0, command.length);
        }
        catch (final IllegalArgumentException ex)
        {
            return whole;
        }
    }

    private static void add(final List<RecordFormat.Field> headers, final String name, final Object value)
    {
        headers.add(new RecordFormat.Field(PREFIX + name, value.toString().getBytes(StandardCharsets.UTF_8)));
    }

    private static String startOf(final String text, final int maxLength)
    {
        return text == null ? "" : text.substring(0, Math.min(text.length(), maxLength));
    }

    private static String traceOf(final Throwable cause)
    {
        final StringWriter trace = new StringWriter();
        cause.printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }
}
