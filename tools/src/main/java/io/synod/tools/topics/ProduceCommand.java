// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.topics;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.Codec;
import io.synod.SynodException;
import io.synod.failure.SynodFailure;
import io.synod.protocol.ConfigException;
import io.synod.support.QueueMemory;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LineFeed;
import io.synod.tools.cli.Mistakes;
import io.synod.tools.cli.StandardOutput;
import io.synod.topics.EncodedRecord;
import io.synod.topics.Producer;
import io.synod.topics.RecordId;
import io.synod.topics.Topic;
import io.synod.topics.Topics;
import io.synod.topics.compaction.Compaction;

/** Sends each line of input to a topic as one record. */
@Command(
    name = "produce",
    description = {
        "Sends each line of standard input or of a file as one record.",
        "Prints each record's partition and sequence in input order, or 'unknown' or 'refused' if it has none. " +
            "Records with the same key keep their order. Records without a key go to the partitions in turn. A " +
            "refused line, such as one that is too long, stops the command."
    })
final class ProduceCommand extends TopicCommand.OneTopic
{
    private static final int WINDOW = 1024;
    /** At least what the client's queue counts for a record besides its bytes. */
    private static final int OVERHEAD = 512;

    private record Sent(CompletableFuture<RecordId> outcome, int bytes)
    {
    }

    @Option(names = "--file", paramLabel = "FILE", description = "Reads this file. Default: standard input.")
    private Path file;

    @Option(names = "--key", paramLabel = "KEY", description = "The key of all records.")
    private String key;

    @Option(names = "--separator", paramLabel = "TEXT", description = "Splits each line at the first occurrence " +
        "of this text into key and value. A line without it stops the command.")
    private String separator;

    @Option(names = "--null-value", paramLabel = "TEXT", description = "Sends a value that equals this text as " +
        "null. In a compacted topic, that deletes the key.")
    private String nullValue;

    @Option(names = "--header", paramLabel = "NAME=VALUE", description = "A header of all records; repeatable.")
    private List<String> headerOptions = new ArrayList<>();

    @Option(names = "--quiet", description = "Prints nothing for each record.")
    private boolean isQuiet;

    private final Queue<Sent> inFlight = new ArrayDeque<>();
    /** Keeps the client's queue from filling, because {@code append} would then block without a timeout. */
    private final long windowBytes = QueueMemory.bytes() / 4;
    private final Map<String, String> headers = new LinkedHashMap<>();
    private final BitSet usedPartitions = new BitSet();
    private long bytesInFlight;
    private int longestRecord;
    /** Whether the cluster might refuse the last record sent, so that the next line must wait for its outcome. */
    private boolean isProbing;
    private long reported;
    private int exitCode = Exit.OK;

    @Override
    int run(final Topics topics) throws InterruptedException
    {
        if (separator != null && (key != null || separator.isEmpty()))
        {
            throw new ConfigException("--separator must not be empty, and cannot be combined with --key");
        }
        headerOptions.forEach(this::addHeader);
        try (InputStream opened = file == null ? null : Files.newInputStream(file))
        {
            final Topic topic = await(topics.open(name));
            if (key == null && separator == null && Compaction.removesKeys(topic.info().options()))
            {
                throw new ConfigException("the topic is compacted, so each record needs a key: give --key or " +
                    "--separator");
            }
            final InputStream in = opened == null ? System.in : opened;
            final LineFeed lines = "".equals(nullValue) ? LineFeed.ofEveryLine(in) : LineFeed.of(in);
            sendAll(topic, lines);
            lines.omission().ifPresent(this::printError);
            return lines.problem() == null ? exitCode : printError(lines.problem().getMessage());
        }
        catch (final IOException ex)
        {
            throw new ConfigException("--file " + Mistakes.reasonOf(ex));
        }
    }

