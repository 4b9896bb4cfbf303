// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.IdentityHashMap;

import io.synod.transport.keys.Party;

/** Caches the {@link Sender} of each client, so that checking a command neither hashes nor allocates. */
public final class Senders
{
    /** Bounds the cache. Each handshake creates a new {@link Party}, and nothing reports when one is no longer used. */
    private static final int MAX_CACHED = 1 << 14;

    private final IdentityHashMap<Party, Sender> cached = new IdentityHashMap<>();

    public Sender of(final Party party)
    {
        if (cached.size() == MAX_CACHED && !cached.containsKey(party))
        {
            cached.clear();
        }
        return cached.computeIfAbsent(party, Sender::of);
    }
}
