// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.json.Schema;
import io.synod.services.json.SealedTypes;
import io.synod.services.json.TypeScan;

/** The methods and events of a service's interface, which clients and members share. */
final class ServiceInterface
{
    private static final ClassValue<ServiceInterface> KNOWN = new ClassValue<>()
    {
        @Override
        protected ServiceInterface computeValue(final Class<?> type)
        {
            return new ServiceInterface(type, new TypeScan());
        }
    };

    final Class<?> type;
    final Map<String, ServiceMethod> methods = new HashMap<>();

    /** The classes of events, by their simple names. */
    final Map<String, Class<?>> events = new HashMap<>();
    final Schema schema;

    /** Checks an interface, and adds it to a scan. */
    ServiceInterface(final Class<?> type, final TypeScan scan)
    {
        if (!type.isInterface())
        {
            throw new IllegalArgumentException(
                type.getName() + " must be an interface, with @Command and @Query methods");
        }
        this.type = type;
        for (final Method method : type.getMethods())
        {
            add(method, scan);
        }
        if (methods.isEmpty())
        {
            throw new IllegalArgumentException(type.getName() + " has no method with @Command or @Query");
        }
        addEvents(type, scan);
        schema = scan.schema();
    }

    static ServiceInterface of(final Class<?> type)
    {
        return KNOWN.get(Objects.requireNonNull(type, "type must not be null"));
    }

    /** The element of an event in a {@link Schema}. */
    static String eventElement(final String name)
    {
        return "@event " + name;
    }

    private void add(final Method method, final TypeScan scan)
    {
        final String where = type.getSimpleName() + "." + method.getName();
        final boolean isCommand = method.isAnnotationPresent(Command.class);
        final boolean isQuery = method.isAnnotationPresent(Query.class);
        if (!isCommand && !isQuery && !Modifier.isAbstract(method.getModifiers()))
        {
            return;
        }
        if (isCommand == isQuery || Modifier.isStatic(method.getModifiers()))
        {
            throw new IllegalArgumentException(where + " needs either @Command or @Query, and must not be static");
        }
        final String name = (type == PresenceCommands.class ? "@" : "") + method.getName();
        try
        {
            if (methods.put(name, new ServiceMethod(name, method, scan)) != null)
            {
                throw new IllegalArgumentException(where + " is overloaded: give each method another name");
            }
        }
        catch (final IllegalAccessException | InaccessibleObjectException ex)
        {
            throw new IllegalArgumentException(where + " is not accessible: open its package to Synod and Jackson", ex);
        }
    }

    private void addEvents(final Class<?> declaring, final TypeScan scan)
    {
        final Emits emits = declaring.getAnnotation(Emits.class);
        for (final Class<?> listed : emits == null ? new Class<?>[0] : emits.value())
        {
            SealedTypes.classesOf(listed).forEach((name, event) ->
            {
                events.put(name, event);
                scan.add(eventElement(name),
                    scan.scan(TypeFactory.defaultInstance().constructType(event), "@Emits of " + type.getSimpleName()));
            });
        }
        Arrays.stream(declaring.getInterfaces()).forEach(parent -> addEvents(parent, scan));
    }
}
