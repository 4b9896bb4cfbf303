// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import io.synod.store.engine.Lease;
import io.synod.support.FieldWriter;

/**
 * A client whose credentials restrict it to a key prefix. It may use only its own leases.
 * <p>
 * A lease that was created before the store recorded owners has no owner. The client may claim such a lease if the
 * lease has at least one key, and all its keys begin with the prefix.
 *
 * @param claimsEmpty whether the client may also claim an ownerless lease that has no keys. Only commands in
 *     existing logs have it set.
 */
record Tenant(String name, String prefix, boolean claimsEmpty)
{
    Tenant(final String name, final String prefix)
    {
        this(name, prefix, false);
    }

    static Tenant read(final MessageReader in)
    {
        return new Tenant(in.readText(), in.readText(), in.readBoolean());
    }

    void write(final FieldWriter out)
    {
        out.writeText(name);
        out.writeText(prefix);
        out.writeBoolean(claimsEmpty);
    }

    boolean mayUse(final Lease lease)
    {
        if (lease.owner() != null)
        {
            return lease.owner().equals(name);
        }
        return lease.keys().isEmpty() ? claimsEmpty : lease.keys().stream().allMatch(KeyRange.prefix(prefix)::has);
    }

    /** As {@link #mayUse}, for commands: the client becomes the owner of a lease that had none. */
    boolean claim(final Lease lease)
    {
        final boolean mayUse = mayUse(lease);
        if (mayUse)
        {
            lease.owner(name);
        }
        return mayUse;
    }
}
