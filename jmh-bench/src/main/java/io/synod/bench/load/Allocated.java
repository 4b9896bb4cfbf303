// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.lang.management.ManagementFactory;
import java.util.Arrays;

import com.sun.management.ThreadMXBean;

/** Reports the heap bytes that this process has allocated since it started. */
final class Allocated
{
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    private Allocated()
    {
    }

    /** Includes the threads that have exited, except on a JDK before 17.0.9. */
    static long total()
    {
        try
        {
            return (Long)ThreadMXBean.class.getMethod("getTotalThreadAllocatedBytes").invoke(THREADS);
        }
        catch (final ReflectiveOperationException olderJdk)
        {
            // The result is -1 for a thread that has exited meanwhile.
            return Arrays.stream(THREADS.getThreadAllocatedBytes(THREADS.getAllThreadIds())).filter(bytes -> bytes > 0)
                .sum();
        }
    }
}
