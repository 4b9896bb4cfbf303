// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import org.agrona.collections.MutableInteger;
import org.agrona.collections.Object2ObjectHashMap;

/** What the logs of a node count together, because the limits for clients apply per node. For the replica thread. */
public final class NodeClients
{
    /** Number of connections above the limit that get a refusal; further ones get no answer. */
    static final int REFUSED_ROOM = 16;

    /**
     * Time for which there are no more refusals than that. A channel that was closed keeps its socket for two seconds,
     * and refused clients try again at once: together they could take all file descriptors.
     */
    private static final long REFUSALS_NS = 3_000_000_000L;

    /** The limit of clients is that of processes, each of which may have many connections. This is one for all. */
    private static final int MAX_CONNECTIONS = 1 << 16;

    final ClientPaces paces = new ClientPaces();
    /** For each client process that is served, the number of its connections. */
    private final Object2ObjectHashMap<String, MutableInteger> clients = new Object2ObjectHashMap<>();
    private int connections;
    private long refusalsNs = Long.MIN_VALUE / 2;
    private int refusals;

    boolean hasRoom(final String client, final int maxClients)
    {
        return connections < MAX_CONNECTIONS && (clients.size() < maxClients || clients.containsKey(client));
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

    /** Whether one more client can be told that there is no room. */
    boolean countRefusal(final long nowNs)
    {
        if (nowNs - refusalsNs >= REFUSALS_NS)
        {
            refusalsNs = nowNs;
            refusals = 0;
        }
        refusals++;
        return refusals <= REFUSED_ROOM;
    }
}
