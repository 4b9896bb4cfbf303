// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.protocol;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** One client connection, as request handlers see it. Thread-safe. */
public final class Session
{
    private static final AtomicLong SESSIONS = new AtomicLong();
    /** Beyond this load of the memory, only connections that hold less than {@link #SMALL_SHARE} get more. */
    private static final double SHARED_LOAD = 0.5;
    private static final int SMALL_SHARE = 256 << 10;

    private final long number = SESSIONS.incrementAndGet();
    private final InetSocketAddress remote;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();
    private final AtomicLong heldBytes = new AtomicLong();
    private final Executor executor;
    private final Consumer<String> closer;
    private volatile Access access = Access.NONE;
    private volatile boolean sendsBareTokens;
    private volatile String software = "";
    private volatile String clientName = "";
    private volatile Throttle throttle = Throttle.NONE;
    private volatile DoubleSupplier memoryLoad = () -> 0;

    /** {@code closer} closes the connection, and logs the reason that it is given. */
    public Session(final InetSocketAddress remote, final Executor executor, final Consumer<String> closer)
    {
        this.remote = remote;
        this.executor = executor;
        this.closer = closer;
    }

    /** Higher for a connection that was accepted later. */
    public long number()
    {
        return number;
    }

    public InetSocketAddress remote()
    {
        return remote;
    }

    /** The thread on which this connection's handlers are called. */
    public Executor executor()
    {
        return executor;
    }

    /** Sets the name of the client's library, as sent with ApiVersions. */
    public void software(final String name)
    {
        software = name;
    }

    /** Whether the client has identified itself as Kafka's Java client, as it does from version 2.4. */
    public boolean isJavaClient()
    {
        return software.equals("apache-kafka-java");
    }

    /** Whether the client has named its library. KafkaJS has not, and neither have clients from before Kafka 2.4. */
    public boolean namesItsSoftware()
    {
        return !software.isEmpty();
    }

    /** Sets the name in the client's credentials, to which rate limits apply. */
    public void clientName(final String name)
    {
        clientName = name;
    }

    public void throttle(final Throttle shared)
    {
        throttle = shared;
    }

    /** Counts a batch toward the client's rate limits. */
    public void onProduced(final int records, final long bytes)
    {
        throttle.charge(clientName, records, bytes);
    }

    /** Returns how long the rate limits delay the next Produce request; 0 if they do not. */
    public long produceDelayNs()
    {
        return Math.max(0, throttle.delayNs(clientName));
    }

    /** Sets the source of the {@linkplain MemoryBudget#load load} of the memory that producers share. */
    public void memoryLoad(final DoubleSupplier load)
    {
        memoryLoad = load;
    }

    /** Counts the memory of this connection's unacknowledged records; negative when it is released. */
    public void onHeld(final long bytes)
    {
        heldBytes.addAndGet(bytes);
    }

    /**
     * Whether the connection must finish a Produce request before it starts another. So the producers of a partition
     * that makes no progress leave memory for the others.
     */
    public boolean exceedsItsShare(final long requestBytes)
    {
        return Math.max(requestBytes, heldBytes.get()) >= SMALL_SHARE && memoryLoad.getAsDouble() >= SHARED_LOAD;
    }

    public Access access()
    {
        return access;
    }

    public void access(final Access authenticated)
    {
        access = authenticated;
    }

    /** Whether the client may send all types of request. If not, only ApiVersions and SASL requests are served. */
    public boolean isAdmitted()
    {
        return !Access.NONE.equals(access);
    }

    /** Whether the next frames are SASL tokens without a request header, as after version 0 of SaslHandshake. */
    public boolean sendsBareTokens()
    {
        return sendsBareTokens;
    }

    public void sendsBareTokens(final boolean isBare)
    {
        sendsBareTokens = isBare;
    }

    /** Takes all rights away, and closes the connection. The reason is logged, after the client's address. */
    public void abort(final String reason)
    {
        access = Access.NONE;
        closer.accept(reason);
    }

    /** Completes when the connection has closed. Callbacks added to this future stay in memory until then. */
    public CompletableFuture<Void> closed()
    {
        return closed;
    }

    /** Returns a handler's state for this connection, and creates it at the first call. */
    public <T> T attachment(final Class<T> type, final Supplier<T> factory)
    {
        return type.cast(attachments.computeIfAbsent(type, unused -> factory.get()));
    }
}
