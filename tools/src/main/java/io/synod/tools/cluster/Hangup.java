// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.lang.reflect.Proxy;

/**
 * SIGHUP: comes when a terminal is closed, and from habit, because other servers read their options anew then. Java
 * would end the process.
 */
public final class Hangup
{
    private Hangup()
    {
    }

    /** Lets the process go on after a SIGHUP, and calls the listener at each, on a thread of its own. */
    public static void ignore(final Runnable listener)
    {
        try
        {
            // By reflection, because the compiler warns at each use of this class, and has no way to say that it is
            // meant. There is no other one for signals.
            final Class<?> signal = Class.forName("sun.misc.Signal");
            final Class<?> handler = Class.forName("sun.misc.SignalHandler");
            final Object onSignal = Proxy.newProxyInstance(
                Hangup.class.getClassLoader(), new Class<?>[]{handler}, (proxy, method, args) ->
                {
                    listener.run();
                    return null;
                });
            signal.getMethod("handle", signal, handler)
                .invoke(null, signal.getConstructor(String.class).newInstance("HUP"), onSignal);
        }
        catch (final ReflectiveOperationException unavailable)
        {
            // The system has no such signal, or the JVM leaves it to the system (-Xrs).
        }
    }
}
