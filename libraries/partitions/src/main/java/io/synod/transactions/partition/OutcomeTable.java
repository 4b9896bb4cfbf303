// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.NavigableMap;
import java.util.TreeMap;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.PartitionVerdict;
import io.synod.transactions.protocol.Stamp;

/**
 * The outcomes of transactions that this partition has coordinated, and that clients may still ask for. A transaction's
 * id contains a timestamp. An outcome is kept until its client has seen it, or until {@link #KEEP_NS} after that
 * timestamp. A commit command is accepted only within the much shorter {@link #ACCEPT_NS} of that timestamp. So an
 * abort is remembered for as long as a delayed commit command could be accepted. If a client asks about an id that is
 * younger than {@code KEEP_NS} and has no record, that transaction has not committed.
 */
final class OutcomeTable
{
    private static final long ACCEPT_NS = 60_000_000_000L;
    private static final long KEEP_NS = 10 * ACCEPT_NS;
    /** The maximum number of outcomes that one command expires, which bounds its duration. */
    private static final int EXPIRED_AT_ONCE = 16;

    private final NavigableMap<Stamp, PartitionVerdict> byId = new TreeMap<>();

    static boolean isFresh(final Stamp id, final long timeNs)
    {
        return id.bornNs() >= timeNs - ACCEPT_NS && id.bornNs() <= timeNs + ACCEPT_NS;
    }

    static boolean isExpired(final Stamp id, final long timeNs)
    {
        return id.bornNs() < timeNs - KEEP_NS;
    }

    int size()
    {
        return byId.size();
    }

    PartitionVerdict get(final Stamp id)
    {
        return byId.get(id);
    }

    void put(final Stamp id, final PartitionVerdict ruling)
    {
        byId.put(id, ruling);
    }

    void forget(final Stamp id)
    {
        byId.remove(id);
    }

    void expire(final long timeNs)
    {
        for (int i = 0; i < EXPIRED_AT_ONCE && !byId.isEmpty() && isExpired(byId.firstKey(), timeNs); i++)
        {
            byId.pollFirstEntry();
        }
    }

    void write(final FieldWriter out)
    {
        out.writeAll(byId.entrySet(), (entry, to) ->
        {
            entry.getKey().write(to);
            entry.getValue().write(to);
        });
    }

    void read(final FieldReader in)
    {
        in.readMap(byId, Stamp::read, PartitionVerdict::read);
    }
}
