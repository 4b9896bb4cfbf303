// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.util.Set;

import io.synod.transport.keys.Party.Right;

/**
 * The most that the credentials with one name may allow, according to the cluster's key file.
 *
 * @param rights empty if the client was withdrawn.
 * @param grants null if the rights may apply to any log.
 */
record Limit(Set<Right> rights, Grants grants)
{
    static final Limit WITHDRAWN = new Limit(Set.of(), null);

    static Limit of(final Grants grants)
    {
        return new Limit(grants.anywhere(), grants);
    }

    boolean isWithdrawn()
    {
        return rights.isEmpty();
    }

    boolean admits(final Party party)
    {
        return rights.containsAll(party.grants().anywhere()) && (grants == null || grants.cover(party.grants()));
    }

    /** Part of the key file's fingerprint, so it must not change. */
    @Override
    public String toString()
    {
        return grants == null ? Right.list(rights) : grants.toString();
    }
}
