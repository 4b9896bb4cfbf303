// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.IOException;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.synod.annotation.Internal;

/** The API of a module: the public types that {@code synod.publicSources} in its pom lists. */
public final class ApiSources
{
    private static final Pattern LIST = Pattern.compile("<synod.publicSources>([^<]*)<");
    private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^public ");
    private static final Pattern OUR_TYPE = Pattern.compile("io\\.synod\\.[a-z.]*[A-Z][\\w$]*+(?![.(])");

    private ApiSources()
    {
    }

    /** Returns the source file of a top-level type. */
    public static Path sourceOf(final Path module, final String type)
    {
        return module.resolve("src/main/java").resolve(type.replace('.', '/') + ".java");
    }

    /** Returns the names of the module's public top-level types, sorted. */
    public static List<String> publicTypes(final Path module) throws IOException
    {
        final Path root = module.resolve("src/main/java");
        final List<String> types = new ArrayList<>();
        try (Stream<Path> files = Files.exists(root) ? Files.walk(root) : Stream.empty())
        {
            for (final Path file : files.filter(file -> file.toString().endsWith(".java")).toList())
            {
                if (PUBLIC_TYPE.matcher(Files.readString(file)).find())
                {
                    types.add(root.relativize(file).toString().replaceAll("\\.java$", "").replaceAll("[/\\\\]", "."));
                }
            }
        }
        return types.stream().sorted().toList();
    }

    /** Returns the top-level types of the API, sorted: those that the pom lists, unless Javadoc hides them. */
    public static List<String> apiTypes(final Path module) throws IOException
    {
        final List<String> types = new ArrayList<>();
        for (final String type : listedTypes(module))
        {
            if (!Files.readString(sourceOf(module, type)).contains("\n * @hidden\n"))
            {
                types.add(type);
            }
        }
        return types;
    }

    /** Returns the public top-level types that the pom passes to Javadoc, sorted. */
    public static List<String> listedTypes(final Path module) throws IOException
    {
        final Matcher list = LIST.matcher(Files.readString(module.resolve("pom.xml")));
        final Pattern listed = Pattern.compile(list.find() ?
            list.group(1).replace(".java", "").replace("/", "\\.").replace("*", "\\w*").replace(',', '|') : "");
        return publicTypes(module).stream().filter(listed.asMatchPredicate()).toList();
    }

    /**
     * Returns a line for each signature in the API of these modules that needs an {@link Internal} type. The modules
     * must be on the class path.
     */
    public static String leaks(final String... modules) throws IOException
    {
        final List<String> leaks = new ArrayList<>();
        for (final String module : modules)
        {
            apiTypes(Path.of(module)).stream().flatMap(type -> signatures(load(type)))
                .forEach(signature -> OUR_TYPE.matcher(signature).results().map(MatchResult::group).distinct()
                    .filter(type -> isInternal(load(type)))
                    .forEach(type -> leaks.add(signature + " needs the internal type " + type)));
        }
        return String.join("\n", leaks);
    }

    private static Stream<String> signatures(final Class<?> type)
    {
        final List<String> signatures = new ArrayList<>();
        Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Arrays.stream(type.getGenericInterfaces()))
            .forEach(above -> signatures.add(type.getName() + " is a " + above.getTypeName()));
        Stream.<Executable[]>of(type.getMethods(), type.getDeclaredMethods(), type.getDeclaredConstructors())
            .flatMap(Arrays::stream).filter(ApiSources::isApi)
            .forEach(method -> signatures.add(method.toGenericString()));
        Arrays.stream(type.getDeclaredFields()).filter(ApiSources::isApi)
            .forEach(field -> signatures.add(field.toGenericString()));
        return Stream.concat(signatures.stream().distinct(), Arrays.stream(type.getDeclaredClasses())
            .filter(nested -> isVisible(nested.getModifiers()) && !isInternal(nested)).flatMap(ApiSources::signatures));
    }

    private static <T extends Member & AnnotatedElement> boolean isApi(final T member)
    {
        return isVisible(member.getModifiers()) && !member.isSynthetic() && !member.isAnnotationPresent(Internal.class);
    }

    private static boolean isVisible(final int modifiers)
    {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static boolean isInternal(final Class<?> type)
    {
        return type.isAnnotationPresent(Internal.class) || type.getPackage().isAnnotationPresent(Internal.class) ||
            (type.getEnclosingClass() != null && isInternal(type.getEnclosingClass()));
    }

    private static Class<?> load(final String type)
    {
        try
        {
            return Class.forName(type, false, ApiSources.class.getClassLoader());
        }
        catch (final ClassNotFoundException ex)
        {
            throw new IllegalStateException(ex);
        }
    }
}
