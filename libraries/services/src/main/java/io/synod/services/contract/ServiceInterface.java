// SPDX-License-Identifier: Apache-2.0
package io.synod.services.contract;

import java.lang.invoke.MethodType;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.fasterxml.jackson.databind.type.TypeFactory;

import io.synod.services.calls.Codecs;
import io.synod.services.json.Schema;
import io.synod.services.json.SealedTypes;
import io.synod.services.json.TypeScan;
import io.synod.services.types.Origin;
import io.synod.services.types.Shapes;

/** The methods and events of a service's interface, which clients and members share. */
public final class ServiceInterface
{
    /** Its methods are commands without an annotation. */
    public static final ServiceInterface PRESENCE = of(PresenceCommands.class, null);

    public final Class<?> type;
    public final Map<String, ServiceMethod> methods = new TreeMap<>();

    /** The classes of events, by their simple names. */
    public final Map<String, Class<?>> events = new TreeMap<>();
    /** For calls in Jackson's mapping. */
    public final Schema schema;
    public final Shapes shapes;
    /** Has every method, and every part of their types. */
    public final ShapeMapping mapping;
    /** Whether an unshaped version can have the interface. */
    public final boolean fitsUnshaped;

    /** Null for {@link #PRESENCE}. */
    private final Annotations annotations;
    private final List<Class<?>> unshapedEvents = new ArrayList<>();

    /** Checks an interface, and adds it to a scan. */
    public ServiceInterface(
        final Class<?> type, final Annotations annotations, final TypeScan scan, final Origin.Basis basis)
    {
        if (!type.isInterface())
        {
            throw new IllegalArgumentException(
                type.getName() + " must be an interface, with @Command and @Query methods");
        }
        this.type = type;
        this.annotations = annotations;
        for (final Method method : type.getMethods())
        {
            if (!method.isBridge() && Stream.of(type.getMethods()).noneMatch(other -> overrides(other, method)))
            {
                add(method, scan);
            }
        }
        if (methods.isEmpty())
        {
            throw new IllegalArgumentException(type.getName() + " has no method with @Command or @Query");
        }
        addEvents(type, scan);
        schema = scan.schema();
        fitsUnshaped = methods.values().stream().allMatch(method -> method.unshaped != null) &&
            unshapedEvents.containsAll(events.values());
        shapes = annotations == null ? Shapes.withoutAdapters() : annotations.shapesOf(basis, type);
        mapping = new ShapeMapping(this, Codecs.ofClient(shapes));
        if (!fitsUnshaped && !mapping.codecs.refusals().isEmpty())
        {
            throw new IllegalArgumentException(mapping.codecs.refusals().get(0));
        }
    }

    /** Reflection lists a parent's method too, if a child repeats it with the parent's type arguments filled in. */
    private boolean overrides(final Method child, final Method parent)
    {
        return !child.isBridge() && child.getName().equals(parent.getName()) &&
            child.getDeclaringClass() != parent.getDeclaringClass() &&
            parent.getDeclaringClass().isAssignableFrom(child.getDeclaringClass()) &&
            erasureOf(child).equals(erasureOf(parent));
    }

    /** Kotlin turns a parent's {@code Long} into a {@code long}. */
    private MethodType erasureOf(final Method method)
    {
        return MethodType.methodType(void.class, Stream.of(method.getGenericParameterTypes())
            .<Class<?>>map(parameter -> ServiceMethod.resolve(parameter, method, type).getRawClass()).toList()).wrap();
    }

    public static ServiceInterface of(final Class<?> type, final Annotations annotations)
    {
        return new ServiceInterface(type, annotations, new TypeScan(), Origin.Basis.PACKAGE);
    }

    /** An interface that an unshaped version can have must still start. */
    public void warnOfRefusals()
    {
        mapping.codecs.refusals().forEach(refusal -> System.getLogger(ServiceInterface.class.getName()).log(
            System.Logger.Level.WARNING, refusal + ". A version that this release activates cannot send such a value"));
    }

    /** The element of an event in a {@link Schema}. */
    public static String eventElement(final String name)
    {
        return "@event " + name;
    }

    private void add(final Method method, final TypeScan scan)
    {
        final String where = type.getSimpleName() + "." + method.getName();
        final boolean isCommand = annotations == null || annotations.isCommand(method);
        final boolean isQuery = annotations != null && annotations.isQuery(method);
        if (!isCommand && !isQuery && !Modifier.isAbstract(method.getModifiers()))
        {
            return;
        }
        if (isCommand == isQuery || Modifier.isStatic(method.getModifiers()))
        {
            throw new IllegalArgumentException(where + " needs either @Command or @Query, and must not be static");
        }
        final String name = (annotations == null ? "@" : "") + method.getName();
        if (annotations != null && annotations.checksCaller(method))
        {
            scan.add(ServiceMethod.callerElementOf(name), "checked");
        }
        try
        {
            if (methods.put(name, new ServiceMethod(type, name, method, isCommand, scan)) != null)
            {
                throw new IllegalArgumentException(where + " is overloaded: give each method another name");
            }
        }
        catch (final IllegalAccessException | InaccessibleObjectException ex)
        {
            throw new IllegalArgumentException(where + " is not accessible: open its package to Synod and Jackson", ex);
        }
    }

    private void scanUnshaped(final String name, final Class<?> event, final TypeScan scan)
    {
        final String description = scan.tryScan(TypeFactory.defaultInstance().constructType(event), "@Emits");
        if (description != null)
        {
            scan.add(eventElement(name), description);
            unshapedEvents.add(event);
        }
    }

    private void addEvents(final Class<?> declaring, final TypeScan scan)
    {
        for (final Class<?> listed : annotations == null ? List.<Class<?>>of() : annotations.eventsOf(declaring))
        {
            SealedTypes.classesOf(listed).forEach((name, event) ->
            {
                if (!event.equals(events.computeIfAbsent(name, unused -> event)))
                {
                    throw new IllegalArgumentException("@Emits of " + type.getSimpleName() +
                        " has two classes named " + name + ": rename one of them");
                }
                scanUnshaped(name, event, scan);
            });
        }
        Arrays.stream(declaring.getInterfaces()).forEach(parent -> addEvents(parent, scan));
    }
}
