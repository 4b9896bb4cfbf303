// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.json.CustomJson;
import io.synod.services.json.Scalars;
import io.synod.services.json.Schema;
import io.synod.services.json.SealedTypes;
import io.synod.services.json.TypeScan;

/**
 * The classes that a service's state and timers can contain. Input selects among these by name, and never loads a
 * class. {@link TypeScan} has already rejected what Jackson sees and Synod cannot store.
 */
public final class StateTypes
{
    private static final String STORED = Schema.SINCE_FORMAT_2 + "stored ";

    /** Null if the service writes its own snapshots. */
    public final Constants constants;

    final Map<String, StoredClass> classes = new HashMap<>();

    /** The service's class; null if it writes its own snapshots. */
    final JavaType root;

    /** Null if the service has no timers. */
    final JavaType timer;

    /** The types as Jackson sees them. */
    final Schema visible;

    /** With every field of this code. */
    final Layout complete;

    private final Set<JavaType> scanned = new HashSet<>();
    private final Object instance;
    private final Class<?> contextType;

    /** {@code instance} is a new instance of the service's class, or null. Its context is not part of the state. */
    public StateTypes(final Object instance, final Class<?> contextType, final JavaType timer, final Schema visible)
    {
        this.instance = instance;
        this.contextType = contextType;
        this.timer = timer;
        this.visible = visible;
        root = instance == null ? null : TypeFactory.defaultInstance().constructType(instance.getClass());
        Stream.of(root, timer).filter(Objects::nonNull).forEach(this::scan);
        complete = Layout.of(this, name -> true);
        constants = root == null ? null : new Constants(this);
    }

    Place newRoot(final Supplier<?> instances)
    {
        return new Place(root, instances.get(), instances.get(), null);
    }

