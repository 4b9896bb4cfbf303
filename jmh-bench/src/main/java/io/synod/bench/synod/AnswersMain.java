// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.ArrayList;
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
 * The client process of {@code synod bench answers}. It measures several kinds of request (appends, submits and
 * queries) from one thread, with futures and with polling. Each kind runs both one at a time and with many in flight.
 * The results are printed as one table row per kind.
 */
public final class AnswersMain
{
    /** The kinds of request for members without a store, in the order in which they are measured. */
    public static final List<String> KINDS = List.of(
        "append", "produce", "submit", "query-linearizable", "query-local",
        "polled-append", "polled-query-linearizable", "polled-query-local");

    /** The kinds for members that run a store: a plain append, and the store's operations. */
    public static final List<String> STORE_KINDS = List.of("append", "put", "get", "lock-and-release");

    private static final int WINDOW = 1024;
    private static final long LONGEST_NS = TimeUnit.MINUTES.toNanos(1);

    /** The length of one measurement. The kinds of request alternate, so that background load affects all equally. */
    private static final long TURN_NS = 200_000_000L;

    private AnswersMain()
    {
    }

    private record Figures(Calls requests, Histogram times, List<Long> rates)
    {
        private void measure() throws InterruptedException, ExecutionException
        {
            // The first request is not timed, because it may have to open a connection.
            requests.send(1);
            measureLatency();
            measureRate();
        }

        private void measureLatency() throws InterruptedException, ExecutionException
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

        private void measureRate() throws InterruptedException, ExecutionException
        {
            final long beginNs = System.nanoTime();
            long count = 0;
            while (System.nanoTime() - beginNs < TURN_NS)
            {
                requests.send(WINDOW);
                count++;
            }
            requests.await();
            rates.add(count * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - beginNs));
        }
    }

    /**
     * Runs the measurements. The first argument is a {@link Load} followed by the kinds of request, all separated by
     * commas. The remaining arguments are a {@link RunSpec}.
     */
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
                final List<Long> rates = figures.get(i).rates.stream().sorted().toList();
                System.out.printf(Locale.ROOT, "%s | %,.0f | %,.0f | %,d |%n", kinds.get(i),
                    times.getValueAtPercentile(50) / 1e3, times.getValueAtPercentile(99) / 1e3,
                    rates.get(rates.size() / 2));
            }
        }
    }

    /** Returns a sender that acquires and releases a lock. It cycles through many locks, so none is contended. */
    private static Calls.Sender locking(final Store store)
    {
        final List<Acquirable> locks =
            IntStream.range(0, 2 * WINDOW).mapToObj(i -> DistributedLock.of(store, "bench-" + i)).toList();
        final long[] count = { 0 };
        return () -> locks.get((int)(++count[0] % locks.size())).acquireAsync().thenCompose(HeldLock::release);
    }

    private static List<Figures> measure(
        final OrderedLog log, final Store store, final List<String> kinds, final byte[] text, final int seconds)
        throws InterruptedException, ExecutionException
    {
        final List<Figures> figures = kinds.stream()
            .map(kind -> new Figures(open(log, store, kind, text), new Histogram(LONGEST_NS, 3), new ArrayList<>()))
            .toList();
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
            case "produce" ->
            {
                final LogProducer producer = log.openProducer("bench").join();
                final long[] number = { producer.lastNumber() };
                yield new Calls.OfFutures(() -> producer.append(++number[0], text));
            }
            case "submit" -> new Calls.OfFutures(() -> log.submit(text));
            case "query-linearizable" -> new Calls.OfFutures(() -> log.query(text, Consistency.LINEARIZABLE));
            case "query-local" -> new Calls.OfFutures(() -> log.query(text, Consistency.LOCAL));
            case "polled-append" -> new PolledCalls(log.newAppender(), text);
            case "polled-query-linearizable" -> new PolledCalls(log.newQuerier(), text, Consistency.LINEARIZABLE);
            case "polled-query-local" -> new PolledCalls(log.newQuerier(), text, Consistency.LOCAL);
            case "put" -> new Calls.OfFutures(() -> store.put("bench", text));
            case "get" -> new Calls.OfFutures(() -> store.get("bench"));
            case "lock-and-release" -> new Calls.OfFutures(locking(store));
            default -> throw new IllegalArgumentException("there is no kind " + kind + ": " + KINDS);
        };
    }
}
