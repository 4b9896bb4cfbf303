// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.synod.services.types.ClassCache;
import io.synod.services.types.Origin;

/** The classes and static fields that the code of a class uses, as its constant pool lists them (JVMS 4.4). */
final class ClassReferences
{
    private static final ClassCache<ClassReferences> KNOWN = new ClassCache<>(ClassReferences::new);

    final Class<?> type;

    /** Its supertypes, and the owners of the methods and fields that it uses. */
    final Set<Class<?>> classes = new LinkedHashSet<>();
    final Set<Field> statics = new LinkedHashSet<>();

    /** False if the class has no class file, or uses a class that cannot be loaded. */
    final boolean isComplete;

    private ClassReferences(final Class<?> type)
    {
        this.type = type;
        supertypesOf(type).forEach(classes::add);
        isComplete = read(type);
    }

    /** Returns the references of some classes, and of all that those lead to through followed classes. */
    static List<ClassReferences> from(final Collection<Class<?>> roots, final Predicate<Class<?>> isFollowed)
    {
        final List<Class<?>> reached = new ArrayList<>(roots);
        final Set<Class<?>> known = new HashSet<>(roots);
        for (int i = 0; i < reached.size(); i++)
        {
            KNOWN.get(reached.get(i)).classes.stream().filter(isFollowed).filter(known::add).forEach(reached::add);
        }
        return reached.stream().map(KNOWN::get).toList();
    }

    /** Returns the references of a service's class, and of the application's classes whose code it can run. */
    static List<ClassReferences> ofApplication(final Class<?> root)
    {
        return reachedFrom(List.of(root), type -> Origin.domainOf(type).equals(Origin.domainOf(root)));
    }

    /** As {@link #from}, and also follows the subclasses of sealed types. */
    static List<ClassReferences> reachedFrom(final List<Class<?>> first, final Predicate<Class<?>> isOwn)
    {
        final Set<Class<?>> roots = new LinkedHashSet<>(first);
        List<ClassReferences> reached;
        do
        {
            // No code needs to name a subtype that arrives as an argument.
            reached = from(roots, isOwn);
        }
        while (roots.addAll(reached.stream().map(references -> references.type).filter(Class::isSealed)
            .flatMap(type -> Stream.of(type.getPermittedSubclasses())).filter(isOwn).toList()));
        return reached;
    }

    /** The fields that a class declares, followed by those that it inherits from classes and interfaces. */
    static Stream<Field> fieldsOf(final Class<?> type)
    {
        return Stream.concat(
            Stream.of(type.getDeclaredFields()), supertypesOf(type).flatMap(ClassReferences::fieldsOf));
    }

    private static Stream<Class<?>> supertypesOf(final Class<?> type)
    {
        return Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()));
    }

    private boolean read(final Class<?> type)
    {
        try
        {
            boolean areAllFound = true;
            for (final ClassFile.Member member : ClassFile.of(type).members())
            {
                areAllFound &= member.owner().startsWith("[") ||
                    addMember(member.owner(), member.field(), type.getClassLoader());
            }
            return areAllFound;
        }
        catch (final IOException unreadable)
        {
            return false;
        }
    }

    /** {@code fieldName} is null for a method. */
    private boolean addMember(final String ownerName, final String fieldName, final ClassLoader loader)
    {
        try
        {
            final Class<?> owner = Class.forName(ownerName, false, loader);
            classes.add(owner);
            if (fieldName != null && !Internals.isOfJdk(owner))
            {
                fieldsOf(owner).filter(field -> field.getName().equals(fieldName)).findFirst()
                    .filter(field -> Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                    .ifPresent(statics::add);
            }
            return true;
        }
        catch (final ClassNotFoundException | LinkageError optionalDependency)
        {
            return false;
        }
    }
}
