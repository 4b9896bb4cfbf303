// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.protocol;

import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** One client connection, as request handlers see it. Thread-safe. */
public final class Session
{
    private final InetSocketAddress remote;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();
    private volatile Access access;

    public Session(final InetSocketAddress remote, final Access access)
    {
        this.remote = remote;
        this.access = access;
    }

    public InetSocketAddress remote()
    {
        return remote;
    }

    public Access access()
    {
        return access;
    }

    public void access(final Access authenticated)
    {
        access = authenticated;
    }

    /** Completes when the connection has closed. Its callbacks stay in memory until then. */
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
