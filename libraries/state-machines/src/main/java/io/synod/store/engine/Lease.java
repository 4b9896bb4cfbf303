// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.util.Arrays;
import java.util.Collection;
import java.util.TreeSet;

/** A renewable time to live, and the keys that are deleted when it expires. */
public final class Lease
{
    private final long id;
    private final long ttlNs;
    private final TreeSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
    private final boolean isRenewable;
    /** The expiry time on the {@link LeaseClock}. */
    long deadlineNs;
    private String owner;

    Lease(final long id, final long ttlNs, final long deadlineNs, final boolean isRenewable)
    {
        this.id = id;
        this.ttlNs = ttlNs;
        this.deadlineNs = deadlineNs;
        this.isRenewable = isRenewable;
    }

    public long id()
    {
        return id;
    }

    public long ttlNs()
    {
        return ttlNs;
    }

    /** False if it was granted before a restore from a backup. Such a lease expires, and accepts no new keys. */
    public boolean isRenewable()
    {
        return isRenewable;
    }

    /**
     * The name of the {@code Tenant} (a client restricted to a key prefix) that may use this lease; empty if none may.
     * Null if the lease predates {@link Leases#hasOwners recorded owners}, and no tenant has used it since.
     */
    public String owner()
    {
        return owner;
    }

    public void owner(final String newOwner)
    {
        owner = newOwner;
    }

    /** Returns the keys in byte order. */
    public Collection<byte[]> keys()
    {
        return keys;
    }

    /** Returns the keys after the given one, which need not exist. */
    public Collection<byte[]> keysAfter(final byte[] key)
    {
        return keys.tailSet(key, false);
    }
}
