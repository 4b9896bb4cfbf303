// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;

import io.synod.topics.format.TransactionTag;

/** The markers in the surviving partitions: all those of some transactions, and the newest commits of the others. */
final class KafkaMarkers
{
    /** Bounds the heap. */
    static final int MAX_COMMITS = 100_000;

    private static final Comparator<TransactionTag> OLDEST_FIRST = Comparator.comparingLong(TransactionTag::number)
        .thenComparingLong(TransactionTag::producerId).thenComparingInt(TransactionTag::epoch);

    /** The markers of one transaction. */
    static final class Found
    {
        /** The logs that have a marker. */
        final IntHashSet logIds = new IntHashSet();
        boolean isCommit;
        /** How many partitions a committed transaction has. */
        int partitions;
    }

    private final Map<TransactionTag, Found> wanted = new HashMap<>();
    private final NavigableMap<TransactionTag, Found> others = new TreeMap<>(OLDEST_FIRST);
    /** Other transactions are kept only if their number is above this. */
    private long floor;

    KafkaMarkers(final Collection<ScannedLog> partitions, final Set<TransactionTag> wantedTags)
    {
        wantedTags.forEach(tag -> wanted.put(tag, new Found()));
        for (final ScannedLog partition : partitions)
        {
            if (partition.hasMarkers())
            {
                partition.copy.read((sequence, timeNs, sessionId, buffer, offset, length) ->
                {
                    if (TransactionTag.isMarker(buffer, offset, length))
                    {
                        add(partition.copy.id(), buffer, offset);
                    }
                });
            }
        }
    }

    private void add(final int logId, final DirectBuffer buffer, final int offset)
    {
        final TransactionTag tag = TransactionTag.read(buffer, offset);
        final boolean isCommit = TransactionTag.isCommit(buffer, offset);
        Found found = wanted.get(tag);
        if (found == null && isCommit && tag.number() > floor)
        {
            found = others.computeIfAbsent(tag, absent -> new Found());
        }
        if (found != null && found.logIds.add(logId) && isCommit)
        {
            found.isCommit = true;
            found.partitions = TransactionTag.partitionsOf(buffer, offset);
        }
        if (others.size() > MAX_COMMITS)
        {
            floor = Math.max(floor, others.pollFirstEntry().getKey().number());
        }
    }

    /** The wanted transactions, and the other commits whose markers were all collected; the newest first. */
    SortedMap<TransactionTag, Found> all()
    {
        final SortedMap<TransactionTag, Found> all = new TreeMap<>(OLDEST_FIRST.reversed());
        all.putAll(others);
        all.keySet().removeIf(tag -> tag.number() <= floor);
        all.putAll(wanted);
        return all;
    }
}
