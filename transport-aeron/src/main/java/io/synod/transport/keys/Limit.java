// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.util.Set;

import io.synod.transport.keys.Party.Right;

/**
 * An upper bound on what a client's credentials may allow. It comes from a {@code withdrawn} or {@code restricted} line
 * for that client name in the cluster's key file.
 *
 * @param rights the permitted rights; empty if the client was withdrawn.
 * @param grants the permitted grants; null if the rights may apply to any log.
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

    /** This text is an input to the key file's fingerprint, so its format must not change. */
    @Override
    public String toString()
    {
        return grants == null ? Right.list(rights) : grants.toString();
    }
}
