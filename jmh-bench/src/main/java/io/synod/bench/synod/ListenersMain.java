// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.synod;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

import org.HdrHistogram.Histogram;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Listener;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.bench.load.Child;
import io.synod.bench.load.Requests;
import io.synod.bench.load.RunSpec;
import io.synod.node.SynodClient;

/** The main class of a client that uses listeners. Each request ends with a number. It must also run on 1.1.0. */
public final class ListenersMain
{
    /** Warms this process up for {@link #OPEN}, for so many milliseconds. */
    public static final String WARM_UP = "WARM-UP ";
    /**
     * Appends one command at a time for so many milliseconds. Then it opens a listener, lets it catch up and closes it,
     * repeatedly for as long. The response is the median time of a listener, divided by the median time of an append.
     */
    public static final String OPEN = "OPEN ";
    /** Opens so many listeners, each for a separate subject. */
    public static final String FILTER = "FILTER ";
    /** Publishes each millisecond to these subjects in turn, so many times. Returns the last sequence. */
    public static final String PUBLISH = "PUBLISH ";
    /** Waits until these listeners have passed a sequence. */
    public static final String AWAIT = "AWAIT ";

    private static final byte[] COMMAND = new byte[100];
    private static final int WARM_UP_BURST = 100;

    private final OrderedLog log;
    private final List<Listener> filtered = new ArrayList<>();

    private ListenersMain(final OrderedLog log)
    {
        this.log = log;
    }

    /** The arguments are an unused one and a {@link RunSpec}. */
    public static void main(final String[] args) throws Exception
    {
        try (SynodClient client = SynodContender.newClient(RunSpec.parse(args).setup()))
        {
            client.append(COMMAND).get();
            Requests.serve(new ListenersMain(client)::respond);
        }
        System.exit(0);
    }

    private Object respond(final String request) throws Exception
    {
        final int split = request.indexOf(' ') + 1;
        final long number = Long.parseLong(request.substring(split));
        return switch (request.substring(0, split))
        {
            case WARM_UP -> warmUp(number);
            case OPEN -> open(number);
            case FILTER -> filter(number);
            case PUBLISH -> publish(number);
            case AWAIT -> await(number);
            default -> throw new IllegalArgumentException(request);
        };
    }

    /** With one command at a time, the JIT would compile the append much later than in a busy application. */
    private double warmUp(final long millis) throws Exception
    {
        medianNs(millis, () ->
        {
            for (int i = 1; i < WARM_UP_BURST; i++)
            {
                final CompletableFuture<Long> unused = log.append(COMMAND);
            }
            return log.append(COMMAND).get();
        });
        return open(millis / 2);
    }

    private double open(final long millis) throws Exception
    {
        final double appendNs = medianNs(millis, () -> log.append(COMMAND).get());
        return medianNs(millis, () ->
        {
            try (Listener listener = listen(log, Start.now()))
            {
                return require(listener.awaitCaughtUp(Child.TIMEOUT));
            }
        }) / appendNs;
    }

    private static long medianNs(final long millis, final Callable<?> operation) throws Exception
    {
        final Histogram times = new Histogram(3);
        final long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        do
        {
            final long startNs = System.nanoTime();
            operation.call();
            times.recordValue(System.nanoTime() - startNs);
        }
        while (System.nanoTime() - deadlineNs < 0);
        return times.getValueAtPercentile(50);
    }

    private long filter(final long count) throws Exception
    {
        while (filtered.size() < count)
        {
            filtered.add(listen(log.filter(subject(filtered.size())), Start.sequence(1)));
        }
        return await(log.append(COMMAND).get());
    }

    private long publish(final long count) throws Exception
    {
        final long startNs = System.nanoTime();
        CompletableFuture<Long> last = log.append(COMMAND);
        for (long i = 0; i < count; i++)
        {
            LockSupport.parkNanos(startNs + TimeUnit.MILLISECONDS.toNanos(i) - System.nanoTime());
            last = log.publish(Append.to(subject(i % filtered.size()), COMMAND));
        }
        return last.get();
    }

    private long await(final long sequence) throws Exception
    {
        for (final Listener listener : filtered)
        {
            require(listener.awaitHandled(sequence, Child.TIMEOUT));
        }
        return sequence;
    }

    private static String subject(final long index)
    {
        return "item." + index;
    }

    private static Listener listen(final OrderedLog source, final Start start)
    {
        return source.listen(start, Codec.bytes(), message -> {});
    }

    private static boolean require(final boolean hasCaughtUp) throws TimeoutException
    {
        if (!hasCaughtUp)
        {
            throw new TimeoutException("a listener has not caught up");
        }
        return true;
    }
}
