// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The memory that each kind of queue between an application and its logs may use in this process. */
public final class QueueMemory
{
    /** A system property rather than an option, because all clients and nodes of a process share its heap. */
    public static final String PROPERTY = "synod.queueMemory";

    private static final int SHARES_OF_HEAP = 16;
    private static final long MIN_BYTES = 1 << 20;
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,9})([kmg]?)");

    private QueueMemory()
    {
    }

    /**
     * Returns the value of {@link #PROPERTY}, or else a sixteenth of the heap.
     *
     * @throws IllegalArgumentException if the property is invalid.
     */
    public static long bytes()
    {
        return bytes(System.getProperty(PROPERTY, ""), Runtime.getRuntime().maxMemory());
    }

    static long bytes(final String setting, final long heapBytes)
    {
        if (setting.isEmpty())
        {
            return Math.max(MIN_BYTES, heapBytes / SHARES_OF_HEAP);
        }
        final Matcher size = SIZE.matcher(setting.toLowerCase(Locale.ROOT));
        final long bytes = size.matches() ? Long.parseLong(size.group(1)) << 10 * " kmg".indexOf(size.group(2)) : 0;
        if (bytes < MIN_BYTES)
        {
            throw new IllegalArgumentException("the system property " + PROPERTY + "=" + setting +
                " is invalid: set a size of at least 1m, such as 64m or 1g");
        }
        return bytes;
    }
}
