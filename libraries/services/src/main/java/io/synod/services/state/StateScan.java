// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.json.CustomJson;
import io.synod.services.json.Schema;
import io.synod.services.json.SealedTypes;
import io.synod.services.json.TypeScan;
import io.synod.services.types.Instances;
import io.synod.services.types.Rule;
import io.synod.services.types.Shape;
import io.synod.services.types.Shapes;

/** Follows the declared types of a state and its timers, and asks for the shape of each class. */
final class StateScan
{
    private static final int MAX_NAME_LENGTH = 500;

    /**
     * What a scan starts from.
     *
     * @param instance   null if the service writes its own snapshots.
     * @param timer      null if it has no timers.
     * @param fitsUnshaped whether an unshaped version can have the classes.
     * @param unshaped   how such a version keeps each class.
     */
    record Source(
        Object instance,
        Class<?> contextType,
        JavaType timer,
        Schema visible,
        Shapes shapes,
        boolean fitsUnshaped,
        Function<Class<?>, Shape> unshaped)
    {
        JavaType root()
        {
            return instance == null ? null : TypeFactory.defaultInstance().constructType(instance.getClass());
        }

        boolean hasVisibleFields(final String name)
        {
            return name.equals(Schema.STATE) || visible.isObject(name);
        }
    }

    private final Map<String, StoredClass> classes = new HashMap<>();
    private final Set<JavaType> scanned = new HashSet<>();
    private final Source source;
    private final JavaType root;
    private final boolean usesShapes;

    private StateScan(final Source source, final boolean usesShapes)
    {
        this.source = source;
        this.usesShapes = usesShapes;
        root = source.root();
    }

    /** Leaves out what an unshaped version cannot store. */
    static Map<String, StoredClass> asUnshaped(final Source source)
    {
        final StateScan scan = new StateScan(source, false);
        Stream.of(scan.root, source.timer).filter(Objects::nonNull).forEach(type -> scan.attempt(type, ""));
        return scan.classes;
    }

    /** Throws {@link StateException} with the path to a class that cannot be stored. */
    static Map<String, StoredClass> byShapes(final Source source)
    {
        final StateScan scan = new StateScan(source, true);
        Stream.of(scan.root, source.timer).filter(Objects::nonNull).findFirst()
            .ifPresent(first -> source.shapes.undeclared(first.getRawClass().getClassLoader()).forEach(shape ->
                scan.classes.put(shape.type().getName(), StoredClass.undeclared(shape))));
        if (scan.root != null)
        {
            scan.scan(scan.root, "");
        }
        if (source.timer != null)
        {
            scan.scan(source.timer, "ServiceCallbacks");
        }
        return scan.classes;
    }

