// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import com.sun.management.OperatingSystemMXBean;
import org.HdrHistogram.HistogramLogWriter;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.bench.system.Client;

/**
 * A client in a separate process. It prints these lines:
 * <ul>
 * <li>{@code READY} when it is connected, after which it waits for {@code GO};
 * <li>{@code BEGIN} and {@code END} around the measured time;
 * <li>{@code RECOVERED ns} after each {@code KILLED nanoTime} that it receives;
 * <li>{@code DONE} when its files are written.
 * </ul>
 * It then waits for {@linkplain Orders#next another load}, or for the end of its input.
 */
public final class ClientMain
{
    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long BETWEEN_LOADS_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final OperatingSystemMXBean system =
        (OperatingSystemMXBean)ManagementFactory.getOperatingSystemMXBean();
    private final IdleStrategy idle = new YieldingIdleStrategy();
    private final PrintStream out = System.out;
    private final Orders orders = new Orders(System.in);
    private final Client client;
    private Load load;

    private ClientMain(final Load load, final Client client)
    {
        this.load = load;
        this.client = client;
    }

    /**
     * One run. Arguments: the file that {@link RunSpec#write} wrote, and the number of this client, from 0.
     *
     * @throws Exception whatever the contender's client throws.
     */
    public static void main(final String[] args) throws Exception
    {
        final RunSpec spec = RunSpec.read(Path.of(args[0]));
        // Named so that external tools can find this thread.
        Thread.currentThread().setName("bench-client-" + args[1]);
        try (Client client = spec.loadContender().connect(spec.setup()))
        {
            new ClientMain(spec.load(), client).run(spec.setup().directory(), Integer.parseInt(args[1]));
        }
        // Some clients leave threads behind that would keep the process.
        System.exit(0);
    }

    private void run(final Path directory, final int clientId) throws IOException
    {
        // The first calls load many classes, so make them before the measurement.
        Allocated.byAllOthers();
        system.getProcessCpuTime();
        out.println("READY");
        orders.awaitGo();
        long firstNumber = 0;
        while (load != null)
        {
            client.onLoad(load.window());
            final Pump pump = new Pump(client, load, System.nanoTime(), firstNumber);
            warmUp(pump);
            measure(pump, directory, clientId);
            load = awaitLoad(pump);
            firstNumber = pump.acks();
        }
    }

    private void warmUp(final Pump pump)
    {
        if (!load.waitsUntilWarm())
        {
            runUntil(pump, pump.fromNs());
            return;
        }
        final long neverNs = pump.fromNs();
        String order = null;
        while (!Orders.MEASURE.equals(order) && !orders.isToStop())
        {
            // Measuring during the warm-up too keeps the JIT from discarding its code when the real measurement starts.
            pump.measureFrom(System.nanoTime());
            runUntil(pump, neverNs);
            order = orders.takeWarmUpOrder();
            if (Orders.PROGRESS.equals(order))
            {
                out.println(Orders.PROGRESS + " " + pump.acks());
            }
            else if (Orders.NARROW.equals(order))
            {
                pump.narrow(System.nanoTime());
            }
        }
        pump.measureFrom(System.nanoTime());
    }

    /** Keeps the session alive meanwhile. Returns null when there will be no further load. */
    private Load awaitLoad(final Pump previous)
    {
        Load next = null;
        while (next == null && !orders.isToStop())
        {
            client.poll(previous);
            LockSupport.parkNanos(BETWEEN_LOADS_NS);
            next = orders.takeLoad();
        }
        return next;
    }

    private void measure(final Pump pump, final Path directory, final int clientId) throws IOException
    {
        out.println("BEGIN");
        final long cpuNs = system.getProcessCpuTime();
        // A contender's client may have its own threads. This order of calls excludes their own allocations.
        final long byOthers = Allocated.byAllOthers();
        final long byThisThread = Allocated.byThisThread();
        runUntil(pump, pump.toNs());
        final long allocated = Allocated.byThisThread() - byThisThread + Allocated.byAllOthers() - byOthers;
        final long usedNs = system.getProcessCpuTime() - cpuNs;
        out.println("END");
        drain(pump);
        write(pump, usedNs, allocated, directory, clientId);
        out.println("DONE");
    }

    private void runUntil(final Pump pump, final long untilNs)
    {
        long nowNs = System.nanoTime();
        while (nowNs - untilNs < 0 && !orders.isToStop() && !orders.hasWarmUpOrder())
        {
            idle.idle(pump.turn(nowNs));
            nowNs = System.nanoTime();
            if (load.kind() == Load.Kind.FAIL_OVER)
            {
                watchFailOver(pump);
            }
        }
    }

    private void watchFailOver(final Pump pump)
    {
        if (pump.recoveredNs() != 0)
        {
            out.println("RECOVERED " + pump.recoveredNs());
            pump.onLeaderKilled(Long.MAX_VALUE);
        }
        final long killedNs = orders.takeKill();
        if (killedNs != Long.MAX_VALUE)
        {
            pump.onLeaderKilled(killedNs);
        }
    }

    private void drain(final Pump pump)
    {
        final long deadlineNs = System.nanoTime() + DRAIN_NS;
        long nowNs = System.nanoTime();
        while (!pump.isDrained() && nowNs - deadlineNs < 0 && load.kind() != Load.Kind.FAIL_OVER)
        {
            idle.idle(pump.drain());
            nowNs = System.nanoTime();
        }
    }

    private void write(
        final Pump pump, final long cpuNs, final long allocated, final Path directory, final int clientId)
        throws IOException
    {
        final String name = "client-" + clientId;
        try (PrintStream log = new PrintStream(
            Files.newOutputStream(directory.resolve(name + ".hlog")), false, StandardCharsets.UTF_8))
        {
            final HistogramLogWriter writer = new HistogramLogWriter(log);
            writer.outputLegend();
            pump.latencies().setStartTimeStamp(0);
            pump.latencies().setEndTimeStamp(TimeUnit.SECONDS.toMillis(load.seconds()));
            writer.outputIntervalHistogram(pump.latencies());
        }
        pump.gaps().write(directory.resolve(name + ".gaps"));
        final Properties figures = new Properties();
        figures.setProperty("acks", Long.toString(pump.acksThatCount()));
        figures.setProperty("neverAcked", Long.toString(pump.neverAcked()));
        figures.setProperty("longestGapNs", Long.toString(pump.longestGapNs()));
        figures.setProperty("rateSpread", Double.toString(pump.rateSpread()));
        figures.setProperty("cpuNs", Long.toString(cpuNs));
        figures.setProperty("allocated", Long.toString(allocated));
        try (Writer file = Files.newBufferedWriter(directory.resolve(name + ".properties")))
        {
            figures.store(file, null);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException("the figures cannot be written", ex);
        }
    }
}
