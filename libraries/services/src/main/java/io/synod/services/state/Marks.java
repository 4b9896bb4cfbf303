// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import io.synod.services.json.Schema;
import io.synod.services.types.Rule;

/**
 * What the application has declared about its classes, as far as a {@link Comparison} must know it. A field or class
 * that is missing here is compared in full, so an encoder that overlooks one cannot hide it.
 */
final class Marks
{
    static final Marks NONE = new Marks();

    /** By class, the fields that newer code has and the active version lacks. */
    final Map<Class<?>, Set<Field>> inactive = new HashMap<>();

    /** These are stored even if they are transient, as format 1 stores those with {@code JsonProperty}. */
    final Set<Field> kept = new HashSet<>();

    /** These must keep their initial values. */
    final Set<Field> opaque = new HashSet<>();
    final Set<Field> customFields = new HashSet<>();
    final Set<Class<?>> customClasses = new HashSet<>();

    /** The classes whose fields are named in messages. */
    final Set<Class<?>> named = new HashSet<>();
    final Map<Class<?>, Rule> adapters = new HashMap<>();

    final Predicate<Class<?>> isOfLibrary;

    /** Each instance of the service has its own context, which is not state. */
    final Class<?> contextType;

    private final Map<Class<?>, ClassTraits> traits = new ConcurrentHashMap<>();

    private Marks()
    {
        isOfLibrary = type -> false;
        contextType = Void.class;
    }

    /** {@code isActive} selects among names such as {@code Order.price}. */
    Marks(final StateTypes types, final Predicate<String> isActive)
    {
        isOfLibrary = type -> !types.shapes.origin().hasOwnPackage(type);
        contextType = types.contextType;
        final Schema own = types.addTo(types.visible);
        for (final StoredClass stored : types.classes.values())
        {
            if (stored.json != null)
            {
                customClasses.add(stored.type);
            }
            else if (stored.rule != null && types.shapes.isAdapted(stored.type))
            {
                adapters.put(stored.type, types.shapes.adapters().get(stored.type));
            }
            else if (!stored.fields.isEmpty())
            {
                named.add(stored.type);
            }
            stored.fields.values().forEach(field ->
            {
                final String name = stored.name + "." + field.name();
                final boolean isNewer = (own.has(StateTypes.element(name)) || own.has(name)) && !isActive.test(name);
                (isNewer ? inactive.computeIfAbsent(stored.type, type -> new HashSet<>()) :
                    field.isOpaque() ? opaque : field.json() != null ? customFields : kept).add(field.field());
            });
        }
    }

    ClassTraits traitsOf(final Object value)
    {
        final ClassTraits known = traits.get(value.getClass());
        return known != null ? known : traits.computeIfAbsent(value.getClass(), type -> new ClassTraits(type, this));
    }
}
