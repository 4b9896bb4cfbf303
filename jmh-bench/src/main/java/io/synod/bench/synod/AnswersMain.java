// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.HdrHistogram.Histogram;

import io.synod.Consistency;
import io.synod.LogProducer;
import io.synod.OrderedLog;
import io.synod.bench.load.RunSpec;
import io.synod.node.ClientConfig;
import io.synod.node.SynodClient;
import io.synod.recipes.Acquirable;
import io.synod.recipes.DistributedLock;
import io.synod.recipes.HeldLock;
import io.synod.store.Store;

/**
 * Measures appends, submits and queries from one thread, with futures and with polling. It runs each kind for some
 * seconds, both one at a time and with many in flight, and prints a line for each.
 */
public final class AnswersMain
{
    /** Prefix of a result line: the kind, the median and p99 latency in nanoseconds, and the rate per second. */
    public static final String ROW = "ROW ";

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

    /** Acquires and releases uncontended locks in turn. */
    private static final class Locking implements Requests.Sender
    {
        private final List<Acquirable> locks;
        private int next;

        private Locking(final Store store)
        {
            locks = IntStream.range(0, 2 * WINDOW).mapToObj(i -> DistributedLock.of(store, "bench-" + i)).toList();
        }

        @Override
        public CompletableFuture<?> send()
        {
            next = (next + 1) % locks.size();
            return locks.get(next).acquireAsync().thenCompose(HeldLock::release);
        }
    }

    /** Appends through a producer with a stable identity. */
    private static final class Producing implements Requests.Sender
    {
        private final LogProducer producer;
        private final byte[] command;
        private long number;

        private Producing(final LogProducer producer, final byte[] command)
        {
            this.producer = producer;
            this.command = command;
            number = producer.lastNumber();
        }

        @Override
        public CompletableFuture<?> send() throws InterruptedException
        {
            return producer.append(++number, command);
        }
    }

    /** What was measured of one kind. */
    private static final class Figures
    {
        private final Requests requests;
        private final Histogram times = new Histogram(LONGEST_NS, 3);
        private final List<Long> rates = new ArrayList<>();

        private Figures(final Requests requests)
        {
            this.requests = requests;
        }

        private void measure() throws InterruptedException, ExecutionException
        {
            // Its connection may have to be opened, or opened again.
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

    /**
     * Arguments: the file that {@link RunSpec#write} wrote, then the kinds.
     *
     * @throws ExecutionException if a request fails.
     */
    public static void main(final String[] args) throws InterruptedException, ExecutionException
    {
        final RunSpec spec = RunSpec.read(Path.of(args[0]));
        final List<String> kinds = List.of(args).subList(1, args.length);
        final byte[] text = new byte[spec.load().payload()];
        try (SynodClient client =
            SynodClient.connect(ClientConfig.load(SynodContender.clientProperties(spec.setup())));
            Store store = Store.on(client))
        {
            measure(client, store, kinds, text, spec.load().warmUpSeconds());
            final List<Figures> figures = measure(client, store, kinds, text, spec.load().seconds());
            for (int i = 0; i < kinds.size(); i++)
            {
                System.out.println(ROW + kinds.get(i) + " " + figures.get(i).times.getValueAtPercentile(50) + " " +
                    figures.get(i).times.getValueAtPercentile(99) + " " + figures.get(i).medianRate());
            }
        }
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

    private static Requests open(final OrderedLog log, final Store store, final String kind, final byte[] text)
    {
        return switch (kind)
        {
            case "append" -> new Requests.OfFutures(() -> log.append(text));
            case "produce" -> new Requests.OfFutures(new Producing(log.openProducer("bench").join(), text));
            case "submit" -> new Requests.OfFutures(() -> log.submit(text));
            case "query-linearizable" -> new Requests.OfFutures(() -> log.query(text, Consistency.LINEARIZABLE));
            case "query-local" -> new Requests.OfFutures(() -> log.query(text, Consistency.LOCAL));
            case "polled-append" -> PolledRequests.ofCommands(log, text);
            case "polled-query-linearizable" -> PolledRequests.ofQueries(log, text, Consistency.LINEARIZABLE);
            case "polled-query-local" -> PolledRequests.ofQueries(log, text, Consistency.LOCAL);
            case "put" -> new Requests.OfFutures(() -> store.put("bench", text));
            case "get" -> new Requests.OfFutures(() -> store.get("bench"));
            case "lock-and-release" -> new Requests.OfFutures(new Locking(store));
            default -> throw new IllegalArgumentException("there is no kind " + kind + ": " + KINDS);
        };
    }

    private static void one(final Requests requests, final Histogram times)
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
    private static long many(final Requests requests) throws InterruptedException, ExecutionException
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
