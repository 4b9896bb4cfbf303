// SPDX-License-Identifier: Apache-2.0
package io.synod.client.catalog;

import java.util.Map;
import java.util.TreeMap;

import io.synod.LogOptions;
import io.synod.spi.ReservedProperties;

/**
 * Decides which options of an existing log may be altered. Any option that a state machine may depend on is fixed,
 * because replicas create their state machines at different times, and must all use the same options. This rule must
 * never change, because the catalog applies it again when it replays stored commands.
 */
public final class Alterations
{
    private Alterations()
    {
    }

    /** Returns why a change is not allowed; null if it is allowed. */
    public static String refusalOf(final LogOptions before, final LogOptions after)
    {
        if (!before.machine().equals(after.machine()))
        {
            return "its state machine cannot change: create another log";
        }
        return before.machine().isEmpty() || fixedProperties(before).equals(fixedProperties(after)) ? null :
            "its properties cannot change, because its state machine may depend on them";
    }

    private static Map<String, String> fixedProperties(final LogOptions options)
    {
        final Map<String, String> fixed = new TreeMap<>(options.properties());
        fixed.keySet().removeIf(key -> key.startsWith(ReservedProperties.OF_SET));
        return fixed;
    }
}
