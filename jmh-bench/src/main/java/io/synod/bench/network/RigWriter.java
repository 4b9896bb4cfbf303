// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.HdrHistogram.Histogram;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.bench.load.Requests;
import io.synod.bench.load.RunSpec;
import io.synod.bench.system.Client;
import io.synod.bench.system.ClusterSetup;
import io.synod.bench.system.ClusterSetup.FailOver;

/**
 * The main class of a client process in a {@link Rig}. It exits when its input ends, and answers each request with a
 * line:
 * <ul>
 * <li>{@code write LENGTH IN_FLIGHT PER_SECOND} starts a load; a rate of 0 means no limit;
 * <li>{@code mark} returns the {@link Interval} since the previous mark or the start of the load;
 * <li>{@code stop} stops offering commands, and returns the number still in flight;
 * <li>{@code acknowledged} returns the number of acknowledgements since the start of the load.
 * </ul>
 */
public final class RigWriter implements Client.Acks
{
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final String EXIT = "exit";

    private final Client client;
    private final Histogram gaps = new Histogram(TimeUnit.HOURS.toNanos(1), 3);
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[0]);
    private int maxInFlight;
    private int perSecond;
    private long offered;
    private long acknowledged;
    private long startNs;
    private long markNs;
    private long acknowledgedAtMark;
    private long lastAckNs;

    private RigWriter(final Client client)
    {
        this.client = client;
    }

    /**
     * Statistics of the acknowledgements between two {@code mark} requests.
     *
     * @param medianGapNs the median time between polls that returned acknowledgements. With one command in flight, this
     *     is the latency.
     * @param longestGapNs the longest time without an acknowledgement, including the time from the last one to the end
     *                     of the interval.
     */
    public record Interval(long commands, long durationNs, long medianGapNs, long longestGapNs)
    {
        /** Parses the answer to {@code mark}. */
        public static Interval parse(final String line)
        {
            final String[] words = line.split(" ");
            return new Interval(
                Long.parseLong(words[0]), Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]));
        }

        public double perSecond()
        {
            return commands * 1e9 / durationNs;
        }
    }

    /**
     * For Synod, the arguments are the word {@code synod}, and then client options as {@code name=value}. For another
     * system, they are its name, such as {@code etcd}, and the loopback port of its leader.
     */
    public static void main(final String[] args) throws Exception
    {
        final Queue<String> requests = new ConcurrentLinkedQueue<>();
        Requests.forEach(requests::add, () -> requests.add(EXIT));
        int exitCode = 0;
        try (Client client = connect(args))
        {
            new RigWriter(client).run(requests);
        }
        catch (final Exception ex)
        {
            ex.printStackTrace(System.err);
            exitCode = 1;
        }
        // Some client libraries leave threads behind that would keep the process alive.
        System.exit(exitCode);
    }

    private static Client connect(final String[] args) throws Exception
    {
        if ("synod".equals(args[0]))
        {
            final Properties options = new Properties();
            for (int i = 1; i < args.length; i++)
            {
                final String[] option = args[i].split("=", 2);
                options.setProperty(option[0], option[1]);
            }
            return new Sessions(options);
        }
        final ClusterSetup setup =
            new ClusterSetup(1, Integer.parseInt(args[1]), Path.of(""), true, 0, FailOver.DEFAULT, Map.of());
        return new RunSpec(args[0], setup).loadContender().connect(setup);
    }

    private void run(final Queue<String> requests)
    {
        for (String request = null; !EXIT.equals(request); request = requests.poll())
        {
            if (request != null)
            {
                System.out.println(answer(request.split(" ")));
            }
            final long due = perSecond == 0 ? Long.MAX_VALUE : (long)((System.nanoTime() - startNs) / 1e9 * perSecond);
            while (offered < due && offered - acknowledged < maxInFlight &&
                client.offer(offered, command, command.capacity()))
            {
                offered++;
            }
            final long before = acknowledged;
            final int work = client.poll(this);
            if (acknowledged > before)
            {
                final long nowNs = System.nanoTime();
                gaps.recordValue(Math.min(nowNs - lastAckNs, gaps.getHighestTrackableValue()));
                lastAckNs = nowNs;
            }
            else if (work == 0)
            {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
    }

    @Override
    public void onAck(final long number)
    {
        acknowledged++;
    }

    private String answer(final String[] request)
    {
        return switch (request[0])
        {
            case "write" ->
                start(Integer.parseInt(request[1]), Integer.parseInt(request[2]), Integer.parseInt(request[3]));
            case "mark" -> mark();
            case "stop" -> stop();
            case "acknowledged" -> Long.toString(acknowledged);
            default -> throw new IllegalArgumentException("invalid request: " + request[0]);
        };
    }

    private String start(final int length, final int inFlight, final int rate)
    {
        if (offered != acknowledged)
        {
            throw new IllegalStateException("the previous load still has commands in flight");
        }
        if (client instanceof Sessions sessions)
        {
            sessions.prepareFor(inFlight);
        }
        final byte[] bytes = new byte[length];
        ThreadLocalRandom.current().nextBytes(bytes);
        command.wrap(bytes);
        maxInFlight = inFlight;
        perSecond = rate;
        offered = 0;
        acknowledged = 0;
        startNs = System.nanoTime();
        lastAckNs = startNs;
        mark();
        return "WRITING";
    }

    private String mark()
    {
        final long nowNs = System.nanoTime();
        final String interval = (acknowledged - acknowledgedAtMark) + " " + (nowNs - markNs) + " " +
            gaps.getValueAtPercentile(50) + " " + Math.max(gaps.getMaxValue(), nowNs - lastAckNs);
        gaps.reset();
        markNs = nowNs;
        acknowledgedAtMark = acknowledged;
        return interval;
    }

    private String stop()
    {
        maxInFlight = 0;
        return Long.toString(offered - acknowledged);
    }
}
