// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.synod.protocol.ConfigException;
import io.synod.protocol.ConfigException.Prospect;
import io.synod.support.Daemon;

/**
 * Resolves host names asynchronously. A lookup may take ten seconds, so each runs on a separate thread, and only
 * streams to that host wait for it. The media driver gets only addresses, because it would resolve names one at a time
 * and open no other stream meanwhile.
 */
final class HostNames
{
    /** Looks up one name. Tests implement this to replace the machine's name service. */
    @FunctionalInterface
    interface Resolver
    {
        InetAddress resolve(String host) throws UnknownHostException;
    }

    static final HostNames SYSTEM = new HostNames(new UncachedResolver());

    /** Limits concurrent lookups, because clients can send any names. Excess lookups fail, and are retried later. */
    private static final int MAX_LOOKUPS = 256;

    private final Map<String, CompletableFuture<InetAddress>> running = new ConcurrentHashMap<>();
    private final Resolver resolver;
    private final Executor threads;

    HostNames(final Resolver resolver)
    {
        this.resolver = resolver;
        threads = new ThreadPoolExecutor(0, MAX_LOOKUPS, 1, TimeUnit.SECONDS, new SynchronousQueue<>(),
            new Daemon("synod-names"));
    }

    /**
     * Begins to look up a name, or returns the running lookup of the same name. Does not wait: another thread completes
     * the future, unless the host is an address.
     */
    CompletableFuture<InetAddress> find(final String host)
    {
        final InetAddress literal = host.indexOf('%') < 0 ? Endpoint.literal(host) : null;
        if (literal != null)
        {
            return CompletableFuture.completedFuture(literal);
        }
        final CompletableFuture<InetAddress> lookup = new CompletableFuture<>();
        final CompletableFuture<InetAddress> other = running.putIfAbsent(host, lookup);
        if (other != null)
        {
            return other;
        }
        try
        {
            threads.execute(() -> complete(host, lookup));
        }
        catch (final RejectedExecutionException ex)
        {
            running.remove(host);
            lookup.completeExceptionally(
                new UnknownHostException(host + " (" + MAX_LOOKUPS + " other names are being looked up)"));
        }
        return lookup;
    }

    private void complete(final String host, final CompletableFuture<InetAddress> lookup)
    {
        try
        {
            final InetAddress address = resolver.resolve(host);
            running.remove(host);
            lookup.complete(address);
        }
        catch (final Throwable ex)
        {
            // Catch everything: a stream waits for the future to complete.
            running.remove(host);
            lookup.completeExceptionally(ex);
        }
    }

    /** Resolves a host and returns its address as text. It blocks, so use it only at startup. */
    String lookUp(final String host) throws UnknownHostException
    {
        return Endpoint.isAddress(host) ? host : resolver.resolve(host).getHostAddress();
    }

    String addressOf(final String host, final String option)
    {
        try
        {
            return lookUp(host);
        }
        catch (final UnknownHostException ex)
        {
            throw new ConfigException(
                Prospect.LATER, option + " cannot be bound: host '" + host + "' cannot be resolved");
        }
    }
}
