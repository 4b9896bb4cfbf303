// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import io.synod.store.engine.Lease;
import io.synod.support.FieldWriter;

/**
 * A client whose credentials have a prefix. It may use only its own leases.
 * <p>
 * A lease from before the store recorded owners may be this client's, so the client may claim it if it has keys and all
 * of them begin with the prefix.
 *
 * @param claimsEmpty whether the client may also claim such a lease if it has no keys. This is set after a rolling
 *     upgrade, during which clients must keep all their leases.
 */
record Tenant(String name, String prefix, boolean claimsEmpty)
{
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
