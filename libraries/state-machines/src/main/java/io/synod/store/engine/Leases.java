// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** All leases, indexed by id and by expiry time. */
public final class Leases
{
    private final LeaseClock clock = new LeaseClock();
    private final TreeMap<Long, Lease> byId = new TreeMap<>();
    private final TreeSet<Lease> byDeadline =
        new TreeSet<>(Comparator.<Lease>comparingLong(lease -> lease.deadlineNs).thenComparingLong(Lease::id));
    private boolean hasOwners;

    /** Whether the store records which client owns each lease. The first command of a tenant turns this on. */
    public boolean hasOwners()
    {
        return hasOwners;
    }

    public void recordOwners()
    {
        hasOwners = true;
    }

    public void advance(final long timeNs)
    {
        clock.advance(timeNs);
    }

    /** The replicated time at which the timer must next fire; 0 if there are no leases. */
    public long nextStepNs()
    {
        return byId.isEmpty() ? 0 : clock.replicatedNs() + LeaseClock.STEP_NS;
    }

    /** Returns null if there is no such lease. */
    public Lease get(final long id)
    {
        return byId.get(id);
    }

    /** Returns the leases in id order. */
    public Collection<Lease> all()
    {
        return byId.values();
    }

    public Collection<Lease> from(final long id)
    {
        return byId.tailMap(id).values();
    }

    public Lease grant(final long id, final long ttlNs)
    {
        final Lease lease = add(id, ttlNs, clock.nowNs() + ttlNs, true);
        lease.owner(hasOwners ? "" : null);
        return lease;
    }

    Lease add(final long id, final long ttlNs, final long deadlineNs, final boolean isRenewable)
    {
        final Lease lease = new Lease(id, ttlNs, deadlineNs, isRenewable);
        byId.put(id, lease);
        byDeadline.add(lease);
        return lease;
    }

    public void renew(final Lease lease)
    {
        byDeadline.remove(lease);
        lease.deadlineNs = clock.nowNs() + lease.ttlNs();
        byDeadline.add(lease);
    }

    /**
     * Makes all leases non-renewable after a restore from a backup, so that they expire. Each lease first gets its full
     * time to live once more: its holder may have just renewed it, and may rely on it for that long.
     */
    void expireAll()
    {
        for (final Lease lease : List.copyOf(byId.values()))
        {
            byDeadline.remove(lease);
            final Lease ending = add(lease.id(), lease.ttlNs(), clock.nowNs() + lease.ttlNs(), false);
            ending.owner(lease.owner());
            ending.keys().addAll(lease.keys());
        }
    }

    /** The time until the lease expires, unless it is renewed. */
    public long leftNs(final Lease lease)
    {
        return Math.max(0, lease.deadlineNs - clock.nowNs());
    }

    /** Returns the next expired lease, or null. */
    public Lease ended()
    {
        return byDeadline.isEmpty() || byDeadline.first().deadlineNs > clock.nowNs() ? null : byDeadline.first();
    }

    /** Removes a lease whose keys have been deleted. */
    public void remove(final Lease lease)
    {
        byId.remove(lease.id());
        byDeadline.remove(lease);
    }

    /**
     * Updates the leases' key sets after a change. While a snapshot is loaded, old versions may name leases that no
     * longer exist.
     */
    void onChange(final Version older, final Version next)
    {
        if (older != null && older.lease() != 0 && older.lease() != next.lease())
        {
            final Lease lease = byId.get(older.lease());
            if (lease != null)
            {
                lease.keys().remove(older.key());
            }
        }
        if (next.lease() != 0)
        {
            final Lease lease = byId.get(next.lease());
            if (lease != null)
            {
                lease.keys().add(next.key());
            }
        }
    }

    LeaseClock clock()
    {
        return clock;
    }

    void clear()
    {
        hasOwners = false;
        byId.clear();
        byDeadline.clear();
    }
}
