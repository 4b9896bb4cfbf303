// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import io.synod.annotation.Internal;
import io.synod.support.Daemon;

/**
 * Notices when a client's machine reaches a member from another address, as after a change of Wi-Fi, VPN or DHCP lease.
 * It reads the routing table only while a member is silent, and on another thread. One thread at a time may use it.
 */
@Internal
public final class AddressWatch
{
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);
    /** The response host for which {@link ClientChannels} chooses the address. */
    private static final String AUTOMATIC = "127.0.0.1";

    /** The source addresses of datagrams to one member. Each is null if there was no route. */
    private static final class Route
    {
        private final String host;
        private final CompletableFuture<String> atOpen;
        private CompletableFuture<String> latest;

        private Route(final String host, final CompletableFuture<String> atOpen)
        {
            this.host = host;
            this.atOpen = atOpen;
            latest = atOpen;
        }
    }

    private final BiFunction<String, Executor, CompletableFuture<String>> sources;
    private String responseHost;
    private Route[] routes = {};
    private long checkedNs = System.nanoTime();

    public AddressWatch(final String responseHost)
    {
        this(responseHost, (host, thread) ->
            HostNames.SYSTEM.find(host).thenApplyAsync(OwnHost::towards, thread).exceptionally(unknown -> null));
    }

    /** {@code sources} finds the source address of datagrams to a host. */
    AddressWatch(final String responseHost, final BiFunction<String, Executor, CompletableFuture<String>> sources)
    {
        this.responseHost = responseHost;
        this.sources = sources;
    }

    /** Records the routes just before sockets are opened, and returns the response host for them. */
    public String onOpen(final MemberAddresses members)
    {
        routes = members.stream().filter(member -> !member.isLoopback()).map(MemberAddress::host).distinct()
            .map(host -> new Route(host, sources.apply(host, Runnable::run))).toArray(Route[]::new);

        return responseHost;
    }

    /** Returns true once per interval, unless all members have loopback addresses. */
    public boolean isCheckDue()
    {
        if (routes.length == 0 || System.nanoTime() - checkedNs < CHECK_INTERVAL_NS)
        {
            return false;
        }
        checkedNs = System.nanoTime();

        return true;
    }

    /** Returns whether the sockets must be reopened. If {@code isSilent}, it also starts lookups for the next call. */
    public boolean hasChanged(final boolean isSilent)
    {
        boolean hasChanged = false;
        for (final Route route : routes)
        {
            if (isSilent && route.latest.isDone())
            {
                hasChanged |= follow(route.atOpen.join(), route.latest.join());
                route.latest = sources.apply(route.host, task -> Daemon.start("synod-routes", task));
            }
        }

        return hasChanged;
    }

    private boolean follow(final String before, final String now)
    {
        // Without a route, the old address may yet return. A member's name may also resolve only after its start.
        if (now == null || now.equals(before) || before == null && isInUse(now))
        {
            return false;
        }
        if (responseHost.equals(before))
        {
            // This response host has only repeated the routing table's choice.
            responseHost = AUTOMATIC;
        }

        return true;
    }

    private boolean isInUse(final String source)
    {
        return Stream.of(routes).anyMatch(route -> source.equals(route.atOpen.getNow(null)));
    }
}
