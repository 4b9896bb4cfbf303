// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.agrona.DirectBuffer;

/** Writes down each call of an inbox with all that it says: each public field and value of the arguments. */
public final class CallLog<T>
{
    private final T inbox;
    private final List<String> calls = new ArrayList<>();
    private int room = Integer.MAX_VALUE;

    public CallLog(final Class<T> type)
    {
        inbox = Calls.to(type, (proxy, method, arguments) ->
            method.getName().equals("admin") ? proxy : take(method, arguments));
    }

    /** What is called. */
    public T inbox()
    {
        return inbox;
    }

    public List<String> calls()
    {
        return calls;
    }

    /** How many calls more find room, of those that may find none. */
    public void room(final int newRoom)
    {
        room = newRoom;
    }

    private Object take(final Method method, final Object... arguments) throws ReflectiveOperationException
    {
        final boolean needsRoom = method.getReturnType() == boolean.class;
        if (needsRoom && room == 0)
        {
            return false;
        }
        room -= needsRoom ? 1 : 0;
        final List<String> said = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++)
        {
            if (arguments[i] instanceof DirectBuffer buffer)
            {
                said.add(hex(buffer, (int)arguments[i + 1], (int)arguments[i + 2]));
                i += 2;
            }
            else
            {
                said.add(text(method.getParameterTypes()[i], arguments[i]));
            }
        }
        calls.add(method.getName() + said);
        return needsRoom ? true : null;
    }

    private static String hex(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static String text(final Class<?> type, final Object value) throws ReflectiveOperationException
    {
        if (type.isPrimitive() || type.isRecord() || type.isEnum() || type == String.class)
        {
            return String.valueOf(value);
        }
        final Map<String, Object> parts = new TreeMap<>();
        for (final Field field : type.getFields())
        {
            if (!Modifier.isStatic(field.getModifiers()))
            {
                parts.put(field.getName(), Arrays.deepToString(new Object[]{field.get(value)}));
            }
        }
        final List<Method> ofEntries = new ArrayList<>();
        for (final Method method : type.getMethods())
        {
            final Class<?> result = method.getReturnType();
            // Others change the object.
            final boolean isValue = method.getDeclaringClass() != Object.class && result != void.class &&
                (result.isPrimitive() || result == DirectBuffer.class);
            if (isValue && method.getParameterCount() == 0)
            {
                parts.put(method.getName(), method.invoke(value));
            }
            else if (isValue && Arrays.equals(method.getParameterTypes(), new Class<?>[]{int.class}))
            {
                ofEntries.add(method);
            }
        }
        for (final Method method : ofEntries)
        {
            final List<Object> entries = new ArrayList<>();
            for (int i = 0; i < (int)parts.getOrDefault("size", parts.get("count")); i++)
            {
                entries.add(method.invoke(value, i));
            }
            parts.put(method.getName() + "s", entries);
        }
        if (parts.get("buffer") instanceof DirectBuffer buffer)
        {
            parts.put("buffer", hex(buffer, (int)parts.remove("offset"), (int)parts.get("length")));
        }
        return parts.toString();
    }
}
