// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The classes and static fields that the code of a class uses, as its constant pool lists them (JVMS 4.4). */
final class ClassReferences
{
    private static final int TEXT = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    /** The length of each kind of constant, by its tag; 0 if it has none that is fixed. */
    private static final int[] LENGTHS = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};

    private static final ClassValue<ClassReferences> KNOWN = new ClassValue<>()
    {
        @Override
        protected ClassReferences computeValue(final Class<?> type)
        {
            return new ClassReferences(type);
        }
    };

    /** Its supertypes, and the owners of the methods and fields that it uses. */
    final Set<Class<?>> classes = new LinkedHashSet<>();
    final Set<Field> statics = new LinkedHashSet<>();

    /** False if the class has no class file, or uses a class that cannot be loaded. */
    final boolean isComplete;

    private ClassReferences(final Class<?> type)
    {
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

    /** The first two parts of a package's name, such as {@code com.example}. They tell own code from libraries. */
    static String domainOf(final Class<?> type)
    {
        return Stream.of(type.getPackageName().split("[.]")).limit(2).collect(Collectors.joining("."));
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
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class"))
        {
            return file != null && addMembers(readPool(new DataInputStream(new BufferedInputStream(file))), type);
        }
        catch (final IOException unreadable)
        {
            return false;
        }
    }

    /** {@code first} and {@code second} are the indexes of other constants, if this kind has any. */
    private record Constant(int tag, String text, int first, int second)
    {
    }

    private static Constant[] readPool(final DataInputStream in) throws IOException
    {
        // The magic number and the version.
        in.skipNBytes(Long.BYTES);
        final Constant[] pool = new Constant[in.readUnsignedShort()];
        for (int i = 1; i < pool.length; i += pool[i].tag == LONG || pool[i].tag == DOUBLE ? 2 : 1)
        {
            final int tag = in.readUnsignedByte();
            if (tag != TEXT && (tag >= LENGTHS.length || LENGTHS[tag] == 0))
            {
                throw new IOException("a constant has the unknown tag " + tag);
            }
            final ByteBuffer body = ByteBuffer.allocate(Long.BYTES);
            in.readFully(body.array(), 0, LENGTHS[tag]);
            pool[i] = new Constant(tag, tag == TEXT ? in.readUTF() : null, body.getChar(), body.getChar());
        }
        return pool;
    }

    private boolean addMembers(final Constant[] pool, final Class<?> user)
    {
        boolean areAllFound = true;
        for (final Constant member : pool)
        {
            if (member != null && (member.tag == FIELD || member.tag == METHOD || member.tag == INTERFACE_METHOD))
            {
                final String owner = pool[pool[member.first].first].text.replace('/', '.');
                final String field = member.tag == FIELD ? pool[pool[member.second].first].text : null;
                areAllFound &= owner.startsWith("[") || addMember(owner, field, user.getClassLoader());
            }
        }
        return areAllFound;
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
