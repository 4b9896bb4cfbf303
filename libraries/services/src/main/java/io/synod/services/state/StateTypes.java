// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JavaType;

import io.synod.services.json.Schema;
import io.synod.services.json.TypeScan;
import io.synod.services.types.Shape;
import io.synod.services.types.Shapes;

/**
 * The classes that a service's state and timers can contain. Input selects among these by name, and never loads a
 * class.
 */
public final class StateTypes
{
    private static final String STORED = Schema.SINCE_FORMAT_2 + "stored ";

    /** Null if the service writes its own snapshots. */
    public final Constants constants;

    /** Why no snapshot can be complete, although an unshaped version can have the classes; usually null. */
    public final String refusal;

    final Map<String, StoredClass> classes;

    /** The service's class; null if it writes its own snapshots. */
    final JavaType root;

    /** Null if the service has no timers. */
    final JavaType timer;

    /** The types as Jackson sees them. */
    public final Schema visible;
    final Class<?> contextType;
    final Shapes shapes;

    /** With every field of this code. */
    final Layout complete;

    private final StateScan.Source source;

    /** For the versions without {@link Schema#SHAPES}. */
    private final StateTypes unshaped;

    private StateTypes(
        final StateScan.Source source,
        final Map<String, StoredClass> classes,
        final String refusal,
        final Map<String, StoredClass> unshapedClasses,
        final Constants shared)
    {
        this.source = source;
        this.classes = classes;
        this.refusal = refusal;
        root = source.root();
        timer = source.timer();
        visible = source.visible();
        contextType = source.contextType();
        shapes = source.shapes();
        complete = Layout.of(this, name -> true);
        constants = shared != null || root == null ? shared : new Constants(this);
        unshaped = unshapedClasses == null ? this : new StateTypes(source, unshapedClasses, refusal, null, constants);
    }

    /**
     * Finds the classes.
     *
     * @param instance a new instance of the service's class, or null. Its context is not part of the state.
     * @param scan     has seen the same types.
     * @param unshapedRules how a version without shapes keeps each class.
     * @throws IllegalArgumentException if a class cannot be stored, unless a log may be running with it already.
     */
    public static StateTypes of(
        final Object instance,
        final Class<?> contextType,
        final JavaType timer,
        final TypeScan scan,
        final Shapes shapes,
        final Function<Class<?>, Shape> unshapedRules)
    {
        final StateScan.Source source = new StateScan.Source(
            instance, contextType, timer, scan.schema(), shapes, scan.fitsUnshaped(), unshapedRules);
        final Map<String, StoredClass> unshaped = StateScan.asUnshaped(source);
        try
        {
            return new StateTypes(source, StateScan.byShapes(source), null, unshaped, null);
        }
        catch (final StateException refused)
        {
            if (!scan.fitsUnshaped())
            {
                throw new IllegalArgumentException(refused.getMessage(), refused.getCause());
            }
            return new StateTypes(source, unshaped, refused.getMessage(), unshaped, null);
        }
    }

    /** Throws if no snapshot can be complete. */
    public void checkStorable() throws IOException
    {
        if (refusal != null)
        {
            throw new IOException(refusal);
        }
    }

    /** Whether an unshaped version can have the classes. */
    public boolean fitsUnshaped()
    {
        return source.fitsUnshaped();
    }

    /** Returns the classes as a version stores them. */
    public StateTypes in(final Schema version)
    {
        return version.has(Schema.SHAPES) ? this : unshaped;
    }

    /** The classes that an unshaped version finds in the payloads of timers. */
    public Stream<Class<?>> unshapedPayloadClasses()
    {
        return StateScan.asUnshaped(new StateScan.Source(null, null, timer, visible, shapes, true, source.unshaped()))
            .values().stream().map(stored -> stored.type);
    }

    Place newRoot(final Supplier<?> instances)
    {
        return new Place(root, instances.get(), instances.get(), null);
    }

    /** Whether Jackson writes a class field by field. */
    public boolean hasVisibleFields(final String name)
    {
        return source.hasVisibleFields(name);
    }

    /** The element of a class, or of a part such as {@code Order.price}, in a {@link Schema}. */
    static String element(final String name)
    {
        return STORED + name;
    }

    /** Whether a version stores more than an older one. */
    public static boolean hasGrown(final Schema older, final Schema newer)
    {
        return newer.additionsSince(older).stream().anyMatch(element -> element.startsWith(STORED));
    }

    /** Returns a schema with the elements of these classes. */
    public Schema addTo(final Schema schema)
    {
        final SortedMap<String, String> elements = new TreeMap<>(schema.elements());
        classes.values().stream().filter(stored -> !stored.isUndeclared).forEach(stored ->
        {
            final String name = stored.name;
            elements.put(element(name), stored.description());
            if (stored.isValueClass())
            {
                elements.put(element(name + "." + StoredClass.VALUE_MARK), "with only final fields");
            }
            stored.constants.keySet().forEach(constant -> elements.put(element(name + "." + constant), "constant"));
            stored.fields.values().stream().filter(field -> !field.isOpaque())
                .forEach(field -> elements.put(element(name + "." + field.name()), describe(stored, field)));
        });
        return new Schema(elements);
    }

    private static String describe(final StoredClass owner, final StoredField field)
    {
        final Container initial = Container.of(field.get(owner.prototype));
        return field.json() != null ? "custom" :
            TypeScan.nameOf(owner.typeOf(field)) + (initial == null ? "" : " = " + initial);
    }

    /** Names the fields that a version lacks, and that no constructor would give their initial values. */
    public List<String> uninitializedSince(final Schema version)
    {
        return classes.values().stream()
            .filter(stored -> stored.lacksConstructor() && version.has(element(stored.name)))
            .flatMap(stored -> stored.fields.values().stream().filter(field -> !field.isOpaque())
                .map(field -> stored.name + "." + field.name()))
            .filter(name -> !version.has(element(name))).sorted().toList();
    }

    /** Returns null if the state cannot contain exactly this class. */
    StoredClass find(final Class<?> type)
    {
        final Layout.Form form = complete.forms().get(type);
        return form == null ? null : form.source();
    }

    /** The types that an array, an optional value or a collection holds; none for any other type. */
    static List<JavaType> contentsOf(final JavaType type)
    {
        if (type.hasRawClass(Optional.class))
        {
            return List.of(type.containedTypeOrUnknown(0));
        }
        return !type.isContainerType() ? List.of() :
            Stream.of(type.getKeyType(), type.getContentType()).filter(Objects::nonNull).toList();
    }

    static String storedName(final Field field)
    {
        final JsonProperty property = field.getAnnotation(JsonProperty.class);
        return property == null || property.value().isEmpty() ? field.getName() : property.value();
    }
}
