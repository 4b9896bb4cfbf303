// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.services.json.Schema;
import io.synod.services.json.TypeScan;

/** A command or query of a service's interface. */
final class ServiceMethod
{
    /**
     * An argument or a result.
     *
     * @param type        without the {@link Optional} around it, if it has one.
     * @param description as in a {@link Schema}.
     */
    record Value(JavaType type, boolean isOptional, String description)
    {
        static Value of(final JavaType declared, final TypeScan scan, final String where)
        {
            final boolean isOptional = declared.hasRawClass(Optional.class);
            final JavaType type = isOptional ? declared.containedTypeOrUnknown(0) : declared;
            return new Value(type, isOptional, scan.scan(type, where));
        }

        /** Returns what is encoded for a Java value: null for an empty {@link Optional}. */
        Object unwrap(final Object value)
        {
            return isOptional && value != null ? ((Optional<?>)value).orElse(null) : value;
        }

        Object wrap(final Object decoded)
        {
            return isOptional ? Optional.ofNullable(decoded) : decoded;
        }

        @Override
        public String toString()
        {
            return isOptional ? description + "?" : description;
        }
    }

    final String name;

    /** Its element in a {@link Schema}. */
    final String element;
    final Method method;
    final boolean isCommand;
    final List<Value> parameters = new ArrayList<>();
    final Value result;

    /** Creates each declared exception from its message. */
    private final Map<Class<?>, MethodHandle> exceptions = new LinkedHashMap<>();
    private final MethodHandle invoker;

    ServiceMethod(final String name, final Method method, final TypeScan scan) throws IllegalAccessException
    {
        this.name = name;
        this.method = method;
        element = name + "()";
        isCommand = method.isAnnotationPresent(Command.class);
        final String where = method.getDeclaringClass().getSimpleName() + "." + method.getName();
        final TypeFactory types = TypeFactory.defaultInstance();
        Arrays.stream(method.getGenericParameterTypes())
            .forEach(type -> parameters.add(Value.of(types.constructType(type), scan, where)));
        result = Value.of(types.constructType(method.getGenericReturnType()), scan, where);
        scan.add(element, (isCommand ? "command " : "query ") + result + " " +
            parameters.stream().map(Value::toString).collect(Collectors.joining(", ", "(", ")")));
        if (method.isAnnotationPresent(ChecksCaller.class))
        {
            scan.add(CallerStamps.elementOf(name), "checked");
        }
        for (final Class<?> exception : method.getExceptionTypes())
        {
            exceptions.put(exception, factoryOf(exception, where));
        }
        method.setAccessible(true);
        invoker = MethodHandles.lookup().unreflect(method).asFixedArity().asSpreader(Object[].class, parameters.size())
            .asType(MethodType.methodType(Object.class, Object.class, Object[].class));
    }

    private static MethodHandle factoryOf(final Class<?> exception, final String where) throws IllegalAccessException
    {
        MethodHandle factory = null;
        for (final Constructor<?> constructor : exception.getDeclaredConstructors())
        {
            final Class<?>[] types = constructor.getParameterTypes();
            if (types.length == 1 && types[0] == String.class && constructor.trySetAccessible())
            {
                factory = MethodHandles.lookup().unreflectConstructor(constructor);
            }
            else if (types.length == 0 && factory == null && constructor.trySetAccessible())
            {
                factory = MethodHandles.dropArguments(
                    MethodHandles.lookup().unreflectConstructor(constructor), 0, String.class);
            }
        }
        if (factory == null || !Exception.class.isAssignableFrom(exception) ||
            Modifier.isAbstract(exception.getModifiers()))
        {
            throw new IllegalArgumentException(where + " declares " + exception.getName() + ", which must be a " +
                "concrete Exception with a constructor that takes a message or nothing");
        }
        return factory.asType(MethodType.methodType(Exception.class, String.class));
    }

    boolean isVoid()
    {
        return method.getReturnType() == void.class;
    }

    /** Calls the method. Throws what it throws. */
    Object invoke(final Object target, final Object[] arguments) throws Exception
    {
        try
        {
            return (Object)invoker.invokeExact(target, arguments);
        }
        catch (final Exception | Error ex)
        {
            throw ex;
        }
        catch (final Throwable ex)
        {
            throw new UndeclaredThrowableException(ex);
        }
    }

    /** The detail of a schema that says that this method declares an exception. */
    String detailOf(final Class<?> exception)
    {
        return element + " throws " + exception.getSimpleName();
    }

    /**
     * Returns the name of the most specific exception that covers a thrown one, and that the active version declares;
     * null if there is none. Format 1 does not record declarations, so those of this code apply.
     */
    String declaredNameOf(final Exception thrown, final Schema active)
    {
        for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass())
        {
            if (exceptions.containsKey(type) &&
                (!active.has(Schema.FORMAT) || active.has(Schema.SINCE_FORMAT_2 + detailOf(type))))
            {
                return type.getSimpleName();
            }
        }
        return null;
    }

    /** Returns the exception that an error response stands for. */
    Exception exceptionOf(final String error, final String message)
    {
        for (final Map.Entry<Class<?>, MethodHandle> declared : exceptions.entrySet())
        {
            if (declared.getKey().getSimpleName().equals(error))
            {
                try
                {
                    return (Exception)declared.getValue().invokeExact(message);
                }
                catch (final Throwable ex)
                {
                    return SynodException.unsafeToRetry(Reason.REJECTED, error + ": " + message, ex);
                }
            }
        }
        return Refusal.toException(error, message, isCommand);
    }
}
