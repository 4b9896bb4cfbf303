// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.json.Mappers;
import io.synod.services.json.Schema;
import io.synod.services.json.TypeScan;
import io.synod.services.types.Shapes;

/** A command or query of a service's interface. */
public final class ServiceMethod
{
    /** An argument or a result. {@code description} is as in an unshaped {@link Schema}, and null outside one. */
    public record Value(JavaType declared, String description)
    {
        public boolean isOptional()
        {
            return declared.hasRawClass(Optional.class);
        }

        /** Without the {@link Optional} around it, if it has one. */
        public JavaType type()
        {
            return isOptional() ? declared.containedTypeOrUnknown(0) : declared;
        }

        /** Returns what is encoded for a Java value: null for an empty {@link Optional}. */
        public Object unwrap(final Object value)
        {
            return isOptional() && value != null ? ((Optional<?>)value).orElse(null) : value;
        }

        public Object wrap(final Object decoded)
        {
            return isOptional() ? Optional.ofNullable(decoded) : decoded;
        }

        @Override
        public String toString()
        {
            return isOptional() ? description + "?" : description;
        }
    }

    /** The types as Jackson's mapping sees them, for which a type parameter of a parent is its bound. */
    public record Unshaped(List<Value> parameters, Value result)
    {
    }

    private static final TypeFactory TYPES = TypeFactory.defaultInstance();
    private static final ObjectMapper REQUESTS = Mappers.forRequests();

    public final String name;
    /** Its element in a {@link Schema}. */
    public final String element;
    /** Names it in messages. */
    final String path;
    public final Method method;
    public final boolean isCommand;
    public final List<Value> parameters;
    public final Value result;
    public final List<Class<?>> exceptions;
    /** Null if an unshaped version cannot have the method. */
    public final Unshaped unshaped;

    private final MethodHandle invoker;

    ServiceMethod(
        final Class<?> service, final String name, final Method method, final boolean isCommand, final TypeScan scan)
        throws IllegalAccessException
    {
        this.name = name;
        this.method = method;
        element = name + "()";
        path = method.getDeclaringClass().getSimpleName() + "." + method.getName();
        this.isCommand = isCommand;
        parameters = Stream.of(method.getGenericParameterTypes())
            .map(type -> new Value(resolve(type, method, service), null)).toList();
        result = new Value(resolve(method.getGenericReturnType(), method, service), null);
        exceptions = List.of(method.getExceptionTypes());
        exceptions.forEach(this::check);
        unshaped = scanUnshaped(scan);
        method.setAccessible(true);
        invoker = MethodHandles.lookup().unreflect(method).asFixedArity().asSpreader(Object[].class, parameters.size())
            .asType(MethodType.methodType(Object.class, Object.class, Object[].class));
    }

    /** Returns a type of a method's signature, with the type arguments that a service gives its parents. */
    static JavaType resolve(final Type type, final Method method, final Class<?> service)
    {
        return TYPES.resolveMemberType(
            type, TYPES.constructType(service).findSuperType(method.getDeclaringClass()).getBindings());
    }

    private void check(final Class<?> exception)
    {
        if (!Exception.class.isAssignableFrom(exception) || Modifier.isAbstract(exception.getModifiers()) ||
            (Shapes.isOfJdk(exception) && !takesMessage(exception)))
        {
            throw new IllegalArgumentException(path + " declares " + exception.getName() + ", which a client cannot " +
                "create: declare a concrete Exception of your own");
        }
    }

    private static boolean takesMessage(final Class<?> exception)
    {
        return Stream.of(exception.getDeclaredConstructors()).anyMatch(each -> each.trySetAccessible() &&
            (each.getParameterCount() == 0 || List.of(each.getParameterTypes()).equals(List.of(String.class))));
    }

    private Unshaped scanUnshaped(final TypeScan scan)
    {
        final List<Value> values = Stream.of(method.getGenericParameterTypes()).map(type -> scan(type, scan)).toList();
        final Value returned = scan(method.getGenericReturnType(), scan);
        if (returned.description == null || !exceptions.stream().allMatch(ServiceMethod::takesMessage) ||
            !values.stream().allMatch(value -> value.description != null && canRead(value)))
        {
            return null;
        }
        scan.add(element, describe(returned.toString(), values.stream().map(Value::toString).toList()));
        return new Unshaped(values, returned);
    }

    /** Jackson throws for some types that the scan accepts, such as a list of decimals. */
    private static boolean canRead(final ServiceMethod.Value parameter)
    {
        try
        {
            return REQUESTS.readerFor(parameter.type()) != null;
        }
        catch (final RuntimeException ex)
        {
            return false;
        }
    }

    private Value scan(final Type type, final TypeScan scan)
    {
        final Value value = new Value(TYPES.constructType(type), null);
        return new Value(value.declared, scan.tryScan(value.type(), path));
    }

    /** Returns its description in a {@link Schema}. */
    String describe(final String returned, final List<String> types)
    {
        return (isCommand ? "command " : "query ") + returned + " (" + String.join(", ", types) + ")";
    }

    /** The element of a {@link Schema} that says that a method has {@code ChecksCaller}. */
    public static String callerElementOf(final String method)
    {
        return "@caller " + method;
    }

    public boolean isOfPresence()
    {
        return method.getDeclaringClass() == PresenceCommands.class;
    }

    public boolean isVoid()
    {
        return method.getReturnType() == void.class;
    }

    /** Calls the method. Throws what it throws. */
    public Object invoke(final Object target, final Object[] arguments) throws Exception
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
    public String detailOf(final Class<?> exception)
    {
        return element + " throws " + exception.getSimpleName();
    }

    /**
     * Returns the most specific exception that covers a thrown one, and that the active version declares; null if
     * there is none. Format 1 does not record declarations, so those of this code apply.
     */
    public Class<?> declaredClassOf(final Exception thrown, final Schema active)
    {
        for (Class<?> type = thrown.getClass(); type != null; type = type.getSuperclass())
        {
            if (exceptions.contains(type) &&
                (!active.has(Schema.FORMAT) || active.has(Schema.SINCE_FORMAT_2 + detailOf(type))))
            {
                return type;
            }
        }
        return null;
    }
}
