// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.agrona.concurrent.errors.ErrorLogReader;
import org.agrona.concurrent.status.CountersReader;

import io.synod.annotation.Internal;
import io.synod.process.MetricsFile;

/**
 * The counters and errors of a running or stopped node on this machine, copied from its file {@code node.dat}.
 *
 * @param memberId the member's id.
 * @param pid      the node's process id.
 * @param start    when the node started.
 * @param counters the counter values by name, in order of creation.
 * @param errors   the distinct errors, oldest first.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record NodeReport(int memberId, long pid, Instant start, Map<String, Long> counters, List<Problem> errors)
{
    /**
     * The tolerance when the start time of a process is compared with that of its node. The process starts first, but
     * the operating system may report a start time up to this much later than the node's.
     */
    private static final Duration CLOCK_SLACK = Duration.ofSeconds(2);

    /**
     * A distinct error that the node has logged.
     *
     * @param count how often it occurred.
     * @param first when it first occurred.
     * @param last  when it last occurred.
     * @param text  the message and stack trace.
     * @hidden
     */
    public record Problem(int count, Instant first, Instant last, String text)
    {
        /** Returns the first line of the text, without the stack trace. */
        public String headline()
        {
            return text.lines().findFirst().orElse("");
        }
    }

    /**
     * Reads the current contents of a node's file.
     *
     * @param directory the node's data directory.
     * @throws IOException if the file does not exist or is not a node file.
     */
    public static NodeReport read(final Path directory) throws IOException
    {
        try (MetricsFile file = MetricsFile.open(directory))
        {
            final Map<String, Long> counters = new LinkedHashMap<>();
            final CountersReader reader = new CountersReader(
                file.countersMetadata(), file.countersValues(), StandardCharsets.US_ASCII);
            reader.forEach((final int id, final String label) ->
            {
                final int colon = label.indexOf(':');
                counters.put(colon < 0 ? label : label.substring(0, colon), reader.getCounterValue(id));
            });
            final List<Problem> errors = new ArrayList<>();
            ErrorLogReader.read(file.errors(), (count, firstMs, lastMs, text) -> errors.add(
                new Problem(count, Instant.ofEpochMilli(firstMs), Instant.ofEpochMilli(lastMs), text)));
            // The "errors" counter counts only errors that ended a thread of the node. The error log also has the media
            // driver's errors, so report the larger number.
            final long written = errors.stream().mapToLong(Problem::count).sum();
            counters.computeIfPresent("errors", (name, counted) -> Math.max(counted, written));
            return new NodeReport(
                file.memberId(), file.pid(), startOf(file),
                Collections.unmodifiableMap(counters), Collections.unmodifiableList(errors));
        }
    }

    /**
     * Returns the start time recorded in the file, or that of the running process if it is later. The process's time is
     * later if the wall clock has been set forward since the node started.
     */
    private static Instant startOf(final MetricsFile file)
    {
        final Instant written = Instant.ofEpochMilli(file.startMs());
        return file.isSurelyRunning() ?
            ProcessHandle.of(file.pid()).flatMap(process -> process.info().startInstant())
                .filter(written::isBefore).orElse(written) :
            written;
    }

    /**
     * Returns the value of a counter, or 0 if there is no such counter.
     *
     * @param name a key of {@link #counters}.
     */
    public long counter(final String name)
    {
        return counters.getOrDefault(name, 0L);
    }

    /**
     * Returns whether the node's process is alive. A later process that reuses the pid is not mistaken for it.
     *
     * @return false also if the process is not visible from here, for example in another container.
     */
    public boolean isRunning()
    {
        return ProcessHandle.of(pid)
            .filter(ProcessHandle::isAlive)
            .filter(process -> process.info().startInstant().map(begun ->
                begun.isBefore(start.plus(CLOCK_SLACK))).orElse(true))
            .isPresent();
    }
}