    private void addHeader(final String option)
    {
        final String[] parts = option.split("=", 2);
        if (parts.length < 2)
        {
            throw mistake("--header " + option + " must have the form NAME=VALUE");
        }
        final String earlier = headers.put(parts[0], parts[1]);
        if (earlier != null && !earlier.equals(parts[1]))
        {
            throw mistake("--header " + parts[0] + " is given with two values, but a record has one for each name");
        }
    }

    private void sendAll(final Topic topic, final LineFeed lines) throws InterruptedException
    {
        final Producer<byte[]> producer = topic.producer(Codec.bytes());
        final IdleStrategy idle = new BackoffIdleStrategy();
        final PrintWriter out = StandardOutput.buffered(out());
        try
        {
            while (!inFlight.isEmpty() || (exitCode == Exit.OK && !lines.isEnded()))
            {
                final byte[] line = maySend() ? lines.poll() : null;
                if (line != null)
                {
                    send(topic, encode(producer, line));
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
                inFlight.forEach(each -> out.println(textOf(each.outcome())));
            }
            out.flush();
        }
    }

    private boolean maySend()
    {
        return exitCode == Exit.OK &&
            (inFlight.isEmpty() || (!isProbing && inFlight.size() < WINDOW && bytesInFlight < windowBytes &&
                !inFlight.element().outcome().isDone()));
    }

    /**
     * Sends a record. The cluster may refuse the first record for a partition (missing access rights) or the longest
     * record so far (length limit), and this command cannot check either itself. So the next line waits until such a
     * record is acknowledged. Otherwise later lines could be stored before the refusal arrives.
     */
    private void send(final Topic topic, final Optional<EncodedRecord> encoded) throws InterruptedException
    {
        if (encoded.isEmpty())
        {
            exitCode = printError("line " + (reported + inFlight.size() + 1) + " lacks the separator, so it and the " +
                "lines after it were not sent");
            return;
        }
        final int partition = encoded.get().partition();
        final byte[] command = encoded.get().command();
        isProbing = command.length > longestRecord || !usedPartitions.get(partition);
        longestRecord = Math.max(longestRecord, command.length);
        usedPartitions.set(partition);
        final Sent sent = new Sent(
            topic.partitionLog(partition).append(command).thenApply(sequence -> new RecordId(partition, sequence)),
            command.length + OVERHEAD);
        inFlight.add(sent);
        bytesInFlight += sent.bytes();
    }

    /** Encodes a line as a record. Returns empty if the line lacks the separator. */
    private Optional<EncodedRecord> encode(final Producer<byte[]> producer, final byte[] line)
    {
        if (separator == null)
        {
            return Optional.of(producer.encode(key, valueOf(line), headers));
        }
        final byte[] mark = separator.getBytes(StandardCharsets.UTF_8);
        final int at = IntStream.rangeClosed(0, line.length - mark.length)
            .filter(from -> Arrays.equals(line, from, from + mark.length, mark, 0, mark.length)).findFirst().orElse(-1);
        return at < 0 ? Optional.empty() : Optional.of(producer.encodeBinary(
            Arrays.copyOf(line, at), valueOf(Arrays.copyOfRange(line, at + mark.length, line.length)), headers));
    }

    private byte[] valueOf(final byte[] text)
    {
        return nullValue != null && Arrays.equals(text, nullValue.getBytes(StandardCharsets.UTF_8)) ? null : text;
    }

    /**
     * Waits for the oldest record in flight, and prints its outcome. After a failure no more lines are sent, because
     * they would overtake the failed record.
     */
    private void report(final PrintWriter out) throws InterruptedException
    {
        final CompletableFuture<RecordId> oldest = inFlight.element().outcome();
        final Throwable failure = await(oldest.handle((id, ex) -> ex));
        bytesInFlight -= inFlight.remove().bytes();
        reported++;
        if (failure != null && exitCode == Exit.OK)
        {
            exitCode = printError("line " + reported + ": " +
                (failure.getCause() == null ? failure : failure.getCause()).getMessage() + "; no line after line " +
                (reported + inFlight.size()) + " was sent");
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
