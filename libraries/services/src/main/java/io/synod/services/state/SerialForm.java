// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.io.ObjectOutput;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import io.synod.services.types.Shapes;

/**
 * Asks a class what its contents are, through the methods that it has for Java's serialization. That shows
 * what a library keeps in transient fields, without its caches. Nothing is ever deserialized.
 *
 * @param replacer {@code writeReplace}; null if the writers apply.
 */
record SerialForm(Method replacer, List<Method> writers)
{
    /** Returns null if the fields or the items of a class show all that it has. */
    static SerialForm of(final Class<?> type, final boolean isCollection, final boolean hasTransientFields)
    {
        final List<Method> methods = Stream.<Class<?>>iterate(type, each -> each != null && !Shapes.isOfJdk(each),
            Class::getSuperclass).flatMap(SerialForm::methodsOf).toList();
        // An application's serialization proxy is private, and may show less than its fields do.
        final Method replacer = methods.stream()
            .filter(method -> method.getName().equals("writeReplace") && method.getParameterCount() == 0).findFirst()
            .filter(method -> isCollection || hasTransientFields || !Modifier.isPrivate(method.getModifiers()))
            .orElse(null);
        final List<Method> writers = isCollection || !hasTransientFields ? List.of() : Stream.concat(
            methods.stream().filter(method -> is(method, "writeObject", ObjectOutputStream.class)),
            methods.stream().filter(method -> is(method, "writeExternal", ObjectOutput.class)).limit(1)).toList();
        return replacer == null && writers.isEmpty() ? null : new SerialForm(replacer, writers);
    }

    private static Stream<Method> methodsOf(final Class<?> type)
    {
        try
        {
            return Stream.of(type.getDeclaredMethods());
        }
        catch (final LinkageError optionalDependency)
        {
            return Stream.empty();
        }
    }

    private static boolean is(final Method method, final String name, final Class<?> parameter)
    {
        return method.getName().equals(name) && List.of(method.getParameterTypes()).equals(List.of(parameter));
    }

    /** Returns the object that stands for a value, which may be the value itself. */
    Object replacementOf(final Object value)
    {
        return replacer == null || !replacer.trySetAccessible() ? value : call(replacer, value);
    }

    /** Returns all that a value writes besides its ordinary fields. */
    List<Object> contentsOf(final Object value)
    {
        try
        {
            final Recorder recorder = new Recorder();
            writers.forEach(writer -> call(writer, value, recorder));
            return recorder.written;
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private static Object call(final Method method, final Object value, final Object... arguments)
    {
        try
        {
            method.setAccessible(true);
            return method.invoke(value, arguments);
        }
        catch (final ReflectiveOperationException | InaccessibleObjectException ex)
        {
            if (ex.getCause() instanceof Error error)
            {
                throw error;
            }
            throw new StateException("Synod cannot call " + method.getName() + " to verify its " +
                value.getClass().getName() + ": open that package to Synod, or name an Adapter for the class", ex);
        }
    }

    private static final class Recorder extends ObjectOutputStream
    {
        private final List<Object> written = new ArrayList<>();

        Recorder() throws IOException
        {
        }

        @Override
        protected void writeObjectOverride(final Object value)
        {
            written.add(value);
        }

        @Override
        public void defaultWriteObject()
        {
            // The comparison reads those fields itself.
        }

        @Override
        public void flush()
        {
            // Nothing is buffered.
        }

        @Override
        public void write(final byte[] bytes)
        {
            write(bytes, 0, bytes.length);
        }

        @Override
        public void write(final byte[] bytes, final int offset, final int length)
        {
            written.add(Arrays.copyOfRange(bytes, offset, offset + length));
        }

        @Override
        public void write(final int value)
        {
            written.add(value);
        }

        @Override
        public void writeBoolean(final boolean value)
        {
            written.add(value);
        }

        @Override
        public void writeByte(final int value)
        {
            written.add(value);
        }

        @Override
        public void writeShort(final int value)
        {
            written.add(value);
        }

        @Override
        public void writeChar(final int value)
        {
            written.add(value);
        }

        @Override
        public void writeInt(final int value)
        {
            written.add(value);
        }

        @Override
        public void writeLong(final long value)
        {
            written.add(value);
        }

        @Override
        public void writeFloat(final float value)
        {
            written.add(value);
        }

        @Override
        public void writeDouble(final double value)
        {
            written.add(value);
        }

        @Override
        public void writeBytes(final String value)
        {
            written.add(value);
        }

        @Override
        public void writeChars(final String value)
        {
            written.add(value);
        }

        @Override
        public void writeUTF(final String value)
        {
            written.add(value);
        }

        @Override
        public void writeUnshared(final Object value)
        {
            written.add(value);
        }
    }
}
