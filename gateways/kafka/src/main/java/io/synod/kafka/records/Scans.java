// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

import org.agrona.concurrent.NanoClock;

import io.synod.LogInfo;
import io.synod.kafka.protocol.Request;
import io.synod.spi.MetricVisitor;
import io.synod.support.BackgroundLog;
import io.synod.topics.compaction.Compaction;
import io.synod.topics.compaction.Scan;
import io.synod.topics.compaction.TombstonesRemovedException;

/**
 * The {@link Scan}s of Kafka's consumers in compacted partitions. A fetch carries only an offset, so the gateway must
 * remember what the consumer has read before. It does so for each connection, and briefly for each application, whose
 * consumers pass a partition on in a rebalance. Thread-safe.
 */
public final class Scans
{
    static final long RECENT_NS = TimeUnit.MINUTES.toNanos(5);

    private static final int MAX_KEYS = 8192;
    private static final int MAX_PER_KEY = 8;
    private static final int MAX_NAME_LENGTH = 128;
    /** What distinguishes the instances and threads of one application in a client id. */
    private static final Pattern INSTANCE = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\d");

    private record Key(String application, int logId)
    {
    }

    private record Served(long connection, Scan scan, long timeNs)
    {
    }

    /** The least recently served first, both in the map and in each list. */
    private final Map<Key, Deque<Served>> recent = new LinkedHashMap<>(16, 0.75f, true);
    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong misses = new AtomicLong();
    private final NanoClock clock;

    public Scans(final NanoClock clock)
    {
        this.clock = clock;
    }

    /** Passes the metrics to a visitor. */
    public void visit(final MetricVisitor out)
    {
        out.begin(MetricVisitor.Kind.COUNTER, "synod_kafka_missed_tombstones_total",
            "Times that a consumer has continued in a partition although it may have missed a tombstone.");
        out.add(Map.of(), misses.get());
    }

    Client of(final Request<?> request)
    {
        return request.session().attachment(Client.class, () -> connect(request.clientId()));
    }

    Client connect(final String clientId)
    {
        return new Client(clientId.substring(0, Math.min(clientId.length(), MAX_NAME_LENGTH)));
    }

    private synchronized Scan recentAt(final Key key, final long sequence)
    {
        final long nowNs = clock.nanoTime();
        return recent.getOrDefault(key, new ArrayDeque<>(0)).stream()
            .filter(served -> nowNs - served.timeNs <= RECENT_NS && served.scan.covers(sequence)).map(Served::scan)
            .max(Comparator.comparingLong(Scan::cleanThrough)).orElse(Scan.NONE);
    }

    private synchronized void remember(final Key key, final long connection, final Scan scan)
    {
        final Deque<Served> list = recent.computeIfAbsent(key, unused -> new ArrayDeque<>(1));
        list.removeIf(served -> served.connection == connection);
        list.add(new Served(connection, scan, clock.nanoTime()));
        if (list.size() > MAX_PER_KEY)
        {
            list.remove();
        }
        if (recent.size() > MAX_KEYS)
        {
            recent.remove(recent.keySet().iterator().next());
        }
    }

    /** One connection. */
    final class Client
    {
        private final long number = connections.incrementAndGet();
        private final String id;
        private final String application;
        private final Map<Integer, Scan> scans = new ConcurrentHashMap<>();
        /** The result of the last search by time in each log, until a fetch has read from there. */
        private final Map<Integer, Long> found = new ConcurrentHashMap<>();
        private final Map<Integer, Long> rejected = new ConcurrentHashMap<>();
        /** The logs for which a missed tombstone has been reported. */
        private final Set<Integer> missed = ConcurrentHashMap.newKeySet();

        private Client(final String id)
        {
            this.id = id;
            application = INSTANCE.matcher(id).replaceAll("");
        }

        void onFoundByTime(final int logId, final long sequence)
        {
            found.put(logId, sequence);
        }

        /** Returns the scan that a fetch continues. */
        Scan scanAt(final int logId, final long sequence)
        {
            if (found.getOrDefault(logId, 0L) == sequence)
            {
                return Scan.startingAt(sequence);
            }
            final Scan own = scans.getOrDefault(logId, Scan.NONE);
            return own.covers(sequence) ? own : recentAt(new Key(application, logId), sequence);
        }

        /** Notes the scan after a fetch that began at a sequence, and has advanced. */
        void onServed(final int logId, final long fromSequence, final Scan scan)
        {
            found.remove(logId, fromSequence);
            scans.put(logId, scan);
            if (scan.cleanThrough() >= fromSequence)
            {
                remember(new Key(application, logId), number, scan);
            }
        }

        /** Reports a consumer that continues as it would in Kafka, once for each connection and partition. */
        void onMissedTombstones(final LogInfo log, final long offset)
        {
            if (missed.add(log.id()))
            {
                misses.incrementAndGet();
                warn("continues in " + log.name() + " at offset " + offset + ", after which compaction has removed " +
                    "tombstones. Unless it is still in its first scan, it may keep deleted keys. To prevent this, " +
                    "raise the topic's delete.retention.ms");
            }
        }

        /** Logs the cause, which a fetch response cannot carry. It does not log the consumer's retries. */
        void onRejected(final LogInfo log, final TombstonesRemovedException cause)
        {
            if (!Objects.equals(rejected.put(log.id(), cause.sequence()), cause.sequence()))
            {
                warn("gets OFFSET_OUT_OF_RANGE in " + log.name() + ": " + cause.getMessage() + ". It must read the " +
                    "partition from the start. To prevent this, raise the topic's delete.retention.ms, or remove " +
                    "its config " + Compaction.STRICT);
            }
        }

        private void warn(final String event)
        {
            BackgroundLog.warn(
                "the Kafka consumer '" + id.replaceAll("\\p{Cntrl}", "?") + "' " + event);
        }
    }
}
