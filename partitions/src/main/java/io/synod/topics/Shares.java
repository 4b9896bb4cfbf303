// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides the partitions among the consumers of a group. Each consumer computes this from its own view of the group.
 * Views may be stale, which costs only a retry, because the store admits one owner for a partition.
 * <p>
 * Shares differ by at most one, and older consumers get the larger ones. A consumer keeps what it owns up to its share.
 * So when a consumer leaves, only its partitions move, and when one joins, only the partitions that it gets.
 */
final class Shares
{
    /** The owner of a partition that has none. */
    static final long NOBODY = 0;

    private Shares()
    {
    }

    /**
     * Returns the consumer that should own each partition.
     *
     * @param consumers the leases of the consumers, oldest first; at least one.
     * @param owners    the lease of each partition's owner, or {@link #NOBODY}.
     */
    static long[] targets(final List<Long> consumers, final long[] owners)
    {
        final Map<Long, Integer> missing = new HashMap<>();
        for (int rank = 0; rank < consumers.size(); rank++)
        {
            final int extra = rank < owners.length % consumers.size() ? 1 : 0;
            missing.put(consumers.get(rank), owners.length / consumers.size() + extra);
        }

        final long[] targets = new long[owners.length];
        for (int partition = 0; partition < owners.length; partition++)
        {
            if (missing.getOrDefault(owners[partition], 0) > 0)
            {
                targets[partition] = owners[partition];
                missing.merge(targets[partition], -1, Integer::sum);
            }
        }
        int rank = 0;
        for (int partition = 0; partition < owners.length; partition++)
        {
            if (targets[partition] == NOBODY)
            {
                while (missing.get(consumers.get(rank)) == 0)
                {
                    rank++;
                }
                targets[partition] = consumers.get(rank);
                missing.merge(targets[partition], -1, Integer::sum);
            }
        }
        return targets;
    }
}
