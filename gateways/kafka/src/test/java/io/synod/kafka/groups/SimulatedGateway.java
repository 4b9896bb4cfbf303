// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.groups;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import org.agrona.concurrent.NanoClock;

import io.synod.NamedLogs;
import io.synod.kafka.cluster.GatewayStore;
import io.synod.kafka.term.CoordinatorContext;
import io.synod.simulation.LogsHost;
import io.synod.store.Store;

import static org.junit.jupiter.api.Assertions.assertFalse;

/** The production coordinator in a simulated process. */
class SimulatedGateway implements CoordinatorContext
{
    private static final GroupLimits LIMITS = new GroupLimits(10, 100, 64 << 10, 1 << 20, Duration.ZERO);

    final LogsHost host;
    final Coordinator coordinator;
    private final Directory directory;
    private final NamedLogs logs;
    private final CompletableFuture<Store> store;
    private boolean isChosen;

    /** The running gateways, and which of them should coordinate. */
    static final class Directory
    {
        private static final long TROUBLE_NS = TimeUnit.SECONDS.toNanos(30);

        final Map<Integer, SimulatedGateway> gateways = new TreeMap<>();
        private final long calmNs;
        private final int mostMs;
        private long nextChangeNs;
        private int chosen = 1;
        private int mildness = 1;

        private Directory(final LogsHost host)
        {
            calmNs = host.clock().nanoTime() + TROUBLE_NS;
            mostMs = 500 << host.random().nextInt(4);
            nextChangeNs = host.clock().nanoTime();
        }

        static Directory of(final LogsHost host)
        {
            return host.shared(Directory.class, () -> new Directory(host));
        }

        boolean isCalm(final LogsHost host)
        {
            return !host.isFaultPeriod() && host.clock().nanoTime() - calmNs >= 0;
        }

        /** Makes the faults rarer by a factor. */
        void soften(final int factor)
        {
            mildness = factor;
        }

        /** Whether a request may meet a fault. */
        boolean isTroubled(final LogsHost host)
        {
            return !isCalm(host) && (mildness == 1 || host.random().nextInt(mildness) == 0);
        }

        int chosen(final LogsHost host)
        {
            if (!isCalm(host) && host.clock().nanoTime() - nextChangeNs >= 0)
            {
                chosen = 1 + host.random().nextInt(GroupSeeds.GATEWAYS);
                nextChangeNs =
                    host.clock().nanoTime() + TimeUnit.MILLISECONDS.toNanos(host.random().nextInt(mostMs * mildness));
                host.tell("gateway " + chosen + " is chosen");
            }
            return chosen;
        }
    }

    SimulatedGateway(final LogsHost host, final NamedLogs logs)
    {
        this.host = host;
        this.logs = logs;
        directory = Directory.of(host);
        store = logs.logAsync(GatewayStore.LOG_NAME)
            .thenApply(log -> Store.on(log, host.executor(), host.clock()));
        coordinator = new Coordinator(this, LIMITS);
        directory.gateways.put(host.number(), this);
    }

    static CompletableFuture<Void> start(final LogsHost host)
    {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        new SimulatedGateway(host, slow(host, host.logs()))
            .followChoice(host.shared(GroupLedger.class, GroupLedger::new)::isDone, end);
        return end;
    }

    static NamedLogs slow(final LogsHost host, final NamedLogs logs)
    {
        final Directory directory = Directory.of(host);
        return new SlowLinks(host, () -> directory.isTroubled(host)).around(logs);
    }

    void choose(final boolean isCoordinator)
    {
        isChosen = isCoordinator;
    }

    /** A gateway learns quickly that it is chosen, and sometimes very late that it no longer is. */
    void followChoice(final BooleanSupplier isDone, final CompletableFuture<Void> end)
    {
        if (isDone.getAsBoolean())
        {
            end.complete(null);
            return;
        }
        isChosen = directory.chosen(host) == host.number();
        final boolean isLate = isChosen && !directory.isCalm(host) && host.random().nextInt(4) == 0;
        final Future<?> unused = host.after(Duration.ofMillis(host.random().nextInt(isLate ? 4000 : 100)))
            .thenRun(() -> followChoice(isDone, end));
    }

    @Override
    public ScheduledExecutorService executor()
    {
        return host.executor();
    }

    @Override
    public NanoClock clock()
    {
        return host.clock();
    }

    @Override
    public UUID randomId()
    {
        return new UUID(0, host.random().nextLong());
    }

    @Override
    public NamedLogs logs()
    {
        return logs;
    }

    @Override
    public CompletableFuture<Store> store()
    {
        return store;
    }

    @Override
    public boolean isChosen()
    {
        return isChosen;
    }

    @Override
    public CompletableFuture<Map<String, Long>> firstSequences(final String prefix)
    {
        throw new AssertionError("every offset of the simulation is a Kafka client's");
    }

    @Override
    public void warn(final String message)
    {
        assertFalse(message.contains("because of a bug"), message);
        host.tell(message);
    }
}
