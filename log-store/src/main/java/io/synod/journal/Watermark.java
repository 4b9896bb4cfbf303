// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A position that one thread sets and any thread may read. A thread that reads a value also sees everything that the
 * writing thread did before setting it. To prevent false sharing, the value is the middle element of an otherwise
 * unused array. That leaves two cache lines on each side, because a CPU may fetch lines in pairs.
 */
final class Watermark
{
    private static final VarHandle CELLS = MethodHandles.arrayElementVarHandle(long[].class);
    private static final int CELL = 16;
    private static final int CELL_COUNT = 2 * CELL + 1;

    private final long[] cells = new long[CELL_COUNT];

    long getAcquire()
    {
        return (long)CELLS.getAcquire(cells, CELL);
    }

    /** Only for the thread that sets the value. */
    long getPlain()
    {
        return cells[CELL];
    }

    void setRelease(final long newValue)
    {
        CELLS.setRelease(cells, CELL, newValue);
    }
}
