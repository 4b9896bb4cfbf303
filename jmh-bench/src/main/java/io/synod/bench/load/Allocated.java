// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.lang.management.ManagementFactory;
import java.util.Arrays;

import com.sun.management.ThreadMXBean;

/** Reports the heap bytes that this process's threads have allocated since they started. */
final class Allocated
{
    private static final ThreadMXBean THREADS = (ThreadMXBean)ManagementFactory.getThreadMXBean();

    private Allocated()
    {
    }

    static long byThisThread()
    {
        return THREADS.getCurrentThreadAllocatedBytes();
    }

    /** Returns the total of all other threads. The calling thread is left out, because this call allocates. */
    static long byAllOthers()
    {
        final long own = Thread.currentThread().getId();
        final long[] ids = Arrays.stream(THREADS.getAllThreadIds()).filter(id -> id != own).toArray();
        // The result is -1 for a thread that has exited meanwhile.
        return Arrays.stream(THREADS.getThreadAllocatedBytes(ids)).filter(bytes -> bytes > 0).sum();
    }
}
