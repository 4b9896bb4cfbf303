// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.synod.member.metrics.Metric;

/** The sum of one counter over a node's replicas. It never decreases, even when a replica is deleted. */
final class ReplicaTotal
{
    private final Metric metric;
    private Map<NamedReplica, Long> counted = Map.of();
    private volatile long total;

    ReplicaTotal(final Metric metric)
    {
        this.metric = metric;
    }

    /** Updates the total, and returns the replicas whose counter grew since the last call. Single-threaded. */
    List<NamedReplica> update(final List<NamedReplica> open)
    {
        final Map<NamedReplica, Long> counts = new HashMap<>();
        final List<NamedReplica> grown = new ArrayList<>();
        long sum = total;
        for (final NamedReplica log : open)
        {
            final long count = log.metrics().get(metric);
            final long growth = count - counted.getOrDefault(log, 0L);
            if (count > 0)
            {
                counts.put(log, count);
            }
            if (growth > 0)
            {
                sum += growth;
                grown.add(log);
            }
        }
        counted = counts;
        total = sum;
        return grown;
    }

    /** Any thread may call this. */
    long get()
    {
        return total;
    }
}
