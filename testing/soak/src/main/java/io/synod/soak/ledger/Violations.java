// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The broken guarantees, grouped by their descriptions. Each is reported once, although later audits find it again. */
final class Violations
{
    private static final int EXAMPLES = 5;

    private final Set<List<String>> known = new HashSet<>();
    private final Map<String, Set<String>> pending = new LinkedHashMap<>();

    void add(final String description, final Object example)
    {
        if (known.add(List.of(description, example.toString())))
        {
            pending.computeIfAbsent(description, absent -> new LinkedHashSet<>()).add(example.toString());
        }
    }

    List<String> take()
    {
        final List<String> lines =
            pending.entrySet().stream().map(each -> each.getKey() + ": " + some(each.getValue())).toList();
        pending.clear();
        return lines;
    }

    static String some(final Collection<?> all)
    {
        return all.stream().limit(EXAMPLES).map(Object::toString).collect(Collectors.joining(", ")) +
            (all.size() > EXAMPLES ? ", and " + (all.size() - EXAMPLES) + " more" : "");
    }
}
