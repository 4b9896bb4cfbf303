// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.cluster;

import java.lang.System.Logger.Level;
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

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.failure.Reason;
import io.synod.kafka.protocol.KafkaErrors;
import io.synod.store.HeldLease;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.ReadResult;
import io.synod.store.Store;
import io.synod.store.Watch;
import io.synod.support.Daemon;

/**
 * Maintains the list of running gateways, which Kafka clients see as brokers. A background thread registers this
 * gateway in the {@link GatewayStore} under a lease, and watches the other gateways' registrations. After any failure
 * the thread starts over, and the last known list stays in use meanwhile.
 */
public final class Brokers implements AutoCloseable
{
    private static final String PREFIX = "brokers/";
    /** The suffix of a second key, with which a gateway announces leader epochs. Release 0.2.0 ignores it. */
    private static final String EPOCHS = "/epochs";
    private static final Duration LEASE_TTL = Duration.ofSeconds(6);
    private static final long RETRY_MS = 250;
    private static final long CLOSE_MS = 1000;
    private static final long READY_SECONDS = 10;

    private final NamedLogs logs;
    private final Broker self;
    private final Thread thread = new Daemon("synod-kafka-brokers").newThread(this::run);
    private final CompletableFuture<Void> registered = new CompletableFuture<>();
    private final PortChecks ports = new PortChecks();
    private volatile GatewayStore store;
    private volatile HeldLease ownLease;
    private volatile NavigableMap<Integer, Broker> brokers;
    private volatile boolean haveEpochs;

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
        final HeldLease lease = ownLease;
        return broker != null && lease != null && lease.isHeld() && (id == self.id() || ports.isListening(broker));
    }

    /**
     * Returns the leader epoch to report: -1 until all running gateways know epochs. Clients would otherwise ignore the
     * metadata of the older gateways.
     */
    public int reported(final int epoch)
    {
        return haveEpochs ? epoch : -1;
    }

    /** Whether no gateway of release 0.2.0 is running. It is false until this gateway has registered. */
    public boolean areUpgraded()
    {
        return haveEpochs;
    }

    /** Returns the options for a new topic, with a random id unless an older gateway would report another. */
    public LogOptions withTopicId(final LogOptions options)
    {
        return haveEpochs ? KafkaTopic.withNewId(options) : options;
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
                open.store().close();
            }
        }
    }

    private static String report(final String problem, final String lastProblem)
    {
        if (!Objects.equals(problem, lastProblem))
        {
            System.getLogger("io.synod").log(Level.WARNING, "the Kafka gateway cannot register in the log '" +
                GatewayStore.LOG_NAME + "', and keeps trying: " + problem);
        }
        return problem;
    }

    /** Registers this gateway and watches the others. Blocks until the lease or the watch is lost. */
    private void register(final Store shared) throws InterruptedException, ExecutionException
    {
        try (HeldLease lease = shared.newLease(LEASE_TTL).get())
        {
            shared.put(PREFIX + self.id() + EPOCHS, new byte[0], lease).get();
            shared.put(PREFIX + self.id(), self.address(), lease).get();
            final ReadResult listed = shared.read(Op.list(KeyRange.prefix(PREFIX)), Consistency.LINEARIZABLE).get();
            final Map<String, String> addresses = new HashMap<>();
            listed.keys().forEach(key -> addresses.put(key.key(), key.text()));
            publish(addresses);
            ownLease = lease;
            try (Watch watch = shared.watch(KeyRange.prefix(PREFIX), listed.revision() + 1, changes ->
            {
                changes.forEach(change -> addresses.compute(
                    change.key(), (key, old) -> change.now().map(KeyValue::text).orElse(null)));
                publish(addresses);
            }))
            {
                registered.complete(null);
                CompletableFuture.anyOf(lease.lost(), watch.end()).get();
            }
        }
    }

    private void publish(final Map<String, String> addresses)
    {
        final NavigableMap<Integer, Broker> all = new TreeMap<>();
        addresses.forEach((key, address) -> Broker.parse(key.substring(PREFIX.length()), address)
            .ifPresent(broker -> all.put(broker.id(), broker)));
        all.put(self.id(), self);
        haveEpochs = all.keySet().stream().allMatch(id -> addresses.containsKey(PREFIX + id + EPOCHS));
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
