// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.NavigableMap;
import java.util.TreeMap;

import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.Stamp;

/**
 * The keys that transactions have claimed after a conflict. A claim blocks conflicting transactions with a later ticket
 * (a timestamp), so the earliest transaction can always commit. Claims prevent starvation, and safety does not depend
 * on them, so they can simply expire.
 */
final class ClaimTable
{
    private static final long LIFETIME_NS = 1_000_000_000L;
    private static final int MAX_CLAIMS = 512;

    private record Claim(Footprint footprint, long untilNs)
    {
    }

    private final NavigableMap<Stamp, Claim> byTicket = new TreeMap<>();

    int size()
    {
        return byTicket.size();
    }

    void put(final Stamp ticket, final Footprint footprint, final long timeNs)
    {
        byTicket.put(ticket, new Claim(footprint, timeNs + LIFETIME_NS));
        if (byTicket.size() > MAX_CLAIMS)
        {
            byTicket.pollLastEntry();
        }
    }

    /** Returns the time of the last ticket in the queue, which must not be empty. */
    long lastTicketNs()
    {
        return byTicket.lastKey().bornNs();
    }

    void remove(final Stamp ticket)
    {
        byTicket.remove(ticket);
    }

    void expire(final long timeNs)
    {
        if (!byTicket.isEmpty())
        {
            byTicket.values().removeIf(claim -> claim.untilNs <= timeNs);
        }
    }

    /** Returns the keys of a claim; null if there is no such claim. */
    Footprint footprintOf(final Stamp ticket)
    {
        final Claim claim = byTicket.get(ticket);
        return claim == null ? null : claim.footprint;
    }

    boolean hasEarlierConflict(final Stamp ticket, final Footprint footprint)
    {
        for (final Claim claim : byTicket.headMap(ticket).values())
        {
            if (claim.footprint.conflictsWith(footprint))
            {
                return true;
            }
        }
        return false;
    }

    void write(final FieldWriter out)
    {
        out.writeAll(byTicket.entrySet(), (entry, to) ->
        {
            entry.getKey().write(to);
            entry.getValue().footprint.write(to);
            to.writeLong(entry.getValue().untilNs);
        });
    }

    void read(final FieldReader in)
    {
        in.readMap(byTicket, Stamp::read, from -> new Claim(Footprint.read(from), from.readLong()));
    }
}
