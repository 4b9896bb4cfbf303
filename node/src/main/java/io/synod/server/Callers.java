// SPDX-License-Identifier: Apache-2.0
package io.synod.server;

import java.util.IdentityHashMap;

import io.synod.Caller;
import io.synod.transport.keys.Party;
import io.synod.transport.keys.Party.Right;

/** Caches the {@link Caller} of each client, so that checking a command does not allocate. */
final class Callers
{
    /** Each handshake makes a new {@link Party}, and nothing reports when one is no longer in use. */
    private static final int MAX_CACHED = 4096;

    private final IdentityHashMap<Party, Caller> cached = new IdentityHashMap<>();

    Caller of(final Party party)
    {
        final Caller known = cached.get(party);
        return known != null ? known : add(party);
    }

    private Caller add(final Party party)
    {
        if (cached.size() == MAX_CACHED)
        {
            cached.clear();
        }
        final Caller caller = new Caller(
            party.name(), party.prefix(), party.may(Right.APPEND), party.may(Right.READ), party.may(Right.ADMINISTER));
        cached.put(party, caller);
        return caller;
    }
}
