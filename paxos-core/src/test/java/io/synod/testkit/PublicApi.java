// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.synod.annotation.Internal;

/**
 * What a program can be written against, one line for each thing: some classes, and all classes of Synod that their
 * public signatures mention. The lines say enough for both kinds of use: calling and implementing.
 *
 * <p>Each module whose API was released has a list of it, {@code src/test/resources/released/api.txt}, made by
 * {@link #main} from the classes of that release.
 */
public final class PublicApi
{
    /** Begins the line of a method that whoever implements its type has to write. */
    private static final String IMPLEMENT = "implement ";

    private static final String OURS = "io.synod.";

    /**
     * Records that have got more components. Their old constructors go on; only a program for Java 21 that takes one
     * apart by a pattern would have to be changed, and nobody does that with options of sockets.
     */
    private static final Set<String> GROWN = Set.of("io.synod.transport.aeron.TransportConfig");

    private final Map<String, Set<String>> lines = new TreeMap<>();
    private final boolean hasInternals;

    private PublicApi(final boolean hasInternals)
    {
        this.hasInternals = hasInternals;
    }

    /**
     * Adds the API of a release to a list, without its {@link Internal} parts. The arguments are the list, and the
     * directories of the release's modules, whose classes must be on the class path.
     */
    public static void main(final String... args) throws IOException, ClassNotFoundException
    {
        final Path list = Path.of(args[0]);
        final List<String> roots = new ArrayList<>();
        for (int i = 1; i < args.length; i++)
        {
            roots.addAll(ApiSources.apiTypes(Path.of(args[i])));
        }
        final Map<String, Set<String>> types = Files.exists(list) ? read(list) : new TreeMap<>();
        new PublicApi(false).linesOf(roots).forEach((type, own) ->
        {
            if (roots.contains(type.replaceFirst("\\$.*", "")))
            {
                types.computeIfAbsent(type, name -> new TreeSet<>()).addAll(own);
            }
        });
        final StringBuilder text = new StringBuilder();
        types.forEach((type, own) ->
        {
            text.append(type).append('\n');
            own.forEach(line -> text.append("  ").append(line).append('\n'));
        });
        Files.writeString(list, text);
    }

    /**
     * Compares today's classes with a list of released ones. Returns a line for each thing that would break programs
     * written against the release.
     */
    public static String brokenSince(final Path list) throws IOException, ClassNotFoundException
    {
        final Map<String, Set<String>> released = read(list);
        final Map<String, Set<String>> today = new PublicApi(true).linesOf(released.keySet());
        final List<String> broken = new ArrayList<>();
        released.forEach((type, lines) ->
        {
            final Set<String> now = today.getOrDefault(type, Set.of());
            lines.stream().filter(line -> !line.startsWith(IMPLEMENT) && !now.contains(line) &&
                !(line.startsWith("record(") && GROWN.contains(type)))
                .forEach(line -> broken.add(type + " lacks: " + line));
            now.stream().filter(line -> line.startsWith(IMPLEMENT) && !lines.contains(line))
                .forEach(line -> broken.add(type + " needs a default for whoever implements it already: " + line));
        });
        return String.join("\n", broken);
    }

    private static Map<String, Set<String>> read(final Path list) throws IOException
    {
        final Map<String, Set<String>> types = new TreeMap<>();
        Set<String> lines = null;
        for (final String line : Files.readAllLines(list))
        {
            if (line.startsWith(" "))
            {
                lines.add(line.strip());
            }
            else
            {
                lines = new TreeSet<>();
                types.put(line, lines);
            }
        }
        return types;
    }

    /** Returns the lines of each class: the given ones, and all that they mention. */
    private Map<String, Set<String>> linesOf(final Collection<String> roots) throws ClassNotFoundException
    {
        for (final String root : roots)
        {
            add(Class.forName(root, false, PublicApi.class.getClassLoader()));
        }
        return lines;
    }

    private boolean isListed(final AnnotatedElement element)
    {
        return hasInternals || !element.isAnnotationPresent(Internal.class);
    }

    private <T extends AnnotatedElement> List<T> listed(final T[] members)
    {
        return Arrays.stream(members).filter(this::isListed).toList();
    }

