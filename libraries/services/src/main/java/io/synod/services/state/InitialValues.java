// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

import io.synod.services.json.Schema;

/**
 * The values that the factory gives the fields of a service's class. An activation records a hash of each, because a
 * member that replays it takes them from its own code.
 */
public final class InitialValues
{
    private static final String PREFIX = Schema.SINCE_FORMAT_2 + "initial ";

    private final StateTypes types;
    private final Object instance;

    /** {@code instance} must stay as the factory has returned it. */
    public InitialValues(final StateTypes types, final Object instance)
    {
        this.types = types;
        this.instance = instance;
    }

    public static boolean isElement(final String element)
    {
        return element.startsWith(PREFIX);
    }

    /** Returns a schema with these values, as its version stores them. Format 1 and a manual state have none. */
    public Schema addTo(final Schema schema)
    {
        final Layout layout = Layout.of(types.in(schema), schema);
        final Layout.Form root = layout.forms().get(instance.getClass());
        final SortedMap<String, String> elements = new TreeMap<>(schema.elements());
        if (root != null)
        {
            root.parts().forEach(part -> elements.put(PREFIX + part.field().name(), hashOf(part, root, layout)));
        }
        return new Schema(elements);
    }

    private String hashOf(final Layout.Part part, final Layout.Form root, final Layout layout)
    {
        final Layout single = new Layout(new HashMap<>(layout.forms()), layout.marks());
        single.forms().put(
            instance.getClass(), new Layout.Form(root.name(), root.source(), List.of(part), root.constants(), false));
        final CRC32C hash = new CRC32C();
        try
        {
            GraphWriter.forHash(instance, single)
                .writeTo(new CheckedOutputStream(OutputStream.nullOutputStream(), hash));
            return Long.toHexString(hash.getValue());
        }
        catch (final IOException reportedByTheFirstSnapshot)
        {
            return "unstorable";
        }
    }

    /**
     * Returns the fields for which an activation has recorded another value.
     *
     * @param carried the version whose fields keep their values at this activation; null if there is none.
     */
    public List<String> changedSince(final Schema activated, final Schema carried)
    {
        final Schema own = addTo(activated);
        return activated.elements().entrySet().stream()
            .filter(element -> !element.getValue().equals(own.elements().get(element.getKey())))
            .map(element -> Schema.subjectOf(element.getKey()))
            .filter(field -> carried == null || !stores(carried, Schema.STATE + "." + field)).toList();
    }

    private static boolean stores(final Schema schema, final String field)
    {
        return schema.has(schema.has(Schema.FORMAT) ? StateTypes.element(field) : field);
    }
}
