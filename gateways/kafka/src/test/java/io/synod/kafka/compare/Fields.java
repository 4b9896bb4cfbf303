// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.compare;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.Utils;

/** Lists all fields of a response by their paths, such as {@code topics[0].name}. */
final class Fields
{
    /** The links of Kafka's own collections. */
    private static final Set<String> HIDDEN = Set.of("next", "prev", "_unknownTaggedFields");

    private Fields()
    {
    }

    static Map<String, String> of(final Message message)
    {
        final Map<String, String> fields = new TreeMap<>();
        add(fields, "", message);
        return fields;
    }

    private static void add(final Map<String, String> fields, final String path, final Object value)
    {
        if (value instanceof Message message)
        {
            for (final Field field : message.getClass().getDeclaredFields())
            {
                if (!Modifier.isStatic(field.getModifiers()) && !HIDDEN.contains(field.getName()))
                {
                    add(fields, path + (path.isEmpty() ? "" : ".") + field.getName(), valueOf(field, message));
                }
            }
        }
        else if (value instanceof Collection<?> elements)
        {
            // The protocol prescribes no order. Each element starts with its name or index.
            final List<?> sorted = elements.stream().sorted(Comparator.comparing(Fields::keyOf)).toList();
            fields.put(path + ".size", "" + sorted.size());
            for (int index = 0; index < sorted.size(); index++)
            {
                add(fields, path + "[" + index + "]", sorted.get(index));
            }
        }
        else if (value instanceof MemoryRecords records)
        {
            records.records().forEach(record -> fields.put(path + "[" + record.offset() + "]", textOf(record)));
        }
        else
        {
            fields.put(path, value instanceof byte[] bytes ? hex(bytes) :
                path.endsWith("rrorCode") ? Errors.forCode((Short)value).name() : String.valueOf(value));
        }
    }

    private static String keyOf(final Object element)
    {
        return element.toString().replaceFirst("^\\w+\\((errorCode=\\d+, )?", "");
    }

    private static Object valueOf(final Field field, final Message message)
    {
        try
        {
            field.setAccessible(true);
            return field.get(message);
        }
        catch (final IllegalAccessException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private static String textOf(final Record record)
    {
        return record.timestamp() + " " + hex(Utils.toNullableArray(record.key())) + " " +
            hex(Utils.toNullableArray(record.value())) +
            Arrays.stream(record.headers()).map(header -> header.key() + "=" + hex(header.value())).toList();
    }

    private static String hex(final byte[] bytes)
    {
        return bytes == null ? "null" : HexFormat.of().formatHex(bytes);
    }
}
