// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the threads that are running a recipe's callbacks, which must not wait for those callbacks to return. */
final class Callers
{
    private final Set<Thread> inside = ConcurrentHashMap.newKeySet();

    void call(final Runnable code)
    {
        final Thread thread = Thread.currentThread();
        inside.add(thread);
        try
        {
            code.run();
        }
        finally
        {
            inside.remove(thread);
        }
    }

    /** Whether the current thread is inside a callback. */
    boolean isInside()
    {
        return inside.contains(Thread.currentThread());
    }

    /**
     * Calls user code without letting it keep others from being called. Whatever it throws, even an error, goes to the
     * thread's uncaught exception handler, which by default prints it.
     */
    static void callSafely(final Runnable code)
    {
        try
        {
            code.run();
        }
        catch (final Throwable ex)
        {
            report(ex);
        }
    }

    static void report(final Throwable thrown)
    {
        final Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
    }
}
