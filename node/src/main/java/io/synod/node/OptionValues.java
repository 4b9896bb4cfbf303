// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.lang.reflect.RecordComponent;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

import io.synod.retention.RetentionConfig;
import io.synod.server.ClientLimits;

/** The values of all options of a node as text, by the names that they have in a file: to compare two setups. */
final class OptionValues
{
    private static final String NS = "Ns";
    private static final long[] UNITS_NS = { 60_000_000_000L, 1_000_000_000L, 1_000_000L, 1_000L, 1L };
    private static final String[] UNITS = { "min", "s", "ms", "us", "ns" };

    private OptionValues()
    {
    }

    static Map<String, String> of(final NodeSetup setup)
    {
        final Map<String, String> values = new TreeMap<>();
        add(values, "", setup.config());
        values.put("join", Boolean.toString(setup.isJoining()));
        values.put("autoReplace", Boolean.toString(setup.isAutoReplace()));
        values.put("startByMajority", Boolean.toString(setup.isStartedByMajority()));
        values.put("readLease", duration(setup.readLease().toNanos()));
        values.put("http", setup.http());
        values.put("listen", setup.listen());
        values.putAll(changeable(setup));
        return values;
    }

    /** Those that may change while the node runs. */
    static Map<String, String> changeable(final NodeSetup setup)
    {
        final Map<String, String> values = new TreeMap<>();
        add(values, "retention.", setup.retention());
        values.put("clients.commandsPerSecond", rates(setup.live().clients().commands()));
        values.put("clients.bytesPerSecond", rates(setup.live().clients().bytes()));
        values.put("logLevel", text(setup.live().logLevel()));
        return values;
    }

    /** Options have the names of the components, as {@link NodeProperties} says. */
    private static void add(final Map<String, String> values, final String prefix, final Record options)
    {
        for (final RecordComponent component : options.getClass().getRecordComponents())
        {
            final String name = component.getName();
            final Object value = valueOf(component, options);
            if (value instanceof Record part)
            {
                add(values, name + ".", part);
            }
            else if (name.endsWith(NS))
            {
                values.put(prefix + name.substring(0, name.length() - NS.length()), duration((Long)value));
            }
            else
            {
                // The file of keys belongs to the transport, and has a short name because most people set it.
                values.put("keys".equals(name) ? name : prefix + name, text(value));
            }
        }
    }

    private static Object valueOf(final RecordComponent component, final Record options)
    {
        try
        {
            return component.getAccessor().invoke(options);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private static String text(final Object value)
    {
        return value instanceof Enum<?> choice ? choice.name().toLowerCase(Locale.ROOT) :
            value.equals(RetentionConfig.ALL) ? "" : value.toString();
    }

    private static String duration(final long ns)
    {
        int unit = 0;
        while (ns % UNITS_NS[unit] != 0)
        {
            unit++;
        }
        return ns == RetentionConfig.ALL ? "" : ns == 0 ? "0ms" : ns / UNITS_NS[unit] + UNITS[unit];
    }

    private static String rates(final Map<String, Long> byName)
    {
        final StringJoiner text = new StringJoiner(",");
        new TreeMap<>(byName).forEach((name, rate) ->
            text.add(ClientLimits.OTHERS.equals(name) ? rate.toString() : name + "=" + rate));
        return text.toString();
    }
}
