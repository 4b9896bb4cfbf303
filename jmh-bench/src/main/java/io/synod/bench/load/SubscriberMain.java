// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.util.List;
import java.util.Scanner;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.agrona.CloseHelper;
import org.agrona.collections.LongArrayList;

import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.Contender;
import io.synod.bench.system.Subscribers;

/**
 * The main class of a process with subscribers. The parent process sends it requests on standard input, each a word and
 * its numbers. Every request gets one {@link #RESPONSE}.
 */
public final class SubscriberMain
{
    /** Starts subscribers. Followed by the number of the first command, and the number of subscribers. */
    public static final String SUBSCRIBE = "SUBSCRIBE";
    /** Discards the delays so far. Followed by a time; only commands that are due from then on count. */
    public static final String BEGIN = "BEGIN";
    /** Followed by the time at which the measurement ended. The response is the lag of the slowest subscriber. */
    public static final String END = "END";
    /**
     * Waits until each subscriber has all commands below the given number, and closes the subscribers. The response is
     * the histogram of the delays.
     */
    public static final String FINISH = "FINISH";
    /**
     * Reads the commands from the first number up to the second, exclusive. The response is the time from the first
     * delivery to the last, in nanoseconds.
     */
    public static final String REPLAY = "REPLAY";
    public static final String RESPONSE = "RESPONSE ";
    /** Follows {@link #RESPONSE} if the request has failed, and is followed by the cause. */
    public static final String FAILED = "FAILED ";
    /** Subscribers with a longer lag at the end of a measurement have fallen behind, and are closed at once. */
    public static final long MAX_LAG_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final String EXIT = "EXIT";
    private static final long WAIT_NS = TimeUnit.MINUTES.toNanos(1);

    private final Recorder delaysNs = new Recorder(3);
    private final Contender contender;
    private final ClusterSetup setup;
    private final int processId;
    private List<Subscriber> handlers = List.of();
    /** Null while there are no subscribers. */
    private Subscribers subscribers;
    private volatile long fromNs = System.nanoTime();

    SubscriberMain(final Contender contender, final ClusterSetup setup, final int processId)
    {
        this.contender = contender;
        this.setup = setup;
        this.processId = processId;
    }

    /** The arguments are the id of the process, which selects its ports, and a {@link RunSpec}. */
    public static void main(final String[] args)
    {
        final RunSpec spec = RunSpec.parse(args);
        try
        {
            new SubscriberMain(spec.loadContender(), spec.setup(), Integer.parseInt(args[0])).run();
        }
        catch (final Exception ex)
        {
            ex.printStackTrace(System.err);
            System.out.println(RESPONSE + FAILED + (ex instanceof RunFailure ? ex.getMessage() : ex.toString()));
        }
        // Some clients leave threads behind that would keep the process alive.
        System.exit(0);
    }

    private void run() throws Exception
    {
        final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
        Requests.forEach(requests::add, () -> requests.add(EXIT));
        System.out.println(Requests.RUNNING);
        try
        {
            for (String request = requests.take(); !EXIT.equals(request); request = requests.take())
            {
                System.out.println(RESPONSE + respond(request));
                while (subscribers != null && requests.isEmpty())
                {
                    subscribers.poll();
                }
            }
        }
        finally
        {
            unsubscribe();
        }
    }

    String respond(final String request) throws Exception
    {
        final Scanner words = new Scanner(request);
        return switch (words.next())
        {
            case SUBSCRIBE -> subscribe(words.nextLong(), words.nextInt());
            case BEGIN -> begin(words.nextLong());
            case END -> Long.toString(end(words.nextLong()));
            case FINISH -> Histograms.toWord(finish(words.nextLong()));
            case REPLAY -> Long.toString(replay(words.nextLong(), words.nextLong()));
            default -> throw new IllegalArgumentException("unknown request: " + request);
        };
    }

    /** The subscribers take turns in timing a command, so that the cost of timing does not grow with their number. */
    private String subscribe(final long firstNumber, final int count) throws Exception
    {
        final long nowNs = System.nanoTime();
        handlers = IntStream.range(0, count)
            .mapToObj(index -> new Subscriber(firstNumber, nowNs, firstNumber + index, count, this::onTimed)).toList();
        subscribers = contender.subscribe(setup, processId, firstNumber, handlers);
        pollUntil("the subscribers are connected", subscribers::isReady);
        return "";
    }

    private void onTimed(final long dueNs)
    {
        if (dueNs - fromNs >= 0)
        {
            delaysNs.recordValue(Math.max(0, System.nanoTime() - dueNs));
        }
    }

    private String begin(final long atNs)
    {
        fromNs = atNs;
        delaysNs.reset();
        return "";
    }

    private long end(final long atNs)
    {
        final long lagNs = handlers.stream().mapToLong(each -> each.lagNs(atNs)).max().orElseThrow();
        if (lagNs > MAX_LAG_NS)
        {
            unsubscribe();
        }
        return lagNs;
    }

    private Histogram finish(final long numberLimit)
    {
        if (subscribers != null)
        {
            awaitCommands(numberLimit);
        }
        handlers.forEach(Subscriber::checkOrder);
        return delaysNs.getIntervalHistogram();
    }

    private long replay(final long firstNumber, final long numberLimit) throws Exception
    {
        final LongArrayList timesNs = new LongArrayList();
        handlers = List.of(new Subscriber(
            firstNumber, 0, firstNumber, numberLimit - 1 - firstNumber, dueNs -> timesNs.addLong(System.nanoTime())));
        subscribers = contender.subscribe(setup, processId, firstNumber, handlers);
        awaitCommands(numberLimit);
        return timesNs.getLong(1) - timesNs.getLong(0);
    }

    private void awaitCommands(final long numberLimit)
    {
        for (final Subscriber each : handlers)
        {
            pollUntil("each subscriber has command " + (numberLimit - 1), () -> each.nextNumber() >= numberLimit);
        }
        unsubscribe();
    }

    private void pollUntil(final String event, final BooleanSupplier condition)
    {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - startNs > WAIT_NS)
            {
                throw new RunFailure("timed out after a minute waiting until " + event);
            }
            subscribers.poll();
        }
    }

    private void unsubscribe()
    {
        final Subscribers open = subscribers;
        subscribers = null;
        CloseHelper.close(open);
    }
}
