// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.lang.reflect.Method;

/** Calls those setters of Aeron's contexts that are not public, or that only some versions of Aeron have. */
final class AeronSetters
{
    private AeronSetters()
    {
    }

    /** Returns false if this version of Aeron has no such setter, or denies access to it. */
    static boolean trySet(final Object context, final String name, final Class<?> type, final Object value)
    {
        try
        {
            final Method setter = context.getClass().getDeclaredMethod(name, type);
            return setter.trySetAccessible() && setter.invoke(context, value) != null;
        }
        catch (final ReflectiveOperationException ex)
        {
            return false;
        }
    }

    /** Calls a setter without which the driver would not work correctly. */
    static void set(final Object context, final String name, final Class<?> type, final Object value)
    {
        if (!trySet(context, name, type, value))
        {
            throw cannotCall(context.getClass(), name);
        }
    }

    static IllegalStateException cannotCall(final Class<?> type, final String name)
    {
        return new IllegalStateException("cannot call " + type.getName() + "." + name +
            ": use a version of Aeron that Synod supports, and do not shrink or obfuscate its classes");
    }
}
