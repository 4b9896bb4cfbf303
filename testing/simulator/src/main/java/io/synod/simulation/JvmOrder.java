// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.io.Serializable;
import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.IntStream;

import org.agrona.UnsafeApi;

/**
 * The two constants of the JDK that decide in which order {@code Set.of} and {@code Map.of} iterate. Each JVM draws
 * them at startup.
 *
 * @param salt where an iteration starts, as a fraction of 2^32.
 */
record JvmOrder(long salt, boolean isReverse) implements Serializable
{
    /** Without this option, compiled code would keep the old constants. */
    static final String OPTION = "-XX:CompileCommand=exclude,java.util.ImmutableCollections*::*";

    static JvmOrder current() throws ReflectiveOperationException
    {
        final Object base = UnsafeApi.staticFieldBase(field("SALT32L"));
        return new JvmOrder(
            UnsafeApi.getLong(base, offsetOf("SALT32L")), UnsafeApi.getBoolean(base, offsetOf("REVERSE")));
    }

    private static Field field(final String name) throws ReflectiveOperationException
    {
        return Class.forName("java.util.ImmutableCollections").getDeclaredField(name);
    }

    private static long offsetOf(final String name) throws ReflectiveOperationException
    {
        return UnsafeApi.staticFieldOffset(field(name));
    }

    /** Orders in the other direction, and from other starts. */
    List<JvmOrder> others()
    {
        return IntStream.range(0, 4)
            .mapToObj(quarter -> new JvmOrder((salt + ((long)quarter << 30)) & 0xffff_ffffL, !isReverse)).toList();
    }

    /** Only for a JVM that was started for this purpose, with {@link #OPTION}. */
    void impose() throws ReflectiveOperationException
    {
        final Object base = UnsafeApi.staticFieldBase(field("SALT32L"));
        UnsafeApi.putLong(base, offsetOf("SALT32L"), salt);
        UnsafeApi.putBoolean(base, offsetOf("REVERSE"), isReverse);
    }
}
