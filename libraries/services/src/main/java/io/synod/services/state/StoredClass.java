// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.json.CustomJson;
import io.synod.services.json.TypeScan;
import io.synod.services.types.Instances;
import io.synod.services.types.Rule;
import io.synod.services.types.Shape;

/** A class, record or enum that occurs in the state. Only {@link StateScan} changes it. */
public final class StoredClass
{
    /** The part that marks a value class in a schema. It affects hashes, so the active version decides. */
    public static final String VALUE_MARK = "equals()";

    /** The constant of a singleton. */
    static final String INSTANCE = "INSTANCE";

    final String name;
    final Class<?> type;
    final boolean isRecord;

    /** By name. A record's are in the order of its components. */
    final Map<String, StoredField> fields = new LinkedHashMap<>();
    final Map<String, Object> constants = new LinkedHashMap<>();

    /** Null unless the class needs its custom encoding. */
    CustomJson json;

    /** Null unless the class is taken apart by a rule. */
    Rule rule;

    /** Whether this is stored field by field, and is not the service's class. */
    boolean isCreatable;

    /** Whether this is the service's context, for which a restore substitutes its own. */
    boolean isContext;

    /** Whether any list, set or map may be of this class. No schema has it, as class paths may differ. */
    boolean isUndeclared;

    /** An instance as its constructor has left it; null unless it has one without parameters. */
    Object prototype;

    StoredClass(final String name, final Class<?> type)
    {
        this.name = name;
        this.type = type;
        isRecord = type.isRecord();
    }

    static StoredClass undeclared(final Shape shape)
    {
        final StoredClass stored = new StoredClass(shape.type().getName(), shape.type());
        stored.isUndeclared = true;
        stored.rule = shape.rule();
        Stream.ofNullable(shape.instance()).forEach(instance -> stored.constants.put(INSTANCE, instance));
        return stored;
    }

    /** As in a schema. */
    String description()
    {
        if (rule != null)
        {
            return rule.parts(TypeFactory.defaultInstance().constructType(type)).stream().map(TypeScan::nameOf)
                .collect(Collectors.joining(", ", "as ", ""));
        }
        return json != null ? "custom" : isRecord ? "record" : "class";
    }

    /** Whether instances of subclasses are stored like those of this class. */
    boolean coversSubclasses()
    {
        return json != null || rule != null || isContext;
    }

    /** Whether a hash has an instance wherever it occurs, whatever it holds. */
    boolean hasNoIdentity()
    {
        return json != null || isContext || !constants.isEmpty() || (rule != null && !rule.refills());
    }

    /** Whether a restore creates instances without running a constructor. */
    boolean lacksConstructor()
    {
        return isCreatable && Instances.constructorOf(type) == null;
    }

    static boolean definesEquals(final Class<?> type)
    {
        return Stream.of(type.getMethods()).anyMatch(method -> method.getName().equals("equals") &&
            method.getParameterCount() == 1 && method.getParameterTypes()[0] == Object.class &&
            method.getDeclaringClass() != Object.class);
    }

    /** Whether this is a plain class that overrides {@code equals}, and whose fields are final and plainly stored. */
    boolean isValueClass()
    {
        return !isRecord && isCreatable && fields.values().stream().allMatch(field ->
            Modifier.isFinal(field.field().getModifiers()) && field.json() == null && !field.isOpaque()) &&
            !hasTransientFields() && definesEquals(type);
    }

    /** Such a field may hold an index, which all that share the object must see. */
    private boolean hasTransientFields()
    {
        return Internals.fieldsOf(type).anyMatch(field -> Modifier.isTransient(field.getModifiers()) &&
            !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic());
    }

    /** A type parameter is its bound. */
    JavaType typeOf(final StoredField field)
    {
        return field.typeIn(TypeFactory.defaultInstance().constructType(type));
    }

    Object create(final Object... arguments)
    {
        if (!isCreatable)
        {
            throw new StateException("it holds a second " + type.getSimpleName());
        }
        try
        {
            final Constructor<?> constructor = Instances.constructorOf(type);
            return constructor == null ? Instances.allocate(type) : constructor.newInstance(arguments);
        }
        catch (final ReflectiveOperationException ex)
        {
            if (ex.getCause() instanceof VirtualMachineError error)
            {
                throw error;
            }
            throw new StateException("the constructor of " + name + " throws " + ex.getCause() +
                ". It must accept all that the state holds, and null, 0 or false for a new component", ex);
        }
    }
}
