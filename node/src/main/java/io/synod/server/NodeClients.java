// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import org.agrona.collections.MutableInteger;
import org.agrona.collections.Object2ObjectHashMap;

/** Counts the clients of all logs together, because client limits apply per node. For the replica thread only. */
public final class NodeClients
{
    /** The number of connections above the limit that get a rejection; further ones get no response. */
    static final int MAX_REFUSALS = 16;

    /**
     * At most {@link #MAX_REFUSALS} rejections are sent in this period. Each needs a channel, which keeps its socket
     * for two seconds after it closes. Rejected clients retry immediately, and could otherwise use up all file
     * descriptors.
     */
    private static final long REFUSALS_NS = 3_000_000_000L;

    /**
     * The limit on all connections together. The configured limit counts client processes, and each process may have
     * many connections.
     */
    private static final int MAX_CONNECTIONS = 1 << 16;

    public final OutdatedClients outdated = new OutdatedClients();
    final ClientThrottle throttle = new ClientThrottle();
    /** For each client process that is served, the number of its connections. */
    private final Object2ObjectHashMap<String, MutableInteger> clients = new Object2ObjectHashMap<>();
    private int connections;
    private long refusalsNs = Long.MIN_VALUE / 2;
    private int refusals;
    private volatile int memberClients;

    /** Raises the limit by the members, which are each other's clients for the catalog. Any thread may call this. */
    public void allowMembers(final int count)
    {
        memberClients = count;
    }

    boolean hasCapacity(final String client, final int maxClients)
    {
        return connections < MAX_CONNECTIONS &&
            (clients.size() < maxClients + memberClients || clients.containsKey(client));
    }

    void add(final String client)
    {
        connections++;
        clients.computeIfAbsent(client, key -> new MutableInteger()).increment();
    }

    void remove(final String client)
    {
        connections--;
        if (clients.get(client).decrementAndGet() == 0)
        {
            clients.remove(client);
        }
    }

    /** Counts a rejection, and returns whether it may be sent. */
    boolean countRefusal(final long nowNs)
    {
        if (nowNs - refusalsNs >= REFUSALS_NS)
        {
            refusalsNs = nowNs;
            refusals = 0;
        }
        refusals++;
        return refusals <= MAX_REFUSALS;
    }
}