    private void add(final Class<?> type)
    {
        if (type.isArray())
        {
            add(type.getComponentType());
            return;
        }
        if (!type.getName().startsWith(OURS) || !Modifier.isPublic(type.getModifiers()) || !isListed(type) ||
            lines.containsKey(type.getName()))
        {
            return;
        }
        final Set<String> own = new TreeSet<>();
        lines.put(type.getName(), own);
        own.add("is " + kindOf(type));
        if (!Modifier.isFinal(type.getModifiers()))
        {
            own.add("may be extended");
        }
        for (Class<?> above = type; above != null; above = above.getSuperclass())
        {
            addSuperTypes(above, own);
        }
        addMembers(type, own);
        Arrays.stream(type.getClasses()).forEach(this::add);
    }

    private void addSuperTypes(final Class<?> type, final Set<String> own)
    {
        if (type.getSuperclass() != null && type.getSuperclass() != Object.class)
        {
            own.add("is a " + type.getSuperclass().getName());
            add(type.getSuperclass());
        }
        for (final Class<?> above : type.getInterfaces())
        {
            own.add("is a " + above.getName());
            addSuperTypes(above, own);
            add(above);
        }
    }

    private void addMembers(final Class<?> type, final Set<String> own)
    {
        for (final Constructor<?> constructor : listed(type.getConstructors()))
        {
            own.add("new(" + names(constructor.getGenericParameterTypes()) + ")" +
                thrown(constructor.getGenericExceptionTypes()));
            Arrays.stream(constructor.getParameterTypes()).forEach(this::add);
        }
        for (final Method method : type.getMethods())
        {
            if (method.getDeclaringClass().getName().startsWith(OURS) && !method.isBridge() &&
                (isListed(method) || Modifier.isAbstract(method.getModifiers())))
            {
                addMethod(method, own);
            }
        }
        for (final Field field : listed(type.getFields()))
        {
            own.add((Modifier.isStatic(field.getModifiers()) ? "static " : "") + field.getName() + ": " +
                name(field.getGenericType()) + valueOf(field));
            add(field.getType());
        }
        if (type.isRecord())
        {
            own.add("record(" + Arrays.stream(type.getRecordComponents()).map(RecordComponent::getGenericType)
                .map(PublicApi::name).collect(Collectors.joining(", ")) + ")");
        }
    }

    private void addMethod(final Method method, final Set<String> own)
    {
        final String line = (Modifier.isStatic(method.getModifiers()) ? "static " : "") + method.getName() + "(" +
            names(method.getGenericParameterTypes()) + "): " + name(method.getGenericReturnType()) +
            thrown(method.getGenericExceptionTypes());
        own.add(line);
        // An annotation's element with a default value is abstract too, but no use of the annotation has to set it.
        if (Modifier.isAbstract(method.getModifiers()) && method.getDefaultValue() == null)
        {
            own.add(IMPLEMENT + line);
        }
        add(method.getReturnType());
        Arrays.stream(method.getParameterTypes()).forEach(this::add);
        Arrays.stream(method.getExceptionTypes()).forEach(this::add);
    }

    private static String kindOf(final Class<?> type)
    {
        final String functional = type.isAnnotationPresent(FunctionalInterface.class) ? "functional " : "";
        return type.isInterface() ? functional + "interface" : type.isRecord() ? "record" : type.isEnum() ? "enum" :
            Modifier.isAbstract(type.getModifiers()) ? "abstract class" : "class";
    }

    /** Compilers copy constants into the programs that use them. */
    private static String valueOf(final Field field)
    {
        final boolean isConstant = Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers()) &&
            (field.getType().isPrimitive() || field.getType() == String.class);
        try
        {
            return isConstant ? " = " + field.get(null) : "";
        }
        catch (final IllegalAccessException ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    private static String thrown(final Type... types)
    {
        return types.length == 0 ? "" : " throws " + names(types);
    }

    private static String names(final Type... types)
    {
        return Arrays.stream(types).map(PublicApi::name).collect(Collectors.joining(", "));
    }

    private static String name(final Type type)
    {
        if (type instanceof Class<?> plain)
        {
            return plain.getTypeName();
        }
        if (type instanceof ParameterizedType generic)
        {
            return name(generic.getRawType()) + "<" + names(generic.getActualTypeArguments()) + ">";
        }
        if (type instanceof GenericArrayType array)
        {
            return name(array.getGenericComponentType()) + "[]";
        }
        if (type instanceof TypeVariable<?> variable)
        {
            return variable.getName();
        }
        final WildcardType wildcard = (WildcardType)type;
        return wildcard.getLowerBounds().length > 0 ?
            "? super " + names(wildcard.getLowerBounds()) : "? extends " + names(wildcard.getUpperBounds());
    }
}
