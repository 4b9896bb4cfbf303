// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.google.common.collect.Multimap;
import com.google.protobuf.Message;
import it.unimi.dsi.fastutil.Hash;
import kotlin.Pair;
import org.agrona.collections.IntArrayList;
import org.eclipse.collections.api.RichIterable;
import org.eclipse.collections.impl.list.mutable.FastList;

/** Finds the public collection and value classes in the JDK and in the jars of the libraries. */
final class LibraryClasses
{
    private static final List<Class<?>> ONE_OF_EACH_JAR = List.of(
        Multimap.class, Hash.class, RichIterable.class, FastList.class, IntArrayList.class, Message.class, Pair.class);

    /** A constructor in these packages may open a file, look up a host, start a thread or take a raw address. */
    private static final Pattern HAS_EFFECTS = Pattern.compile(String.join("|",
        ".*[.](io|net|channels|file|fs|jar|zip|security|spi|ref|reflect|invoke|module|internal|parallel|cache)[.].*",
        "org[.]agrona[.](?!collections[.]|concurrent[.]\\w+Queue$).*"));
    /** Source that names a preview API does not compile, and reflection cannot tell which classes those are. */
    private static final Set<String> PREVIEWS = Set.of("java.lang.StableValue", "java.lang.LazyConstant");

    private LibraryClasses()
    {
    }

    /** Returns them in the order of their names. It loads only those whose names are selected. */
    static List<Class<?>> find(final Predicate<String> isSelected) throws IOException, URISyntaxException
    {
        final List<String> names = new ArrayList<>();
        for (final String module : List.of("java.base", "java.sql"))
        {
            classesIn(FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules", module)).stream()
                .filter(name -> name.startsWith("java.") && !PREVIEWS.contains(name)).forEach(names::add);
        }
        for (final Class<?> member : ONE_OF_EACH_JAR)
        {
            try (FileSystem jar =
                FileSystems.newFileSystem(Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI())))
            {
                names.addAll(classesIn(jar.getPath("/")));
            }
        }
        return names.stream().filter(name -> !HAS_EFFECTS.matcher(name).matches()).filter(isSelected).sorted()
            .<Class<?>>map(LibraryClasses::loadIfData).filter(Objects::nonNull).toList();
    }

    private static List<String> classesIn(final Path root) throws IOException
    {
        try (Stream<Path> files = Files.walk(root))
        {
            return files.map(file -> root.relativize(file).toString())
                .filter(file -> file.matches("[\\w/]+([$][A-Z]\\w*)*[.]class"))
                .map(file -> file.substring(0, file.lastIndexOf('.')).replace('/', '.')).toList();
        }
    }

    private static Class<?> loadIfData(final String name)
    {
        try
        {
            final Class<?> type = Class.forName(name, false, LibraryClasses.class.getClassLoader());
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getEnclosingClass)
                .allMatch(each -> Modifier.isPublic(each.getModifiers())) && isData(type) ? type : null;
        }
        catch (final ClassNotFoundException | LinkageError optionalDependency)
        {
            return null;
        }
    }

    private static boolean isData(final Class<?> type)
    {
        final boolean isInner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
        if (isInner || type.isAnnotation() || Throwable.class.isAssignableFrom(type) ||
            type.getName().matches(".*(Lock|Synchronizer|Task|Action|Builder)"))
        {
            return type == StringBuilder.class;
        }
        return Stream.of(Iterable.class, Map.class, Serializable.class).anyMatch(kind -> kind.isAssignableFrom(type)) ||
            Stream.of(type.getMethods()).anyMatch(method -> method.getName().equals("size") ||
            (method.getName().equals("equals") && method.getDeclaringClass() != Object.class));
    }
}
