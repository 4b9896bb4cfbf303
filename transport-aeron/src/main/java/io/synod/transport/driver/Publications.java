// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.driver;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

import io.aeron.driver.NetworkPublication;
import org.agrona.LangUtil;

/** Calls those methods of the media driver's publications that are not public. Only the sender thread may use them. */
final class Publications
{
    private static final MethodHandle SEND = find("send", MethodType.methodType(int.class, long.class));
    private static final MethodHandle WRITTEN = find("producerPosition", MethodType.methodType(long.class));
    private static final MethodHandle SENT = find("consumerPosition", MethodType.methodType(long.class));

    private Publications()
    {
    }

    private static MethodHandle find(final String name, final MethodType type)
    {
        try
        {
            return MethodHandles.privateLookupIn(NetworkPublication.class, MethodHandles.lookup())
                .findVirtual(NetworkPublication.class, name, type);
        }
        catch (final ReflectiveOperationException ex)
        {
            throw AeronSetters.cannotCall(NetworkPublication.class, name);
        }
    }

    /** Sends the next datagram, if flow and congestion control allow it. Returns its length, or 0. */
    static int sendNext(final NetworkPublication publication, final long nowNs)
    {
        try
        {
            return (int)SEND.invokeExact(publication, nowNs);
        }
        catch (final Throwable ex)
        {
            LangUtil.rethrowUnchecked(ex);
            return 0;
        }
    }

    /** Whether any thread or process has written more than has been sent. */
    static boolean hasUnsent(final NetworkPublication publication)
    {
        try
        {
            return (long)WRITTEN.invokeExact(publication) > (long)SENT.invokeExact(publication);
        }
        catch (final Throwable ex)
        {
            LangUtil.rethrowUnchecked(ex);
            return false;
        }
    }
}
