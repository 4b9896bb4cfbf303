// SPDX-License-Identifier: Apache-2.0
package io.synod.services.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;

import io.synod.services.types.Instances;
import io.synod.services.types.IterationOrder;
import io.synod.services.types.JdkCollections;
import io.synod.services.types.Shape;
import io.synod.services.types.Shapes;

/**
 * Checks that the types of a service can be replicated, and collects their {@link Schema}. Its methods throw {@link
 * IllegalArgumentException} for a type that cannot.
 */
public final class TypeScan
{
    private static final ObjectMapper INTROSPECTION = Mappers.forRequests();
    private static final Set<Class<?>> COLLECTIONS = Set.of(List.class, ArrayList.class,
        LinkedList.class, Queue.class, Deque.class, ArrayDeque.class, PriorityQueue.class, Set.class,
        LinkedHashSet.class, SortedSet.class, NavigableSet.class, TreeSet.class, EnumSet.class, Map.class,
        LinkedHashMap.class, SortedMap.class, NavigableMap.class, TreeMap.class, EnumMap.class);
    private static final int MAX_NAME_LENGTH = 500;
    private static final String UNORDERED = ", whose iteration order can differ between members: " +
        "use a LinkedHashMap, TreeMap, LinkedHashSet or TreeSet";

    private final SortedMap<String, String> elements = new TreeMap<>();
    private final Map<String, Class<?>> named = new HashMap<>();
    private final Set<String> scanned = new HashSet<>();

    /** The fields that lead to the one that is being scanned. */
    private final Deque<String> path = new ArrayDeque<>();

    /** Null until the state is scanned, which must come last because it allows more. */
    private StateClass state;
    private Shapes shapes;
    private boolean fitsUnshaped = true;

    /** Whether a field that Jackson's view refuses is described by the name of its type, for shapes to decide. */
    private boolean isLenient;
    private IllegalArgumentException badInitializer;

    public Schema schema()
    {
        return new Schema(elements);
    }

    public void add(final String element, final String description)
    {
        elements.put(element, description);
    }

    /** Whether an unshaped version can have the state's classes. */
    public boolean fitsUnshaped()
    {
        return fitsUnshaped;
    }

    /** Scans the fields of a new instance of the service's class. It refuses only their initial values. */
    public StateClass scanState(final Object instance, final Class<?> contextType, final Shapes stateShapes)
    {
        final Class<?> type = instance.getClass();
        if (type.isRecord() || type.isHidden() || type.isAnonymousClass())
        {
            throw new IllegalArgumentException(type.getName() + " must be a plain class with a name");
        }
        state = new StateClass(type, contextType, new HashMap<>());
        scanned.clear();
        shapes = stateShapes;
        isLenient = true;
        scanFields(Schema.STATE, INTROSPECTION.constructType(type), instance);
        if (badInitializer != null)
        {
            throw badInitializer;
        }
        return state;
    }

    /** Scans a type, and returns its description. {@code where} names its use, for messages. */
    public String scan(final JavaType type, final String where)
    {
        final Class<?> raw = type.getRawClass();
        if (Scalars.isScalar(raw) || (state != null && Scalars.isAtomic(raw)))
        {
            return raw.getSimpleName().replace("[]", "s");
        }
        if (raw == Optional.class)
        {
            if (type.containedTypeOrUnknown(0).hasRawClass(Optional.class))
            {
                throw rejected(where, raw, " inside another: use a sealed interface");
            }
            return scan(type.containedTypeOrUnknown(0), where) + "?";
        }
        if (type.isArrayType())
        {
            return "(" + scan(type.getContentType(), where) + ")";
        }
        if (type.isContainerType())
        {
            return scanContainer(type, where);
        }
        final Class<?> other = named.putIfAbsent(raw.getSimpleName(), raw);
        if (other != null && other != raw)
        {
            throw rejected(where, raw, ", and " + other.getName() + " has the same simple name: rename one of them");
        }
        if (nameOf(type).length() > MAX_NAME_LENGTH)
        {
            throw rejected(where, raw, ", whose type arguments grow without end");
        }
        check(raw, where);
        final String name = raw.getSimpleName() + (raw.getTypeParameters().length == 0 ? "" :
            type.getBindings().getTypeParameters().stream().map(argument -> scan(argument, where))
                .collect(Collectors.joining(",", "(", ")")));
        if (scanned.add(name))
        {
            scanNamed(name, SealedTypes.subtype(type, raw), where);
        }
        return name;
    }

    /** Returns a type as the source declares it, with simple names. */
    public static String nameOf(final JavaType type)
    {
        if (type.isArrayType())
        {
            return nameOf(type.getContentType()) + "[]";
        }
        return type.getRawClass().getSimpleName() + (type.getRawClass().getTypeParameters().length == 0 ? "" :
            type.getBindings().getTypeParameters().stream().map(TypeScan::nameOf)
                .collect(Collectors.joining(", ", "<", ">")));
    }

