// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Indexes watches by their keys, so that a change costs nothing for the many watches that it does not affect. */
final class WatchIndex
{
    private final TreeMap<KeyRange, Set<Watch>> singleKeys =
        new TreeMap<>(Comparator.comparing((KeyRange range) -> range.from, Arrays::compareUnsigned));
    private final Map<KeyRange, Set<Watch>> ranges = new HashMap<>();
    private int withOld;

    private Map<KeyRange, Set<Watch>> mapFor(final Watch watch)
    {
        return watch.range.isSingleKey() ? singleKeys : ranges;
    }

    void add(final Watch watch)
    {
        if (mapFor(watch).computeIfAbsent(watch.range, range -> new LinkedHashSet<>()).add(watch) && watch.hasOld)
        {
            withOld++;
        }
    }

    void remove(final Watch watch)
    {
        final Map<KeyRange, Set<Watch>> map = mapFor(watch);
        final Set<Watch> same = map.getOrDefault(watch.range, Collections.emptySet());
        if (same.remove(watch) && watch.hasOld)
        {
            withOld--;
        }
        if (same.isEmpty())
        {
            map.remove(watch.range);
        }
    }

    boolean isEmpty()
    {
        return singleKeys.isEmpty() && ranges.isEmpty();
    }

    boolean hasOld()
    {
        return withOld > 0;
    }

    List<Watch> all()
    {
        final List<Watch> all = new ArrayList<>();
        singleKeys.values().forEach(all::addAll);
        ranges.values().forEach(all::addAll);
        return all;
    }

    /** Returns distinct ranges that cover all watched keys, or one covering range if there are too many. */
    Collection<KeyRange> ranges(final int maxRanges)
    {
        final Set<KeyRange> both = new LinkedHashSet<>(ranges.keySet());
        if (singleKeys.size() + ranges.size() <= maxRanges)
        {
            both.addAll(singleKeys.keySet());
            return both;
        }
        if (!singleKeys.isEmpty())
        {
            both.add(singleKeys.firstKey());
            both.add(singleKeys.lastKey());
        }
        return List.of(KeyRange.covering(both));
    }

    /** Gives each watch the changes of its keys, if there are any. */
    void forEach(final List<Change> changes, final BiConsumer<Watch, List<Change>> action)
    {
        if (!singleKeys.isEmpty())
        {
            changes.stream().collect(Collectors.groupingBy(change -> KeyRange.of(change.key)))
                .forEach((key, matching) -> singleKeys.getOrDefault(key, Collections.emptySet())
                    .forEach(watch -> action.accept(watch, matching)));
        }
        ranges.forEach((range, watches) ->
        {
            final List<Change> matching = range.of(changes);
            if (!matching.isEmpty())
            {
                watches.forEach(watch -> action.accept(watch, matching));
            }
        });
    }
}
