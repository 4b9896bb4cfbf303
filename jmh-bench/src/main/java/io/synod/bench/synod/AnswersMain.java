// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.HdrHistogram.Histogram;

import io.synod.Consistency;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.bench.load.Load;
import io.synod.bench.load.RunSpec;
import io.synod.node.SynodClient;
import io.synod.recipes.Acquirable;
import io.synod.recipes.DistributedLock;
import io.synod.recipes.HeldLock;
import io.synod.store.Store;

/**
 * Measures appends, submits and queries from one thread, with futures and with polling. It runs each kind for some
 * seconds, both one at a time and with many in flight, and prints the cells of a table row for each.
 */
public final class AnswersMain
{
    /** All kinds, in the order in which they are measured. */
    public static final List<String> KINDS = List.of(
        "append", "produce", "submit", "query-linearizable", "query-local",
        "polled-append", "polled-query-linearizable", "polled-query-local");

    /** The kinds for members that host a store: a plain append, and the store's operations. */
    public static final List<String> STORE_KINDS = List.of("append", "put", "get", "lock-and-release");

    private static final int WINDOW = 1024;
    private static final long LONGEST_NS = TimeUnit.MINUTES.toNanos(1);

    /** The kinds take turns, so that other load on the machine affects all of them equally. */
    private static final long TURN_NS = 200_000_000L;

    private AnswersMain()
    {
    }

    private static final class Figures
    {
        private final Calls requests;
        private final Histogram times = new Histogram(LONGEST_NS, 3);
        private final List<Long> rates = new ArrayList<>();

        private Figures(final Calls requests)
        {
            this.requests = requests;
        }

        private void measure() throws InterruptedException, ExecutionException
        {
            // The first request is not timed, because it may have to open a connection.
            requests.send(1);
            one(requests, times);
            rates.add(many(requests));
        }

        private long medianRate()
        {
            Collections.sort(rates);
            return rates.get(rates.size() / 2);
        }
    }

    /** The arguments are a {@link Load} and the kinds, all separated by commas, and a {@link RunSpec}. */
    public static void main(final String[] args) throws InterruptedException, ExecutionException
    {
        final List<String> words = List.of(args[0].split(",", -1));
        final Load load = Load.parse(words.get(0));
        final List<String> kinds = words.subList(1, words.size());
        final byte[] text = new byte[load.payload()];
        try (SynodClient client = SynodContender.newClient(RunSpec.parse(args).setup()); Store store = Store.on(client))
        {
            measure(client, store, kinds, text, load.warmUpSeconds());
            final List<Figures> figures = measure(client, store, kinds, text, load.seconds());
            for (int i = 0; i < kinds.size(); i++)
            {
                final Histogram times = figures.get(i).times;
                System.out.printf(Locale.ROOT, "%s | %,.0f | %,.0f | %,d |%n", kinds.get(i),
                    times.getValueAtPercentile(50) / 1e3, times.getValueAtPercentile(99) / 1e3,
                    figures.get(i).medianRate());
            }
        }
    }

    /** Acquires and releases uncontended locks in turn. */
    private static Calls.Sender locking(final Store store)
    {
        final List<Acquirable> locks =
            IntStream.range(0, 2 * WINDOW).mapToObj(i -> DistributedLock.of(store, "bench-" + i)).toList();
        final long[] count = { 0 };
        return () -> locks.get((int)(++count[0] % locks.size())).acquireAsync().thenCompose(HeldLock::release);
    }

    /** Appends through a producer with a stable identity. */
    private static Calls.Sender producing(final LogProducer producer, final byte[] command)
    {
        final long[] number = { producer.lastNumber() };
        return () -> producer.append(++number[0], command);
    }

    private static List<Figures> measure(
        final OrderedLog log, final Store store, final List<String> kinds, final byte[] text, final int seconds)
        throws InterruptedException, ExecutionException
    {
        final List<Figures> figures = new ArrayList<>();
        kinds.forEach(kind -> figures.add(new Figures(open(log, store, kind, text))));
        for (long turns = TimeUnit.SECONDS.toNanos(seconds) / TURN_NS; turns >= 0; turns--)
        {
            for (final Figures each : figures)
            {
                each.measure();
            }
        }
        figures.forEach(each -> each.requests.close());
        return figures;
    }

    private static Calls open(final OrderedLog log, final Store store, final String kind, final byte[] text)
    {
        return switch (kind)
        {
            case "append" -> new Calls.OfFutures(() -> log.append(text));
            case "produce" -> new Calls.OfFutures(producing(log.openProducer("bench").join(), text));
            case "submit" -> new Calls.OfFutures(() -> log.submit(text));
            case "query-linearizable" -> new Calls.OfFutures(() -> log.query(text, Consistency.LINEARIZABLE));
            case "query-local" -> new Calls.OfFutures(() -> log.query(text, Consistency.LOCAL));
            case "polled-append" -> PolledCalls.ofCommands(log, text);
            case "polled-query-linearizable" -> PolledCalls.ofQueries(log, text, Consistency.LINEARIZABLE);
            case "polled-query-local" -> PolledCalls.ofQueries(log, text, Consistency.LOCAL);
            case "put" -> new Calls.OfFutures(() -> store.put("bench", text));
            case "get" -> new Calls.OfFutures(() -> store.get("bench"));
            case "lock-and-release" -> new Calls.OfFutures(locking(store));
            default -> throw new IllegalArgumentException("there is no kind " + kind + ": " + KINDS);
        };
    }

    private static void one(final Calls requests, final Histogram times)
        throws InterruptedException, ExecutionException
    {
        long beginNs = System.nanoTime();
        final long endNs = beginNs + TURN_NS;
        while (beginNs - endNs < 0)
        {
            requests.send(1);
            final long doneNs = System.nanoTime();
            times.recordValue(Math.min(LONGEST_NS, doneNs - beginNs));
            beginNs = doneNs;
        }
    }

    /** Returns the rate per second with a full window. */
    private static long many(final Calls requests) throws InterruptedException, ExecutionException
    {
        final long beginNs = System.nanoTime();
        final long endNs = beginNs + TURN_NS;
        long count = 0;
        while (System.nanoTime() - endNs < 0)
        {
            requests.send(WINDOW);
            count++;
        }
        requests.await();
        return count * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - beginNs);
    }
}
