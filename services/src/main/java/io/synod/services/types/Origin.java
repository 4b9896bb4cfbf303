// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.security.CodeSource;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the application's classes from those of libraries. {@code own} are classes that the application has. */
public record Origin(List<Class<?>> own)
{
    /** Whether a class shares neither a jar or directory, nor the start of its package's name, with an own one. */
    public boolean isOfLibrary(final Class<?> type)
    {
        return own.stream().noneMatch(each -> locationOf(each).equals(locationOf(type)) ||
            (domainOf(each) + ".").startsWith(domainOf(type) + ".") ||
            (domainOf(type) + ".").startsWith(domainOf(each) + "."));
    }

    /** The first two parts of a package's name, such as {@code com.example}. */
    public static String domainOf(final Class<?> type)
    {
        return Stream.of(type.getPackageName().split("[.]")).limit(2).collect(Collectors.joining("."));
    }

    private static String locationOf(final Class<?> type)
    {
        final CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null ? "" : Objects.toString(source.getLocation());
    }
}
