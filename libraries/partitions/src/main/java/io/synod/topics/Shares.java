// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.synod.store.KeyValue;
import io.synod.topics.format.GroupKeys;

/**
 * Divides the partitions among the consumers of a group. Each consumer computes this from its own view of the group.
 * Views may be stale, which costs only a retry, because the store admits one owner for a partition.
 * <p>
 * The consumers' shares differ by at most one partition, and the consumers that {@link #ranked rank} first get the
 * larger ones. A consumer keeps what it owns up to its share. So when a consumer leaves, only its partitions move. When
 * a consumer joins, only the partitions that it gets move.
 */
final class Shares
{
    /** Marks a partition that has no owner. */
    static final long NO_OWNER = 0;

    private Shares()
    {
    }

    /**
     * Returns the lease ids that identify a group's consumers, in an order that differs for each topic and group
     * (rendezvous hashing). This spreads many small topics across an application's instances.
     * <p>
     * All consumers must agree on the order, or a partition could stay without an owner.
     *
     * @param live the group's leased keys in the store, which include one for each running consumer.
     */
    static List<Long> ranked(final String topic, final GroupKeys keys, final Collection<KeyValue> live)
    {
        final long salt = mix((topic + "/" + keys.group()).hashCode());
        return live.stream().filter(each -> each.key().startsWith(keys.consumerPrefix()))
            .map(KeyValue::lease).distinct().sorted(Comparator.comparingLong(lease -> mix(salt + lease))).toList();
    }

    /** The finalizer of SplitMix64, which has no collisions. It must not change between releases. */
    private static long mix(final long value)
    {
        final long first = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        final long second = (first ^ (first >>> 27)) * 0x94d049bb133111ebL;
        return second ^ (second >>> 31);
    }

    /**
     * Returns the consumer that should own each partition.
     *
     * @param consumers the leases of the consumers, in the order of their ranks; at least one.
     * @param owners    the lease of each partition's owner, or {@link #NO_OWNER}.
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
            if (targets[partition] == NO_OWNER)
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
