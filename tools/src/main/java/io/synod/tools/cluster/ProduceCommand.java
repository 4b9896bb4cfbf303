// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.Codec;
import io.synod.SynodException;
import io.synod.failure.SynodFailure;
import io.synod.protocol.ConfigException;
import io.synod.topics.Producer;
import io.synod.topics.RecordId;
import io.synod.topics.Topics;

/** Sends lines as records. */
@Command(
    name = "produce",
    description = {
        "Sends each line of standard input or of a file as one record.",
        "Prints each record's partition and sequence in input order, or 'unknown' or 'refused' if it has none. " +
            "Records with the same key keep their order. Records without a key go to the partitions in turn."
    })
final class ProduceCommand extends TopicsTool
{
    private static final int WINDOW = 1024;

    @Parameters(paramLabel = "TOPIC", description = TOPIC)
    private String name;

    @Option(names = "--file", paramLabel = "FILE", description = "Reads this file. Default: standard input.")
    private Path file;

    @Option(names = "--key", paramLabel = "KEY", description = "The key of all records.")
    private String key;

    @Option(names = "--separator", paramLabel = "TEXT", description = "Splits each line at the first occurrence " +
        "of this text into key and value. A line without it stops the command.")
    private String separator;

    @Option(names = "--header", paramLabel = "NAME=VALUE", description = "A header of all records; repeatable.")
    private Map<String, String> headers = new LinkedHashMap<>();

    @Option(names = "--quiet", description = "Prints nothing for each record.")
    private boolean isQuiet;

    private final Queue<CompletableFuture<RecordId>> inFlight = new ArrayDeque<>();
    private long reported;
    private int exitCode = Exit.OK;

    @Override
    int run(final Topics topics) throws InterruptedException
    {
        if (separator != null && (key != null || separator.isEmpty()))
        {
            throw new ConfigException("--separator must not be empty, and cannot be combined with --key");
        }
        try (InputStream opened = file == null ? null : Files.newInputStream(file))
        {
            final Producer<byte[]> producer = await(topics.open(name)).producer(Codec.bytes());
            final LineFeed lines = LineFeed.of(opened == null ? System.in : opened);
            sendAll(producer, lines);
            return lines.problem() == null ? exitCode : complain(lines.problem().getMessage());
        }
        catch (final IOException ex)
        {
            throw new ConfigException("--file " + Mistakes.reasonOf(ex));
        }
    }

    private void sendAll(final Producer<byte[]> producer, final LineFeed lines) throws InterruptedException
    {
        final IdleStrategy idle = new BackoffIdleStrategy();
        final PrintWriter out = Output.buffered(out());
        try
        {
            while (!inFlight.isEmpty() || (exitCode == Exit.OK && !lines.isEnded()))
            {
                final byte[] line = exitCode == Exit.OK && inFlight.size() < WINDOW ? lines.poll() : null;
                if (line != null)
                {
                    send(producer, line);
                    idle.reset();
                }
                else if (!inFlight.isEmpty())
                {
                    report(out);
                }
                else
                {
                    out.flush();
                    idle.idle();
                }
            }
        }
        finally
        {
            if (!isQuiet)
            {
                inFlight.forEach(each -> out.println(textOf(each)));
            }
            out.flush();
        }
    }

    private void send(final Producer<byte[]> producer, final byte[] line) throws InterruptedException
    {
        if (separator == null)
        {
            inFlight.add(producer.send(key, line, headers));
            return;
        }
        final byte[] mark = separator.getBytes(StandardCharsets.UTF_8);
        final int at = IntStream.rangeClosed(0, line.length - mark.length)
            .filter(from -> Arrays.equals(line, from, from + mark.length, mark, 0, mark.length)).findFirst().orElse(-1);
        if (at < 0)
        {
            exitCode = complain("line " + (reported + inFlight.size() + 1) + " lacks the separator, so it and the " +
                "lines after it were not sent");
            return;
        }
        inFlight.add(producer.sendBinary(
            Arrays.copyOf(line, at), Arrays.copyOfRange(line, at + mark.length, line.length), headers));
    }

    /** Waits for the oldest record. After a failure no more lines are sent, because they would overtake it. */
    private void report(final PrintWriter out) throws InterruptedException
    {
        final CompletableFuture<RecordId> oldest = inFlight.element();
        final Throwable failure = await(oldest.handle((id, ex) -> ex));
        inFlight.remove();
        reported++;
        if (failure != null && exitCode == Exit.OK)
        {
            exitCode = complain("line " + reported + ": " +
                (failure.getCause() == null ? failure : failure.getCause()).getMessage());
        }
        if (!isQuiet)
        {
            out.println(textOf(oldest));
        }
    }

    private static String textOf(final CompletableFuture<RecordId> sent)
    {
        return sent.handle((id, ex) -> ex == null ? id.partition() + "  " + id.sequence() :
            SynodException.failureOf(ex).filter(SynodFailure::isRetrySafe).isPresent() ? "refused" : "unknown")
            .getNow("unknown");
    }
}
