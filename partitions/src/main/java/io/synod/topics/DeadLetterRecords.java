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
import io.synod.topics.format.RecordFormat;

/** Stores a dead letter in a topic: the original record, with its origin and the cause in added headers. */
final class DeadLetterRecords
{
    private static final String PREFIX = "dead-letter.";
    private static final int MAX_MESSAGE_LENGTH = 1000;
    private static final int MAX_TRACE_LENGTH = 4000;

    private DeadLetterRecords()
    {
    }

    static CompletableFuture<RecordId> send(final Topic topic, final DeadLetter letter)
    {
        final RecordFormat original = originalOf(letter);
        // A record that fails again after it was sent back describes only its last failure, and does not keep growing.
        final List<RecordFormat.Field> headers = new ArrayList<>(original.headers());
        headers.removeIf(header -> header.name().startsWith(PREFIX));
        add(headers, "source", letter.source());
        letter.partition().ifPresent(partition -> add(headers, "partition", partition));
        add(headers, "sequence", letter.sequence());
        add(headers, "time", letter.time());
        letter.group().ifPresent(group -> add(headers, "group", group));
        add(headers, "attempts", letter.attempts());
        add(headers, "reason", letter.isUndecodable() ? "undecodable" : "handler");
        add(headers, "exception", letter.cause().getClass().getName());
        add(headers, "message", startOf(letter.cause().getMessage(), MAX_MESSAGE_LENGTH));
        add(headers, "stack-trace", startOf(traceOf(letter.cause()), MAX_TRACE_LENGTH));

        final int partition = original.key() != null ?
            topic.partitionOf(original.key()) : letter.partition().orElse(0) % topic.partitions();
        final byte[] command =
            new RecordFormat(original.key(), headers, original.timestampMs(), original.value()).encode();
        return topic.partitionLog(partition).appendAsync(command)
            .thenApply(sequence -> new RecordId(partition, sequence));
    }

    /** A command that is not a record becomes the value. */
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