    /** Whether Jackson writes a class field by field. */
    boolean hasVisibleFields(final String name)
    {
        return name.equals(Schema.STATE) || visible.isObject(name);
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

    /** Passes on each element of the schema, with its description. */
    public void describe(final BiConsumer<String, String> schema)
    {
        classes.forEach((name, stored) ->
        {
            schema.accept(element(name), stored.json != null ? "custom" : stored.isRecord ? "record" : "class");
            if (stored.isValueClass())
            {
                schema.accept(element(name + "." + StoredClass.VALUE_MARK), "with only final fields");
            }
            stored.constants.keySet().forEach(constant -> schema.accept(element(name + "." + constant), "constant"));
            stored.fields.values().stream().filter(field -> !field.isOpaque())
                .forEach(field -> schema.accept(element(name + "." + field.name()), describe(stored, field)));
        });
    }

    private static String describe(final StoredClass owner, final StoredField field)
    {
        final Container initial = Container.of(field.get(owner.prototype));
        return field.json() != null ? "custom" :
            TypeScan.nameOf(owner.typeOf(field)) + (initial == null ? "" : " = " + initial);
    }

    /** Returns null if the state cannot contain exactly this class. */
    StoredClass find(final Class<?> type)
    {
        final StoredClass stored = classes.get(nameOf(type));
        return stored != null && stored.type == type ? stored : null;
    }

    private String nameOf(final Class<?> type)
    {
        return root != null && root.hasRawClass(type) ? Schema.STATE : type.getSimpleName();
    }

    /** The types that an array or a container of the JDK holds; none for any other type. */
    static List<JavaType> contentsOf(final JavaType type)
    {
        if (type.hasRawClass(Optional.class))
        {
            return List.of(type.containedTypeOrUnknown(0));
        }
        if (type.isArrayType() || (type.isContainerType() && Internals.isOfJdk(type.getRawClass())))
        {
            return Stream.of(type.getKeyType(), type.getContentType()).filter(Objects::nonNull).toList();
        }
        return List.of();
    }

    private void scan(final JavaType type)
    {
        final Class<?> raw = type.getRawClass();
        if (!contentsOf(type).isEmpty())
        {
            contentsOf(type).forEach(this::scan);
        }
        else if (raw.isEnum())
        {
            final StoredClass stored = add(raw);
            for (final Object constant : raw.getEnumConstants())
            {
                final String name = ((Enum<?>)constant).name();
                Stream.of(raw.getFields()).filter(field -> field.isEnumConstant() && field.getName().equals(name))
                    .forEach(field -> stored.constants.put(storedName(field), constant));
            }
        }
        else if (!Values.isLeafType(raw) && !Scalars.isAtomic(raw) && scanned.add(type))
        {
            final JavaType exact = SealedTypes.subtype(type, raw);
            if (type.equals(root) || !CustomJson.isWritten(raw))
            {
                scanClass(exact);
            }
            else if ((!raw.isRecord() && CustomJson.isRead(raw)) || !succeeds(() -> scanClass(exact)))
            {
                add(raw).json = CustomJson.ofClass(exact, visible);
            }
        }
    }

    /** Runs a part of the scan, and undoes it if it meets a type that cannot be stored. */
    private boolean succeeds(final Runnable part)
    {
        final Set<String> classesBefore = Set.copyOf(classes.keySet());
        final Set<JavaType> scannedBefore = Set.copyOf(scanned);
        try
        {
            part.run();
            return true;
        }
        catch (final StateException | InaccessibleObjectException ex)
        {
            classes.keySet().retainAll(classesBefore);
            scanned.retainAll(scannedBefore);
            return false;
        }
    }

    private StoredClass add(final Class<?> raw)
    {
        final StoredClass stored = classes.computeIfAbsent(nameOf(raw), name -> new StoredClass(name, raw));
        if (stored.type != raw)
        {
            throw new StateException(raw.getName() + " and " + stored.type.getName() + " have the same simple name");
        }
        return stored;
    }

    private void scanClass(final JavaType type)
    {
        final Class<?> raw = type.getRawClass();
        if (Internals.isOfJdk(raw) || type.isContainerType() || (type.isAbstract() && !raw.isSealed()))
        {
            throw new StateException(raw.getName() + " cannot be stored");
        }
        for (final Class<?> permitted : raw.isSealed() ? raw.getPermittedSubclasses() : new Class<?>[0])
        {
            scan(SealedTypes.subtype(type, permitted));
        }
        if (type.isAbstract())
        {
            return;
        }
        final StoredClass stored = add(raw);
        final boolean isRoot = stored.name.equals(Schema.STATE);
        stored.constructor = isRoot ? null : StoredClass.constructorOf(raw);
        stored.prototype = isRoot ? instance : stored.isRecord ? null : stored.create();
        final List<String> components = !stored.isRecord ? List.of() :
            Stream.of(raw.getRecordComponents()).map(RecordComponent::getName).toList();
        Internals.fieldsOf(raw).filter(field -> isState(stored, field) && !(isRoot && field.getType() == contextType))
            .sorted(Comparator.comparingInt(field -> components.indexOf(field.getName())))
            .forEachOrdered(field -> scanField(stored, type, field));
    }

    /** Release 0.3.0 stores a transient field that has {@code JsonProperty}. */
    private boolean isState(final StoredClass owner, final Field field)
    {
        return !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() &&
            (!Modifier.isTransient(field.getModifiers()) || visible.has(owner.name + "." + storedName(field)));
    }

    private void scanField(final StoredClass owner, final JavaType ownerType, final Field field)
    {
        field.setAccessible(true);
        final String name = storedName(field);
        final StoredField plain = new StoredField(name, field, null, false);
        final StoredField other = owner.fields.put(name, plain);
        if (other != null && !other.field().equals(field))
        {
            throw new IllegalArgumentException(plain + " and " + other + " have the same name: rename one of them");
        }
        if (succeeds(() -> scan(plain.typeIn(ownerType))))
        {
            return;
        }
        if (!hasVisibleFields(owner.name))
        {
            throw new StateException(plain + " cannot be stored");
        }
        final boolean isCustom = visible.isCustom(owner.name + "." + name);
        owner.fields.put(name,
            new StoredField(name, field, isCustom ? CustomJson.ofField(ownerType, name, visible) : null, !isCustom));
    }

    static String storedName(final Field field)
    {
        final JsonProperty property = field.getAnnotation(JsonProperty.class);
        return property == null || property.value().isEmpty() ? field.getName() : property.value();
    }
}
