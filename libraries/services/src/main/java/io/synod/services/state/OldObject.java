// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

import io.synod.services.json.CustomJson;
import io.synod.services.json.Scalars;

/** Shows an object of the previous version to a migration, which cannot name its class. */
public abstract class OldObject
{
    final Object instance;

    private final StateTypes types;

    protected OldObject(final Object instance, final StateTypes types)
    {
        this.instance = instance;
        this.types = types;
    }

    /** Returns another instance of the subclass. */
    protected abstract OldObject wrap(Object other, StateTypes itsTypes);

    public String type()
    {
        return instance.getClass().getSimpleName();
    }

    /** Returns the value of a field, as {@link #show} does. */
    protected final Object valueOf(final String name)
    {
        final Map<String, StoredField> fields = types.complete.formOf(instance).source().fields;
        final StoredField field = fields.get(name);
        if (field == null || field.isOpaque())
        {
            throw new IllegalArgumentException(type() + " has no field " + name + ", only " + fields.keySet());
        }
        return field.json() == null ? show(field.get(instance)) : field.get(instance);
    }

    /** Replaces the application's objects in a value by instances of this class, and its enums by their names. */
    public final Object show(final Object value)
    {
        if (value instanceof Enum)
        {
            return types.complete.formOf(value).constants().get(value);
        }
        if (value instanceof Object[] array)
        {
            return show(Arrays.asList(array));
        }
        if (Values.isLeaf(value) || value.getClass().isArray() || Scalars.isAtomic(value.getClass()))
        {
            return value;
        }
        if (value instanceof Optional<?> optional)
        {
            return optional.map(this::show);
        }
        if (Container.of(value) != null)
        {
            return showItems(value);
        }
        final StoredClass stored = types.complete.formOf(value).source();
        if (stored.rule != null || stored.isContext)
        {
            return value;
        }
        final CustomJson json = stored.json;
        return json == null ? wrap(value, types) : new String(json.write(value), StandardCharsets.UTF_8);
    }

    private Object showItems(final Object container)
    {
        final Items items = new Items(Container.CUSTOM, container, types.complete);
        if (container instanceof Map)
        {
            final Map<Object, Object> map = new LinkedHashMap<>();
            IntStream.range(0, items.count / 2).forEach(i -> map.put(show(items.next()), show(items.next())));
            return map;
        }
        final Collection<Object> collection = container instanceof Set ? new LinkedHashSet<>() : new ArrayList<>();
        IntStream.range(0, items.count).forEach(i -> collection.add(show(items.next())));
        return collection;
    }

    @Override
    public final boolean equals(final Object other)
    {
        return other instanceof OldObject old && instance.equals(old.instance);
    }

    @Override
    public final int hashCode()
    {
        return instance.hashCode();
    }
}
