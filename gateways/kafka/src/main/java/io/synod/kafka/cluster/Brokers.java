// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.synod.Consistency;
import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.kafka.upgrade.EpochsKey;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.ReadResult;
import io.synod.store.Store;
import io.synod.store.Txn;
import io.synod.store.Watch;
import io.synod.support.BackgroundLog;
import io.synod.support.Daemon;

/**
 * Maintains the list of running gateways, which Kafka clients see as brokers. A background thread registers this
 * gateway in the {@link GatewayStore} under a lease, and watches the other gateways' registrations. After any failure
 * the thread starts over, and the last known list stays in use meanwhile.
 */
public final class Brokers implements AutoCloseable
{
    private static final String PREFIX = "brokers/";
    private static final Duration LEASE_TTL = Duration.ofSeconds(6);
    private static final long RENEWAL_MS = 1000;
    private static final long RETRY_MS = 250;
    private static final long CLOSE_MS = 1000;
    private static final long READY_SECONDS = 10;

    private final NamedLogs logs;
    private final Broker self;
    private final Thread thread = new Daemon("synod-kafka-brokers").newThread(this::run);
    private final CompletableFuture<Void> registered = new CompletableFuture<>();
    private final PortChecks ports = new PortChecks();
    private volatile GatewayStore store;
    /**
     * The lease of the last registration, or 0; only for the thread. It is no {@code HeldLease}, which would revoke
     * itself after a stall of less than half its time to live, and so move this gateway's partitions.
     */
    private long lease;
    private volatile long registeredUntilNs = System.nanoTime();
    private volatile NavigableMap<Integer, Broker> brokers;

    public Brokers(final NamedLogs logs, final Broker self)
    {
        this.logs = logs;
        this.self = self;
        brokers = new TreeMap<>(Map.of(self.id(), self));
    }

    public void start()
    {
        thread.start();
    }

    public Broker self()
    {
        return self;
    }

    /** Returns the running gateways by id, including this one. A crashed gateway is listed until its lease expires. */
    public NavigableMap<Integer, Broker> all()
    {
        return Collections.unmodifiableNavigableMap(brokers);
    }

    /**
     * Whether a gateway is known to be running, however slowly. It is false for all while this gateway has no lease,
     * because its list may then be out of date.
     */
    boolean isAlive(final int id)
    {
        final Broker broker = brokers.get(id);
        return broker != null && System.nanoTime() - registeredUntilNs < 0 &&
            (id == self.id() || ports.isListening(broker));
    }

    /** Completes when this gateway is registered for the first time. */
    public CompletableFuture<Void> registered()
    {
        return registered.copy();
    }

    /** Returns the current store. During startup, the future waits up to ten seconds for this gateway to register. */
    public CompletableFuture<GatewayStore> store()
    {
        return registered.isDone() ? CompletableFuture.completedFuture(store) :
            registered.thenApply(done -> store).orTimeout(READY_SECONDS, TimeUnit.SECONDS);
    }

    private void run()
    {
        GatewayStore open = null;
        String lastProblem = null;
        try
        {
            while (true)
            {
                try
                {
                    open = open == null ? GatewayStore.open(logs) : open;
                    store = open;
                    register(open.store());
                }
                catch (final ExecutionException | RuntimeException ex)
                {
                    final Reason reason = KafkaErrors.reasonOf(ex);
                    if (reason == Reason.CLOSED || reason == Reason.FAULTED)
                    {
                        return;
                    }
                    lastProblem = report(KafkaErrors.messageOf(ex), lastProblem);
                    if (open != null && (reason == Reason.NO_SUCH_LOG || reason == Reason.CLUSTER_REPLACED))
                    {
                        open.store().close();
                        open = null;
                        lease = 0;
                    }
                }
                Thread.sleep(RETRY_MS);
            }
        }
        catch (final InterruptedException ex)
        {
            // The gateway is closing.
        }
        finally
        {
            if (open != null)
            {
                unregister(open.store());
            }
        }
    }

    private void unregister(final Store shared)
    {
        try (shared)
        {
            if (lease != 0)
            {
                shared.leaseTable().end(lease).get(CLOSE_MS, TimeUnit.MILLISECONDS);
            }
        }
        catch (final InterruptedException | ExecutionException | TimeoutException | SynodException ex)
        {
            // The lease expires instead.
        }
    }

    private static String report(final String problem, final String lastProblem)
    {
        if (!Objects.equals(problem, lastProblem))
        {
            BackgroundLog.warn("the Kafka gateway cannot register in the log '" +
                GatewayStore.LOG_NAME + "', and keeps trying: " + problem);
        }
        return problem;
    }

    /**
     * Registers this gateway and watches the others. Blocks until the lease or the watch is lost. The registration
     * stays after a failure, so that the next one can replace it without a gap.
     */
    private void register(final Store shared) throws InterruptedException, ExecutionException
    {
        long askedNs = System.nanoTime();
        final long granted = shared.leaseTable().grant(0, LEASE_TTL).get();
        lease = granted;
        shared.commit(Txn.of(Op.put(EpochsKey.of(PREFIX + self.id()), new byte[0]).withLease(granted),
            Op.put(PREFIX + self.id(), self.address()).withLease(granted))).get();
        final ReadResult listed = shared.read(Op.list(KeyRange.prefix(PREFIX)), Consistency.LINEARIZABLE).get();
        final Map<String, String> addresses = new HashMap<>();
        listed.keys().forEach(key -> addresses.put(key.key(), key.text()));
        publish(addresses);
        try (Watch watch = shared.watch(KeyRange.prefix(PREFIX), listed.revision() + 1, changes ->
        {
            changes.forEach(change -> addresses.compute(
                change.key(), (key, old) -> change.now().map(KeyValue::text).orElse(null)));
            publish(addresses);
        }))
        {
            do
            {
                registeredUntilNs = askedNs + LEASE_TTL.toNanos();
                registered.complete(null);
                if (endsSoon(watch))
                {
                    return;
                }
                askedNs = System.nanoTime();
            }
            while (!shared.leaseTable().renew(granted).get().isZero());
        }
        finally
        {
            registeredUntilNs = System.nanoTime();
        }
    }

    /** Waits until the next renewal is due. */
    private static boolean endsSoon(final Watch watch) throws InterruptedException, ExecutionException
    {
        try
        {
            watch.end().get(RENEWAL_MS, TimeUnit.MILLISECONDS);
            return true;
        }
        catch (final TimeoutException ex)
        {
            return false;
        }
    }

    private void publish(final Map<String, String> addresses)
    {
        final NavigableMap<Integer, Broker> all = new TreeMap<>();
        addresses.forEach((key, address) -> Broker.parse(key.substring(PREFIX.length()), address)
            .ifPresent(broker -> all.put(broker.id(), broker)));
        all.put(self.id(), self);
        brokers = all;
    }

    /** Ends the registration. */
    @Override
    public void close()
    {
        thread.interrupt();
        Daemon.join(thread, CLOSE_MS);
    }
}
