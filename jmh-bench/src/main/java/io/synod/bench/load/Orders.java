// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** The orders that a client gets on its standard input. A separate thread reads them, so the client never blocks. */
public final class Orders
{
    /** Asks a client that is warming up for the number of commands acknowledged so far. */
    public static final String PROGRESS = "PROGRESS";
    /** Tells a client that is warming up to use its load's own window from now on. */
    public static final String NARROW = "NARROW";
    /** Ends a warm-up of {@link Load#UNTIL_WARM}. */
    public static final String MEASURE = "MEASURE";

    private static final String KILLED = "KILLED ";
    private static final String LOAD = "LOAD ";

    private final CountDownLatch go = new CountDownLatch(1);
    private final AtomicLong killedNs = new AtomicLong(Long.MAX_VALUE);
    private final Queue<String> warmUpOrders = new ConcurrentLinkedQueue<>();
    private final Queue<Load> loads = new ConcurrentLinkedQueue<>();
    private volatile boolean isToStop;

    /** Begins to read a line for each order. The end of the stream is an order to stop. */
    public Orders(final InputStream in)
    {
        final Thread reader = new Thread(() -> read(in), "orders");
        reader.setDaemon(true);
        reader.start();
    }

    /** The order that gives a client its next load, once it is done with the previous one. */
    public static String next(final Load load)
    {
        final Properties properties = new Properties();
        load.write(properties);
        return properties.entrySet().stream().map(Object::toString).collect(Collectors.joining(" ", LOAD, ""));
    }

    private void read(final InputStream in)
    {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8)))
        {
            for (String line = lines.readLine(); line != null; line = lines.readLine())
            {
                if (line.startsWith(KILLED))
                {
                    killedNs.set(Long.parseLong(line.substring(KILLED.length())));
                }
                else if (line.startsWith(LOAD))
                {
                    final Properties properties = new Properties();
                    properties.load(new StringReader(line.substring(LOAD.length()).replace(' ', '\n')));
                    loads.add(Load.read(properties));
                }
                else if (PROGRESS.equals(line) || NARROW.equals(line) || MEASURE.equals(line))
                {
                    warmUpOrders.add(line);
                }
                else if ("GO".equals(line))
                {
                    go.countDown();
                }
                else
                {
                    isToStop = true;
                }
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("standard input cannot be read", ex);
        }
        finally
        {
            // The process that gave the orders has ended.
            isToStop = true;
            go.countDown();
        }
    }

    void awaitGo()
    {
        try
        {
            go.await();
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            isToStop = true;
        }
    }

    boolean hasWarmUpOrder()
    {
        return !warmUpOrders.isEmpty();
    }

    /** Null if there is none. */
    String takeWarmUpOrder()
    {
        return warmUpOrders.poll();
    }

    /** Null if there is none. */
    Load takeLoad()
    {
        return loads.poll();
    }

    /** Returns the time at which the leader was killed, once per kill; otherwise {@code Long.MAX_VALUE}. */
    long takeKill()
    {
        return killedNs.get() == Long.MAX_VALUE ? Long.MAX_VALUE : killedNs.getAndSet(Long.MAX_VALUE);
    }

    /** Whether the order to begin has come. */
    public boolean isToGo()
    {
        return go.getCount() == 0;
    }

    /** Whether the client must stop. */
    public boolean isToStop()
    {
        return isToStop;
    }
}
