// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.services;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import io.synod.OrderedLog;
import io.synod.processes.MachineFactory;
import io.synod.processes.ProcessCluster;
import io.synod.services.EventStream;
import io.synod.services.ServiceClient;

/** Measures services on real processes. Both clusters run all the time, and the load alternates between them. */
@Command(
    name = "services", mixinStandardHelpOptions = true,
    description = "Compares a typed service with a raw state machine, and measures its events. Each has three " +
        "members with default options.")
public final class ServicesCommand implements Callable<Integer>
{
    private static final int IN_FLIGHT = 2000;
    private static final int LATENCY_SAMPLES = 2000;
    private static final long TIMEOUT_SECONDS = 60;

    /** Sends one transfer. */
    private interface Transfers
    {
        CompletableFuture<?> send(int from, int to) throws InterruptedException;
    }

    @Spec
    private CommandSpec spec;

    @Option(names = "--rounds", description = "Counted rounds of each comparison. Default: 5.")
    private int rounds = 5;

    @Option(names = "--warm-up", description = "Rounds that are printed but not counted. Default: 6.")
    private int warmUp = 6;

    @Option(names = "--seconds", description = "Length of each run. Default: 3.")
    private int seconds = 3;

    @Option(names = "--clients", description = "Clients that share the 1,000 listeners. Default: 1.")
    private int clients = 1;

    @Option(names = "--calls-only", description = "Skips the measurements of events.")
    private boolean isCallsOnly;

    @Override
    public Integer call() throws Exception
    {
        if (rounds < 1 || seconds < 1 || clients < 1)
        {
            throw new IllegalArgumentException("--rounds, --seconds and --clients must be at least 1");
        }
        try (ProcessCluster typed = start(TypedBank::create))
        {
            final ServiceClient<TypedBank> client = ServiceClient.of(TypedBank.class, typed.newClient());
            try (ProcessCluster raw = start(RawBank::new))
            {
                final OrderedLog log = raw.newClient();
                compare("raw", () -> rate((from, to) -> log.submit(RawBank.transfer(from, to, 30))),
                    "typed", () -> rate((from, to) -> client.call(bank -> bank.transfer(name(from), name(to), 30))));
            }
            if (isCallsOnly)
            {
                return 0;
            }
            final Transfers payments = (from, to) -> client.call(bank -> bank.pay(name(from), name(to), 30));
            final OrderedLog remote = typed.newClient();
            compare("no listeners", () -> rate(payments), "1,000 listeners", () -> rateWithListeners(remote, payments));
            compareLatencies(client.blocking(), ServiceClient.of(TypedBank.class, remote));
        }
        return 0;
    }

    private static ProcessCluster start(final MachineFactory factory)
    {
        return ProcessCluster.of(factory).jvmOptions("-Xmx512m", "-XX:TieredStopAtLevel=4").start();
    }

    private static String name(final int account)
    {
        return TypedBank.ACCOUNTS.get(account);
    }

    private void compare(
        final String baseName, final Callable<Double> base, final String otherName, final Callable<Double> other)
        throws Exception
    {
        final double[] ratios = new double[rounds];
        for (int round = -Math.max(0, warmUp); round < rounds; round++)
        {
            final double baseRate = base.call();
            final double otherRate = other.call();
            print("%s: %s %,.0f/s, %s %,.0f/s", round < 0 ? "warm-up" : "round", baseName, baseRate, otherName,
                otherRate);
            ratios[Math.max(0, round)] = otherRate / baseRate;
        }
        print("%s / %s: median %.2f", otherName, baseName, median(ratios));
    }

    /** Returns the completed transfers per second. */
    private double rate(final Transfers transfers) throws Exception
    {
        final CompletableFuture<?>[] window = new CompletableFuture<?>[IN_FLIGHT];
        Arrays.fill(window, CompletableFuture.completedFuture(null));
        final SplittableRandom random = new SplittableRandom(1);
        final long startNs = System.nanoTime();
        int sent = 0;
        while (sent % IN_FLIGHT != 0 || System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(seconds))
        {
            window[sent % IN_FLIGHT].get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            window[sent++ % IN_FLIGHT] =
                transfers.send(random.nextInt(TypedBank.ACCOUNTS.size()), random.nextInt(TypedBank.ACCOUNTS.size()));
        }
        CompletableFuture.allOf(window).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        return sent * 1e9 / (System.nanoTime() - startNs);
    }

    /** Every transfer has an event for one listener. The rate counts the time until all events have arrived. */
    private double rateWithListeners(final OrderedLog log, final Transfers transfers) throws Exception
    {
        final Semaphore received = new Semaphore(0);
        final List<ServiceClient<TypedBank>> readers =
            Stream.generate(() -> ServiceClient.of(TypedBank.class, log)).limit(clients).toList();
        final List<EventStream> streams = new ArrayList<>();
        for (final String account : TypedBank.ACCOUNTS)
        {
            streams.add(readers.get(streams.size() % clients)
                .listen(account, TypedBank.Paid.class, event -> received.release()));
        }
        transfers.send(0, 0).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        received.acquire();
        final AtomicInteger sent = new AtomicInteger();
        final long startNs = System.nanoTime();
        rate((from, to) ->
        {
            sent.incrementAndGet();
            return transfers.send(from, to);
        });
        if (!received.tryAcquire(sent.get(), TIMEOUT_SECONDS, TimeUnit.SECONDS))
        {
            throw new IllegalStateException(
                "only " + received.availablePermits() + " of " + sent + " events have arrived");
        }
        final double rate = sent.get() * 1e9 / (System.nanoTime() - startNs);
        streams.forEach(EventStream::close);
        return rate;
    }

    /** Compares calls that have no listener with calls whose event goes to another client. */
    private void compareLatencies(
        final TypedBank bank, final ServiceClient<TypedBank> reader) throws InterruptedException
    {
        final BlockingQueue<Long> arrivals = new LinkedBlockingQueue<>();
        final double[] calls = new double[LATENCY_SAMPLES];
        final double[] events = new double[LATENCY_SAMPLES];
        for (int i = 0; i < LATENCY_SAMPLES; i++)
        {
            final long startNs = System.nanoTime();
            bank.transfer(name(0), name(0), 1);
            calls[i] = (System.nanoTime() - startNs) / 1e3;
        }
        final EventStream stream =
            reader.listen(name(0), TypedBank.Paid.class, event -> arrivals.add(System.nanoTime()));
        for (int i = 0; i < LATENCY_SAMPLES; i++)
        {
            final long startNs = System.nanoTime();
            bank.pay(name(0), name(0), 1);
            events[i] = (arrivals.take() - startNs) / 1e3;
        }
        stream.close();
        print("median latency: call %.0f us, event %.0f us, ratio %.2f", median(calls), median(events),
            median(events) / median(calls));
    }

    private static double median(final double[] values)
    {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void print(final String format, final Object... values)
    {
        spec.commandLine().getOut().println(String.format(Locale.ROOT, format, values));
    }
}
