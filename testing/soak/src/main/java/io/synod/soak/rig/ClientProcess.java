// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.rig;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.synod.soak.ledger.Guarantee;
import io.synod.soak.ledger.Ledger;
import io.synod.soak.ledger.Write;
import io.synod.soak.workloads.Event;
import io.synod.support.Daemon;
import io.synod.testkit.JavaProcess;

import static java.nio.charset.StandardCharsets.UTF_8;

/** One process of the {@code Application}. Sends it orders, and passes its reported events to the ledger. */
public final class ClientProcess extends JavaProcess
{
    private static final long TIMEOUT_SECONDS = 300;

    /** The application's tasks that have stopped with an error and wait to be resumed, by name. */
    final Map<String, Stop> stops = new ConcurrentHashMap<>();
    private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
    private final Ledger ledger;
    private Thread reader;

    ClientProcess(final String name, final Ledger ledger)
    {
        super(name, null);
        this.ledger = ledger;
    }

    /** Starts to pass the running process's reports to the ledger, and to copy them to a file. */
    void readReports(final Path copy)
    {
        reader = Daemon.start(copy.getFileName().toString(), () -> read(copy));
    }

    /** Sends SIGKILL, and waits until the ledger has all that the process has reported. */
    public void killAndDrain() throws InterruptedException
    {
        kill();
        reader.join();
        stops.values().forEach(stop -> ledger.violate(Checker.UNEXPLAINED, stop));
    }

    /** Sends one of the {@code Application}'s orders, such as {@code audit}, and returns its failure, if any. */
    public Optional<String> order(final String order) throws IOException, InterruptedException
    {
        process().getOutputStream().write((order + "\n").getBytes(UTF_8));
        process().getOutputStream().flush();
        final String answer = answers.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (answer == null)
        {
            throw new IllegalStateException("the application does not answer the order '" + order + "'");
        }
        return Optional.of(answer).filter(failure -> !failure.isEmpty());
    }

    public void require(final String order) throws IOException, InterruptedException
    {
        final Optional<String> failure = order(order);
        if (failure.isPresent())
        {
            throw new IllegalStateException(failure.get());
        }
    }

    private void read(final Path copy)
    {
        try (BufferedReader lines = process().inputReader(UTF_8); Writer out = Files.newBufferedWriter(copy))
        {
            for (String line = lines.readLine(); line != null; line = lines.readLine())
            {
                final String[] fields = line.split("\t", -1);
                final Event event = Event.valueOf(fields[0]);
                // Omit the ids that an audit found. Every audit lists all records, so the file would grow
                // quadratically.
                out.write((event == Event.FOUND ? line.substring(0, line.lastIndexOf('\t')) : line) + "\n");
                out.flush();
                onEvent(event, Long.parseLong(fields[1]), List.of(fields).subList(2, fields.length));
            }
        }
        catch (final IOException | RuntimeException ex)
        {
            ledger.violate("the application's reports cannot be read", ex);
        }
        answers.add("the application has exited");
    }

    private void onEvent(final Event event, final long timeNs, final List<String> fields)
    {
        final String name = fields.get(0);
        switch (event)
        {
            case EXPECT -> ledger.expect(name, fields.get(1), Guarantee.valueOf(fields.get(2)));
            case SENT -> ledger.onSent(name, fields.get(1), fields.get(2), timeNs);
            case RESENDS -> ledger.expectResends(name);
            case TRANSACTION -> ledger.onTransaction(IntStream.iterate(0, at -> at < fields.size(), at -> at + 5)
                .mapToObj(at -> new Write(fields.get(at), fields.get(at + 1), fields.get(at + 2), fields.get(at + 3),
                    fields.get(at + 4))).toList(), timeNs);
            case ACKNOWLEDGED -> ledger.onAcknowledged(name, fields.get(1), timeNs);
            case REFUSED -> ledger.onRefused(name, fields.get(1));
            case DELIVERED -> ledger.onDelivered(name, listOf(fields.get(1)), timeNs);
            case HANDLING -> ledger.onHandling(name, listOf(fields.get(1)), timeNs);
            case LISTED -> ledger.onListed(name, listOf(fields.get(1)), timeNs);
            case STARTED_AT_END -> ledger.onStartedAtEnd(name, fields.get(1), timeNs);
            case REPEATABLE -> ledger.announceRepeats(name, listOf(fields.get(1)));
            case RETRIED -> ledger.onRetried(name, fields.get(1), timeNs);
            case FOUND -> ledger.onAudit(
                name, listOf(fields.get(3)), Long.parseLong(fields.get(1)), Long.parseLong(fields.get(2)));
            case VIOLATION -> ledger.violate(name, fields.get(1));
            case STOPPED -> stops.put(name, new Stop(name, fields.get(1), fields.get(2), listOf(fields.get(3))));
            case DONE -> answers.add(name);
            default -> throw new IllegalArgumentException(event.name());
        }
    }

    private static List<String> listOf(final String field)
    {
        return field.isEmpty() ? List.of() : List.of(field.split(","));
    }
}
