// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

/** Reports exceptions of listeners that no caller could catch. */
final class Uncaught
{
    private Uncaught()
    {
    }

    /** Passes an exception to the thread's uncaught exception handler, which by default prints it. */
    static void report(final Throwable thrown)
    {
        final Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
    }
}
