// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.synod.serializability.Anomaly.Kind;

/**
 * The history of a key that stores a list. The longest list that was read gives the order of the versions. Every other
 * list that was read must be a prefix of it.
 */
final class ListHistory extends KeyHistory
{
    private List<Long> longest = List.of();
    private int longestReader;
    private boolean hasOrder = true;

    ListHistory(final long key, final Findings findings, final BitSet committed)
    {
        super(key, findings, committed);
    }

    @Override
    void onRead(final int reader, final List<Long> result, final Version own)
    {
        final int common = Math.min(result.size(), longest.size());
        final boolean isCompatible = result.subList(0, common).equals(longest.subList(0, common));
        if (!isCompatible)
        {
            hasOrder = false;
            findings.add(Kind.INCOMPATIBLE_ORDER,
                reading(longestReader, longest) + ", but T" + reader + " read " + result, longestReader, reader);
        }
        if (!isCompatible || result.size() > longest.size())
        {
            checkElements(reader, result);
            longest = result;
            longestReader = reader;
        }
        int foreign = result.size();
        for (Version write = own; write != null; write = write.ownPrevious)
        {
            if (foreign == 0 || result.get(--foreign) != write.value)
            {
                onOwnWriteMissed(reader, result);
                return;
            }
        }
        final Version found = foreign == 0 ? initial : observe(reader, result.get(foreign - 1));
        if (found != null)
        {
            onFound(reader, found);
        }
    }

    private void checkElements(final int reader, final List<Long> list)
    {
        final Set<Long> seen = new HashSet<>();
        for (final long element : list)
        {
            final Version version = observe(reader, element);
            if (!seen.add(element))
            {
                hasOrder = false;
                findings.add(Kind.DUPLICATE, reading(reader, element) + " twice", reader);
            }
            else if (version != null && version.ownPrevious != null && !seen.contains(version.ownPrevious.value))
            {
                hasOrder = false;
                findings.add(Kind.INCOMPATIBLE_ORDER, reading(reader, list) + ", but T" + version.writer +
                    " appended " + version.ownPrevious.value + " before " + element, version.writer, reader);
            }
        }
    }

    @Override
    void addOrder(final DependencyGraph graph)
    {
        if (!hasOrder)
        {
            return;
        }
        Version last = initial;
        for (final long element : longest)
        {
            final Version version = versions.get(element);
            if (version != null && committed.get(version.writer))
            {
                addSuccession(graph, last, version);
                last = version;
            }
        }
        // Committed appends that were never read follow all those that were, in an unknown order.
        final Set<Long> seen = new HashSet<>(longest);
        for (final Version version : versions.values())
        {
            if (committed.get(version.writer) && !seen.contains(version.value))
            {
                addSuccession(graph, last, version);
            }
        }
    }

    @Override
    void addRealTimeOrder(final DependencyGraph graph)
    {
        // The reads have already ordered every version that has readers.
    }
}
