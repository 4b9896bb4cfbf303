// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The configurations that are possible at one point in a history, without {@link Configuration#covers redundant} ones.
 */
final class Frontier<S>
{
    private final Map<StateNode<S>, List<Configuration<S>>> byState = new LinkedHashMap<>();

    boolean add(final Configuration<S> added)
    {
        final List<Configuration<S>> others = byState.computeIfAbsent(added.state, state -> new ArrayList<>(2));
        for (int index = others.size() - 1; index >= 0; index--)
        {
            if (others.get(index).covers(added))
            {
                return false;
            }
        }
        others.removeIf(added::covers);
        others.add(added);
        return true;
    }

    boolean isEmpty()
    {
        return byState.isEmpty();
    }

    Set<StateNode<S>> states()
    {
        return byState.keySet();
    }

    void forEach(final Consumer<Configuration<S>> action)
    {
        byState.values().forEach(configurations -> configurations.forEach(action));
    }

    int size()
    {
        return byState.values().stream().mapToInt(List::size).sum();
    }

    /** Returns at most {@code maxSize} configurations, taken evenly from all states. */
    Frontier<S> narrowedTo(final int maxSize)
    {
        final Frontier<S> narrowed = new Frontier<>();
        int left = maxSize;
        for (int index = 0; left > 0; index++)
        {
            for (final List<Configuration<S>> configurations : byState.values())
            {
                if (index < configurations.size() && left-- > 0)
                {
                    narrowed.add(configurations.get(index));
                }
            }
        }
        return narrowed;
    }
}