    /** Records what format 1 leaves out of an element's description, although it affects the behavior. */
    public void addDetail(final String element, final String detail)
    {
        add(Schema.SINCE_FORMAT_2 + element, detail);
    }

    /** The application's types so far. */
    public List<Class<?>> classes()
    {
        return List.copyOf(named.values());
    }

    static boolean isCustom(final Class<?> raw)
    {
        return raw.isAnnotationPresent(JsonSerialize.class) || INTROSPECTION.getSerializationConfig()
            .introspect(INTROSPECTION.constructType(raw)).findJsonValueAccessor() != null;
    }

    /** Writers know only the class of a value, so a generic type's parts are also listed under its simple name. */
    private void addPart(final String name, final String part, final String description)
    {
        add(name.split("\\(", 2)[0] + "." + part, "generic");
        add(name + "." + part, description);
    }

    private String scanContainer(final JavaType type, final String where)
    {
        final Class<?> raw = type.getRawClass();
        if (!COLLECTIONS.contains(raw))
        {
            throw rejected(where, raw, raw.getSimpleName().contains("Hash") ? UNORDERED :
                ", which is not supported: declare it as a List, Deque, Set or Map");
        }
        final String content = scan(type.getContentType(), where);
        if (!type.isMapLikeType())
        {
            return Set.class.isAssignableFrom(raw) ? "<" + content + ">" : "[" + content + "]";
        }
        if (state == null && !Scalars.isKey(type.getKeyType().getRawClass()))
        {
            throw rejected(where, type.getKeyType().getRawClass(),
                " as the key of a map: use a String, an integer, a UUID or an enum, or send a list of records");
        }
        return "{" + scan(type.getKeyType(), where) + ":" + content + "}";
    }

    private void scanNamed(final String name, final JavaType type, final String where)
    {
        final Class<?> raw = type.getRawClass();
        final Object[] constants = raw.isEnum() ? raw.getEnumConstants() : new Object[0];
        for (int i = 0; i < constants.length; i++)
        {
            addDetail(name + "." + (isCustom(raw) ? ((Enum<?>)constants[i]).name() :
                INTROSPECTION.convertValue(constants[i], String.class)), "position " + i);
        }
        if (isCustom(raw))
        {
            add(name, Schema.CUSTOM);
        }
        else if (raw.isEnum())
        {
            add(name, Schema.ENUM);
            for (final Object constant : constants)
            {
                add(name + "." + INTROSPECTION.convertValue(constant, String.class), "constant");
            }
        }
        else if (SealedTypes.isSealed(raw))
        {
            add(name, Schema.SEALED);
            SealedTypes.classesOf(raw).forEach((key, permitted) ->
                addPart(name, key, scan(SealedTypes.subtype(type, permitted), where)));
        }
        else
        {
            add(name, Schema.OBJECT);
            add(raw.getSimpleName(), Schema.OBJECT);
            final boolean wasLenient = isLenient;
            // The fields of a class with a rule are its own business, unless an unshaped version stores them.
            isLenient = wasLenient && shapes.of(raw).kind() == Shape.Kind.TRANSPARENT;
            final boolean needsNoConstructor = isLenient && Instances.constructorOf(raw) == null;
            fitsUnshaped &= !needsNoConstructor;
            scanFields(name, type, raw.isRecord() || needsNoConstructor ? null : instantiate(raw, where));
            isLenient = wasLenient;
        }
    }

    private String scanField(final JavaType type, final String where)
    {
        if (!isLenient || Scalars.isScalar(type.getRawClass()))
        {
            return scan(type, where);
        }
        final String description = scanOrName(type, where);
        isLenient = true;
        return description;
    }

    /** Describes a type that Jackson's view refuses by its name, for shapes to decide. */
    public String scanOrName(final JavaType type, final String where)
    {
        final String description = tryScan(type, where);
        fitsUnshaped &= description != null;
        return description != null ? description : nameOf(type);
    }

    /** Returns null, and leaves no trace, if Jackson's view refuses the type. */
    public String tryScan(final JavaType type, final String where)
    {
        final Set<String> elementsBefore = Set.copyOf(elements.keySet());
        final Set<String> namedBefore = Set.copyOf(named.keySet());
        final Set<String> scannedBefore = Set.copyOf(scanned);
        path.addLast(where + " > ");
        try
        {
            return scan(type, where);
        }
        catch (final RuntimeException | LinkageError refused)
        {
            elements.keySet().retainAll(elementsBefore);
            named.keySet().retainAll(namedBefore);
            scanned.retainAll(scannedBefore);
            return null;
        }
        finally
        {
            path.removeLast();
        }
    }

