// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.annotation.Internal;

/**
 * Classifies errors of the operating system and the JVM. The JDK exposes neither errno nor a dedicated type for these,
 * so this is the one place that recognizes them by their text. A translated text is not recognized, so every caller
 * has a fallback.
 */
@Internal
public final class SystemErrors
{
    private SystemErrors()
    {
    }

    /** Loads this class, which may be impossible later, when the process has no descriptors or memory left. */
    static void load()
    {
        // Calling this method loads the class.
    }

    /** ENOSPC or EDQUOT, or ERROR_DISK_FULL on Windows. */
    static boolean isDiskFull(final Throwable error)
    {
        return mentions(error, "No space left") || mentions(error, "quota exceeded") ||
            mentions(error, "not enough space on the disk");
    }

    /** EMFILE or ENFILE, from the message of an exception. */
    public static boolean isOutOfDescriptors(final String message)
    {
        return message != null && message.contains("Too many open files");
    }

    /** EADDRINUSE. */
    public static boolean isAddressInUse(final Throwable error)
    {
        return mentions(error, "already in use");
    }

    /** A failure of {@link ProcessBuilder#start}, whose message names the program and the cause. */
    public static boolean isProgramUnusable(final Throwable error)
    {
        return mentions(error, "Cannot run program");
    }

    /** SIGBUS in mapped memory. */
    public static boolean isMappingFault(final InternalError error)
    {
        return mentions(error, "unsafe memory access");
    }

    /** An {@link OutOfMemoryError} from starting a thread. */
    public static boolean isOutOfThreads(final Throwable error)
    {
        return mentions(error, "native thread");
    }

    /** An {@link OutOfMemoryError} from allocating a direct buffer. */
    public static boolean isOutOfDirectMemory(final Throwable error)
    {
        return mentions(error, "direct buffer");
    }

    private static boolean mentions(final Throwable error, final String text)
    {
        final String message = error == null ? null : error.getMessage();
        return message != null && message.contains(text);
    }
}