    private Shape shapeOf(final Class<?> raw)
    {
        // An unshaped version stores any collection of the JDK in a field that an annotation hides.
        final boolean isUnshaped = !usesShapes || (source.fitsUnshaped && Shapes.isOfJdk(raw) &&
            (Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw)));
        return isUnshaped ? source.unshaped.apply(raw) : source.shapes.of(raw);
    }

    /** {@code path} names the fields that lead to the type. */
    private void scan(final JavaType type, final String path)
    {
        final Class<?> raw = type.getRawClass();
        if (usesShapes && raw == source.contextType)
        {
            add(raw, path).isContext = true;
            return;
        }
        final Shape shape = shapeOf(raw);
        switch (shape.kind())
        {
            case VALUE, ATOMIC, ARRAY, OPTIONAL ->
                StateTypes.contentsOf(type).forEach(content -> scan(content, path));
            case ENUM -> addConstants(add(raw, path));
            default -> scanObject(type, shape, path);
        }
    }

    private static void addConstants(final StoredClass stored)
    {
        for (final Object constant : stored.type.getEnumConstants())
        {
            final String name = ((Enum<?>)constant).name();
            Stream.of(stored.type.getFields()).filter(field -> field.isEnumConstant() && field.getName().equals(name))
                .forEach(field -> stored.constants.put(StateTypes.storedName(field), constant));
        }
    }

    private void scanObject(final JavaType type, final Shape shape, final String path)
    {
        final Class<?> raw = type.getRawClass();
        if (TypeScan.nameOf(type).length() > MAX_NAME_LENGTH)
        {
            throw refused(path, raw, ", whose type arguments grow without end");
        }
        if (!scanned.add(type))
        {
            return;
        }
        if (type.equals(root) || Shapes.isOfJdk(raw) || (usesShapes && source.shapes.isAdapted(raw)) ||
            !isWrittenByAnnotations(raw))
        {
            scanClass(type, shape, path);
        }
        else if ((!raw.isRecord() && CustomJson.isRead(raw)) || attempt(() -> scanClass(type, shape, path)) != null)
        {
            add(raw, path).json = CustomJson.ofClass(SealedTypes.subtype(type, raw), source.visible);
        }
    }

    private static boolean isWrittenByAnnotations(final Class<?> raw)
    {
        try
        {
            return CustomJson.isWritten(raw);
        }
        catch (final RuntimeException | LinkageError notForJackson)
        {
            return false;
        }
    }

    private void scanClass(final JavaType type, final Shape shape, final String path)
    {
        final Class<?> raw = type.getRawClass();
        final boolean isRoot = type.equals(root);
        if (isRoot && usesShapes && shape.kind() != Shape.Kind.TRANSPARENT)
        {
            scanFields(type, source.shapes.ofService(raw), path);
            return;
        }
        switch (shape.kind())
        {
            case COLLECTION -> StateTypes.contentsOf(type).forEach(content -> scan(content, path));
            case SINGLETON -> add(raw, path).constants.put(StoredClass.INSTANCE, shape.instance());
            case RULE -> scanRule(type, shape.rule(), path);
            case SEALED -> scanPermitted(type, path);
            default -> scanFields(type, shape, path);
        }
    }

    private void scanRule(final JavaType type, final Rule rule, final String path)
    {
        final StoredClass stored = add(type.getRawClass(), path);
        stored.rule = rule;
        checkOrder(stored, rule.refills() ? Instances.empty(stored.type) : null, path);
        rule.parts(type).forEach(part -> scan(part, path));
    }

    /** {@code example} may be null. */
    private static void checkOrder(final StoredClass stored, final Object example, final String path)
    {
        try
        {
            if (example != null && stored != null && stored.rule != null && stored.rule.refills())
            {
                stored.rule.split(example);
            }
        }
        catch (final IllegalArgumentException ex)
        {
            throw refused(path, example.getClass(), ", but " + ex.getMessage());
        }
    }

    private void scanPermitted(final JavaType type, final String path)
    {
        for (final Class<?> permitted : type.getRawClass().getPermittedSubclasses())
        {
            scan(SealedTypes.subtype(type, permitted), path);
        }
    }

    private void scanFields(final JavaType declared, final Shape shape, final String path)
    {
        final Class<?> raw = declared.getRawClass();
        final JavaType type = SealedTypes.subtype(declared, raw);
        final boolean isRoot = declared.equals(root);
        if (shape.kind() == Shape.Kind.REFUSED || (!usesShapes && !isRoot && Instances.constructorOf(raw) == null))
        {
            throw refused(isRoot ? "the service" : path, raw, shape.refusal());
        }
        if (raw.isSealed())
        {
            scanPermitted(type, path);
        }
        final StoredClass stored = add(raw, path);
        stored.isCreatable = !isRoot;
        stored.prototype = isRoot ? source.instance : stored.isRecord || stored.lacksConstructor() ? null :
            stored.create();
        // Format 1 stores a transient field that has JsonProperty.
        final Stream<Field> annotated = Internals.fieldsOf(raw).filter(field -> !field.isSynthetic() &&
            (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == Modifier.TRANSIENT &&
            source.visible.has(stored.name + "." + StateTypes.storedName(field)));
        Stream.concat(shape.fields().stream(), annotated)
            .filter(field -> !(isRoot && field.getType() == source.contextType))
            .forEachOrdered(field -> scanField(stored, type, field, path));
    }

    private void scanField(final StoredClass owner, final JavaType ownerType, final Field field, final String outer)
    {
        final String name = StateTypes.storedName(field);
        final StoredField plain = new StoredField(name, field, null, false);
        final String path = (outer.isEmpty() ? "" : outer + " > ") + plain;
        final StoredField other = owner.fields.put(name, plain);
        if (other != null && !other.field().equals(field))
        {
            throw new StateException(path + " and " + other + " have the same name: rename one of them");
        }
        if (!field.trySetAccessible())
        {
            throw new StateException(path + " is closed: open its package to Synod");
        }
        if (!owner.isCreatable && (name.startsWith("this$") || name.startsWith("val$")))
        {
            // The factory gives these to the service's class. Like static fields, they belong to no one instance.
            owner.fields.put(name, new StoredField(name, field, null, true));
            return;
        }
        final JavaType type = plain.typeIn(ownerType);
        final StateException refusal = attempt(() ->
        {
            scan(type, path);
            checkOrder(classes.get(nameOf(type.getRawClass())), plain.get(owner.prototype), path);
        });
        if (refusal == null)
        {
            return;
        }
        final String element = owner.name + "." + name;
        final boolean isCustom = source.visible.isCustom(element);
        final boolean isHidden = !field.isSynthetic() && !source.visible.has(element);
        if (!source.hasVisibleFields(owner.name) || (usesShapes && !isCustom && !isHidden))
        {
            throw refusal;
        }
        owner.fields.put(name, new StoredField(
            name, field, isCustom ? CustomJson.ofField(ownerType, name, source.visible) : null, !isCustom));
    }

    private void attempt(final JavaType type, final String path)
    {
        attempt(() -> scan(type, path));
    }

    /** Runs a part of the scan. If that meets a type that cannot be stored, undoes it, and returns the reason. */
    private StateException attempt(final Runnable part)
    {
        final Set<String> classesBefore = Set.copyOf(classes.keySet());
        final Set<JavaType> scannedBefore = Set.copyOf(scanned);
        try
        {
            part.run();
            return null;
        }
        catch (final StateException ex)
        {
            classes.keySet().retainAll(classesBefore);
            scanned.retainAll(scannedBefore);
            return ex;
        }
    }

    private String nameOf(final Class<?> type)
    {
        final StoredClass undeclared = classes.get(type.getName());
        return root != null && root.hasRawClass(type) ? Schema.STATE :
            undeclared != null && undeclared.isUndeclared ? type.getName() : type.getSimpleName();
    }

    private StoredClass add(final Class<?> raw, final String path)
    {
        final StoredClass stored = classes.computeIfAbsent(nameOf(raw), name -> new StoredClass(name, raw));
        if (stored.type != raw)
        {
            throw refused(
                path, raw, ", and " + stored.type.getName() + " has the same simple name: rename one of them");
        }
        return stored;
    }

    private static StateException refused(final String path, final Class<?> type, final String why)
    {
        return new StateException(path + " uses " + type.getName() + why);
    }
}