    private static void check(final Class<?> raw, final String where)
    {
        final ClassLoader loader = raw.getClassLoader();
        if (!raw.isEnum() && (loader == null || loader.equals(ClassLoader.getPlatformClassLoader())))
        {
            throw rejected(where, raw, ", which cannot be replicated: use numbers, strings, times, enums, records " +
                "and collections. A field that does not affect any result can be transient");
        }
        if (INTROSPECTION.getSerializationConfig().introspectClassAnnotations(raw).getClassAnnotations()
            .has(JsonTypeInfo.class))
        {
            throw rejected(where, raw, ", which has @JsonTypeInfo: use a sealed interface instead");
        }
    }

    private static Object instantiate(final Class<?> raw, final String where)
    {
        if (Modifier.isAbstract(raw.getModifiers()))
        {
            throw rejected(where, raw, ", which is abstract: use a record, a concrete class or a sealed interface");
        }
        try
        {
            final Constructor<?> constructor = raw.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        }
        catch (final ReflectiveOperationException ex)
        {
            throw rejected(where, raw, ", which must be a record, or a top-level or static class with a " +
                "constructor without parameters (" + ex + ")");
        }
    }

    /** {@code instance} is newly constructed, or null for a record. */
    private void scanFields(final String name, final JavaType type, final Object instance)
    {
        final Class<?> raw = type.getRawClass();
        final Set<String> declared = new HashSet<>();
        Stream.<Class<?>>iterate(raw, Objects::nonNull, Class::getSuperclass)
            .flatMap(each -> Stream.of(each.getDeclaredFields()))
            .filter(field -> !Modifier.isStatic(field.getModifiers()) && !declared.add(field.getName())).findFirst()
            .ifPresent(field ->
            {
                throw new IllegalArgumentException(raw.getSimpleName() + "." + field.getName() +
                    " hides a field of a superclass: rename one of them");
            });
        final BeanDescription bean = INTROSPECTION.getSerializationConfig().introspect(type);
        for (final BeanPropertyDefinition property : bean.findProperties())
        {
            final AnnotatedMember member = property.getAccessor();
            final String where = raw.getSimpleName() + "." + property.getName();
            final boolean isContext = state != null && raw == state.type() && member != null &&
                member.getRawType() == state.contextType();
            if (member == null || isContext || raw.isRecord() && !property.hasConstructorParameter())
            {
                continue;
            }
            if (member.hasAnnotation(JsonTypeInfo.class))
            {
                throw new IllegalArgumentException(where + " has @JsonTypeInfo: use a sealed interface instead");
            }
            addPart(name, property.getName(),
                member.hasAnnotation(JsonSerialize.class) ? Schema.CUSTOM : scanField(member.getType(), where));
            if (state == null && member.getType().isContainerType())
            {
                addDetail(name + "." + property.getName(), nameOf(member.getType()));
            }
            if (state != null && instance != null)
            {
                member.fixAccess(true);
                checkInitial(member.getMember(), member.getValue(instance), String.join("", path) + where);
            }
        }
    }

    private void checkInitial(final Member field, final Object value, final String where)
    {
        if (value instanceof Collection || value instanceof Map)
        {
            final boolean isUnordered = isUnordered(value, where);
            final Shape.Kind kind = shapes.of(value.getClass()).kind();
            fitsUnshaped &= !isUnordered;
            if (isUnordered && !IterationOrder.isDefined(value) &&
                (kind == Shape.Kind.COLLECTION || kind == Shape.Kind.REFUSED))
            {
                onBadInitializer(rejected(where, value.getClass(), UNORDERED));
            }
            if (value.getClass().getSimpleName().startsWith("Unmodifiable"))
            {
                onBadInitializer(
                    rejected(where, value.getClass(), ", a view that a restore would detach: create it in a method"));
            }
            state.initialValues().put(field, value);
        }
    }

    private static boolean isUnordered(final Object value, final String where)
    {
        try
        {
            final int size = value instanceof Map<?, ?> map ? map.size() : ((Collection<?>)value).size();
            return !JdkCollections.hasDefinedOrder(value) && (size > 1 || !JdkCollections.isImmutable(value));
        }
        catch (final RuntimeException ex)
        {
            throw rejected(where, value.getClass(), ", which Synod cannot iterate over (" + ex + "): use a plain " +
                "collection, since only one thread runs the service");
        }
    }

    private void onBadInitializer(final IllegalArgumentException refusal)
    {
        if (!isLenient)
        {
            throw refusal;
        }
        badInitializer = Objects.requireNonNullElse(badInitializer, refusal);
    }

    private static IllegalArgumentException rejected(final String where, final Class<?> type, final String why)
    {
        return new IllegalArgumentException(where + " uses " + type.getName() + why);
    }
}
