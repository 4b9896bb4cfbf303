// SPDX-License-Identifier: Apache-2.0
package io.synod.transport;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;

/** Calls of any method of an interface, so that a new message needs no line in what writes down or passes on all. */
public final class Calls
{
    private Calls()
    {
    }

    /** An object whose methods are all done by one handler. */
    public static <T> T to(final Class<T> type, final InvocationHandler handler)
    {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[]{type}, handler));
    }

    /**
     * Makes a call: {@code sendAccept} of an outbox becomes {@code onAccept} of the inbox. Returns what the inbox does,
     * or true if that returns nothing.
     */
    public static boolean pass(
        final Method sent, final Class<?> type, final Object inbox, final Object sender, final Object... arguments)
        throws ReflectiveOperationException
    {
        final String name = sent.getName().replaceFirst("send", "on");
        final Method method = Stream.of(type.getMethods()).filter(one -> one.getName().equals(name)).findFirst()
            .orElseThrow();
        final Object[] all = Stream.concat(Stream.of(sender), Stream.of(arguments)).toArray();
        return method.invoke(inbox, all) != Boolean.FALSE;
    }
}
