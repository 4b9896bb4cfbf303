// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import org.agrona.collections.LongHashSet;

import io.synod.protocol.ConfigException;
import io.synod.protocol.MemberSet;
import io.synod.quorum.CurrentMembership;
import io.synod.transport.aeron.MemberAddresses;

/**
 * Tracks applicants: nodes that ask to be admitted to the cluster, or to change their address. An applicant repeats its
 * request periodically.
 */
final class Applicants
{
    /** An applicant that has been silent for this long is considered gone. */
    private static final long SILENCE_NS = 3_000_000_000L;

    /** Requests that keep arriving for this long are not just the delayed ones of an applicant that is gone. */
    private static final long PERSISTENCE_NS = 1_000_000_000L;

    private final long[] digests = new long[Long.SIZE];
    private final String[] addresses = new String[Long.SIZE];
    private final long[] firstHeardNs = new long[Long.SIZE];
    private final long[] heardNs = new long[Long.SIZE];
    private final long[] sinceNs = new long[Long.SIZE];
    private final LongHashSet admitted = new LongHashSet();

    /**
     * Remembers the incarnations of a membership, so that {@link #isReplaced} knows them later. A new incarnation voids
     * another one's request for the same id, because that is probably its predecessor.
     */
    void onMembership(final CurrentMembership membership)
    {
        final long members = membership.get().members();
        for (int id = MemberSet.first(members); id != MemberSet.NOBODY; id = MemberSet.next(members, id))
        {
            if (admitted.add(membership.digest(id)) && digests[id] != membership.digest(id))
            {
                addresses[id] = null;
            }
        }
    }

    /** Whether an incarnation was once the member with this id, and another has taken its place. */
    boolean isReplaced(final int id, final long digest, final CurrentMembership membership)
    {
        return membership.get().isMember(id) && membership.digest(id) != digest && admitted.contains(digest);
    }

    void onApplication(final int id, final long digest, final String address, final long nowNs)
    {
        if (!isThere(id, nowNs) || digests[id] != digest)
        {
            firstHeardNs[id] = nowNs;
            sinceNs[id] = nowNs;
        }
        digests[id] = digest;
        addresses[id] = address;
        heardNs[id] = nowNs;
    }

    boolean isThere(final int id, final long nowNs)
    {
        if (addresses[id] == null || nowNs - heardNs[id] > SILENCE_NS)
        {
            return false;
        }
        try
        {
            MemberAddresses.parse(id + "=" + addresses[id]);
            return true;
        }
        catch (final ConfigException malformed)
        {
            return false;
        }
    }

    /** Whether an applicant that {@linkplain #isThere is there} has repeated its request for a while. */
    boolean hasPersisted(final int id)
    {
        return heardNs[id] - firstHeardNs[id] >= PERSISTENCE_NS;
    }

    /** How long an applicant has been waiting, since its first request or since {@link #restartWait}. */
    long waitedNs(final int id, final long nowNs)
    {
        return nowNs - sinceNs[id];
    }

    void restartWait(final int id, final long nowNs)
    {
        sinceNs[id] = nowNs;
    }

    long digest(final int id)
    {
        return digests[id];
    }

    String address(final int id)
    {
        return addresses[id];
    }
}
