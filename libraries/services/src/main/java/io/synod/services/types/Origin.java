// SPDX-License-Identifier: Apache-2.0
package io.synod.services.types;

import java.security.CodeSource;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the application's classes from those of libraries.
 *
 * @param own      classes that the application has.
 * @param packages further packages that it has declared as its own.
 */
public record Origin(List<Class<?>> own, List<String> packages, Basis basis)
{
    /** What makes a class the application's. */
    public enum Basis
    {
        /** Its package, so that packaging changes nothing. */
        PACKAGE,
        /** Also its jar, as in release 1.1.0. Only the versions that it has activated in that way use this. */
        JAR
    }

    /** These stay libraries if a build relocates them into the application's package. */
    private static final Pattern RELOCATED =
        Pattern.compile(".*[.](kotlin[.]collections|agrona|google[.]common|fastutil|eclipse[.]collections)[.].*");
    /** A longer first name, such as {@code bank}, is no top-level domain. */
    private static final int MAX_TOP_LEVEL_LENGTH = 3;

    public boolean isOfLibrary(final Class<?> type)
    {
        return basis == Basis.PACKAGE ? !hasOwnPackage(type) :
            own.stream().noneMatch(each -> locationOf(each).equals(locationOf(type)) || shareDomain(each, type));
    }

    /** Whether a class is the application's on the basis of its package. */
    public boolean hasOwnPackage(final Class<?> type)
    {
        return packages.stream().anyMatch(name -> type.getName().startsWith(name + ".")) ||
            !RELOCATED.matcher(type.getName()).matches() && own.stream().anyMatch(each -> shareDomain(each, type) ||
            firstNameOf(type).length() > MAX_TOP_LEVEL_LENGTH && firstNameOf(each).equals(firstNameOf(type)));
    }

    /** The first two parts of a package's name, such as {@code com.example}. They tell own code from libraries. */
    public static String domainOf(final Class<?> type)
    {
        return Stream.of(type.getPackageName().split("[.]")).limit(2).collect(Collectors.joining("."));
    }

    private static String firstNameOf(final Class<?> type)
    {
        return type.getPackageName().split("[.]", 2)[0];
    }

    private static boolean shareDomain(final Class<?> one, final Class<?> other)
    {
        return (domainOf(one) + ".").startsWith(domainOf(other) + ".") ||
            (domainOf(other) + ".").startsWith(domainOf(one) + ".");
    }

    private static String locationOf(final Class<?> type)
    {
        final CodeSource source = type.getProtectionDomain().getCodeSource();
        return source == null ? "" : Objects.toString(source.getLocation());
    }
}
