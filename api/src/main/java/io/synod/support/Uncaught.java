// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

/** Reports exceptions of an application's callbacks, which no caller could catch. */
public final class Uncaught
{
    private Uncaught()
    {
    }

    /** Passes an exception to the thread's uncaught exception handler, which by default prints it. */
    public static void report(final Throwable thrown)
    {
        final Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
    }

    /** Runs a callback and reports whatever it throws, even an error, so that later callbacks still run. */
    public static void runAndReport(final Runnable callback)
    {
        try
        {
            callback.run();
        }
        catch (final Throwable ex)
        {
            report(ex);
        }
    }
}
