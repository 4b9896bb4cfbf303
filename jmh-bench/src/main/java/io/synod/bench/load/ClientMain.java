// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.lang.management.ManagementFactory;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import com.sun.management.OperatingSystemMXBean;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

import io.synod.bench.system.Client;
import io.synod.bench.system.RestingIdle;
import io.synod.bench.system.Subscribers;

/**
 * The main class of a benchmark's client process. The parent process sends it requests on standard input. The client
 * runs one {@link #LOAD} after the other. For each, it warms up, prints {@link #BEGIN} and {@link #END} around the
 * measured time, and then prints {@link #DONE}.
 */
public final class ClientMain
{
    /** The request to run a load, followed by the text from {@link Load#toLine}. */
    public static final String LOAD = "LOAD ";
    /** Asks, during a warm-up, how many commands have been acknowledged. Also the prefix of the response. */
    public static final String PROGRESS = "PROGRESS ";
    /** The request to cut a warm-up's commands in flight from {@link Load#WARM_WINDOW} to the load's own limit. */
    public static final String NARROW = "NARROW";
    /** The request that ends a warm-up of {@link Load#UNTIL_WARM}. */
    public static final String MEASURE = "MEASURE";
    /** Reports that the leader was killed. Followed by the {@link System#nanoTime} of the kill. */
    public static final String KILLED = "KILLED ";
    /** The response to {@link #KILLED}, followed by the nanoseconds until a new command was acknowledged. */
    public static final String RECOVERED = "RECOVERED ";
    /** The request to end the load early, and to exit after it. */
    public static final String STOP = "STOP";
    /** Asks, between loads, how many commands have been acknowledged in all. Also the prefix of the response. */
    public static final String APPENDED = "APPENDED ";
    /** Followed by the {@link System#nanoTime} at which the measured time begins. */
    public static final String BEGIN = "BEGIN";
    public static final String END = "END";
    /** The prefix of the line that reports a load's {@link ClientResult}. */
    public static final String DONE = "DONE ";

    private static final long DRAIN_NS = TimeUnit.SECONDS.toNanos(20);

    private final OperatingSystemMXBean system = (OperatingSystemMXBean)ManagementFactory.getOperatingSystemMXBean();
    private final Queue<Load> loads = new ConcurrentLinkedQueue<>();
    private final Queue<String> warmUpRequests = new ConcurrentLinkedQueue<>();
    private final AtomicLong killedNs = new AtomicLong(Long.MAX_VALUE);
    private final Client client;
    private volatile boolean isStopping;
    private volatile long appended;
    private IdleStrategy idle;
    private Load load;

    private ClientMain(final Client client)
    {
        this.client = client;
    }

    /** The arguments are the client's number and a {@link RunSpec}. */
    public static void main(final String[] args) throws Exception
    {
        final RunSpec spec = RunSpec.parse(args);
        // Named so that external tools can find this thread.
        Thread.currentThread().setName("bench-client-" + args[0]);
        try (Client client = spec.loadContender().connect(spec.setup()))
        {
            new ClientMain(client).run();
        }
        // Some clients leave threads behind that would keep the process alive.
        System.exit(0);
    }

    /** Runs on the thread that reads standard input. */
    private void onRequest(final String request)
    {
        if (request.startsWith(LOAD))
        {
            loads.add(Load.parse(request.substring(LOAD.length())));
        }
        else if (request.startsWith(KILLED))
        {
            killedNs.set(Long.parseLong(request.substring(KILLED.length())));
        }
        else if (APPENDED.equals(request))
        {
            System.out.println(APPENDED + appended);
        }
        else if (STOP.equals(request))
        {
            isStopping = true;
        }
        else
        {
            warmUpRequests.add(request);
        }
    }

    private void run()
    {
        Requests.forEach(this::onRequest, () -> onRequest(STOP));
        // The first calls load many classes, so make them before the measurement.
        Allocated.total();
        system.getProcessCpuTime();
        System.out.println(Requests.RUNNING);
        Pump pump = null;
        while (awaitLoad(pump))
        {
            client.onLoad(load.window());
            idle = load.kind() == Load.Kind.PACED ?
                new SleepingIdleStrategy(Subscribers.NAP_NS) : YieldingIdleStrategy.INSTANCE;
            pump = new Pump(client, load, System.nanoTime(), pump == null ? 0 : pump.acks());
            warmUp(pump);
            measure(pump);
        }
    }

    /**
     * Waits for the next load, and meanwhile polls the client to keep its session alive. Returns false if there will be
     * no further load.
     */
    private boolean awaitLoad(final Pump previous)
    {
        load = null;
        while (load == null && !isStopping)
        {
            if (previous == null || client.poll(previous) == 0)
            {
                LockSupport.parkNanos(RestingIdle.NAP_NS);
            }
            load = loads.poll();
        }
        return load != null;
    }

    private void warmUp(final Pump pump)
    {
        if (!load.waitsUntilWarm())
        {
            runUntil(pump, pump.fromNs());
            return;
        }
        final long neverNs = pump.fromNs();
        String request = null;
        while (!MEASURE.equals(request) && !isStopping)
        {
            // Measure during the warm-up too. Otherwise the real measurement would take new branches, and the JIT would
            // discard its compiled code.
            pump.measureFrom(System.nanoTime());
            runUntil(pump, neverNs);
            request = warmUpRequests.poll();
            if (PROGRESS.equals(request))
            {
                System.out.println(PROGRESS + pump.acks());
            }
            else if (NARROW.equals(request))
            {
                pump.narrow(System.nanoTime());
            }
        }
        pump.measureFrom(System.nanoTime());
    }

    private void measure(final Pump pump)
    {
        // The first use of + would take milliseconds of the measured time.
        System.out.println(BEGIN.concat(Long.toString(pump.fromNs())));
        final long cpuNs = system.getProcessCpuTime();
        final long allocatedBefore = Allocated.total();
        runUntil(pump, pump.toNs());
        final long allocated = Allocated.total() - allocatedBefore;
        final long usedNs = system.getProcessCpuTime() - cpuNs;
        System.out.println(END);
        final long deadlineNs = System.nanoTime() + DRAIN_NS;
        while (!pump.isDrained() && System.nanoTime() - deadlineNs < 0 && load.kind() != Load.Kind.FAIL_OVER)
        {
            idle.idle(pump.drain());
        }
        appended = pump.acks();
        System.out.println(DONE + pump.result(usedNs, allocated).toLine());
    }

    private void runUntil(final Pump pump, final long untilNs)
    {
        long nowNs = System.nanoTime();
        while (nowNs - untilNs < 0 && !isStopping && warmUpRequests.isEmpty())
        {
            idle.idle(pump.doWork(nowNs));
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
            System.out.println(RECOVERED + pump.recoveredNs());
            pump.onLeaderKilled(Long.MAX_VALUE);
        }
        if (killedNs.get() != Long.MAX_VALUE)
        {
            pump.onLeaderKilled(killedNs.getAndSet(Long.MAX_VALUE));
        }
    }
}
