// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.Stamp;

/**
 * The prepared transactions, which hold locks in this partition, oldest first. Each conflict check scans all of them,
 * so their number is limited.
 */
final class LockTable
{
    private static final int MAX_PREPARED = 1024;

    private final Map<Stamp, Prepared> byId = new LinkedHashMap<>();

    Collection<Prepared> all()
    {
        return byId.values();
    }

    boolean isEmpty()
    {
        return byId.isEmpty();
    }

    boolean isFull()
    {
        return byId.size() >= MAX_PREPARED;
    }

    Prepared get(final Stamp id)
    {
        return byId.get(id);
    }

    /** Returns the oldest transaction whose locks conflict with the footprint; null if there is none. */
    Prepared blockerOf(final Footprint footprint)
    {
        for (final Prepared txn : byId.values())
        {
            if (txn.footprint.conflictsWith(footprint))
            {
                return txn;
            }
        }
        return null;
    }

    void add(final Prepared txn)
    {
        byId.put(txn.id, txn);
    }

    void remove(final Prepared txn)
    {
        byId.remove(txn.id);
    }

    void write(final FieldWriter out)
    {
        out.writeAll(byId.values(), Prepared::write);
    }

    void read(final FieldReader in)
    {
        byId.clear();
        in.readAll(Prepared::read).forEach(this::add);
    }
}
