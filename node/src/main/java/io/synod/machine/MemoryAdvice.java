// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import io.synod.journal.SystemErrors;

/** Gives advice for an {@link OutOfMemoryError}. */
public final class MemoryAdvice
{
    private static final int MIB = 1 << 20;

    private MemoryAdvice()
    {
    }

    /** Describes which resource has run out, and which setting to raise. */
    public static String of(final Throwable error)
    {
        if (SystemErrors.isOutOfThreads(error))
        {
            return "this process cannot create another thread: raise its limit of threads (ulimit -u, TasksMax) or " +
                "memory";
        }
        final long heap = Runtime.getRuntime().maxMemory() / MIB;
        if (SystemErrors.isOutOfDirectMemory(error))
        {
            return "this process is out of direct (off-heap) memory: start java with a larger " +
                "-XX:MaxDirectMemorySize; the default is " + heap + "m";
        }
        return "this process is out of heap: " + heap +
            " MiB is too little for the member and its state machine. Start java with more, such as -Xmx" + 2 * heap +
            "m (for ./synod, set SYNOD_JAVA_OPTS)";
    }
}
