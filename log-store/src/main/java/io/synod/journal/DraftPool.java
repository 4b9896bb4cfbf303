// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

import org.agrona.BitUtil;

/**
 * The buffers in which one thread builds the records of small journals. A journal holds one only while it builds a
 * record, so memory depends on the batches that are open at once, not on the number of journals.
 */
final class DraftPool
{
    private static final ThreadLocal<DraftPool> OF_THREAD = ThreadLocal.withInitial(DraftPool::new);
    private static final int MIN_LENGTH = 8 << 10;

    /** Free buffers by the logarithm of their capacity. */
    private final List<ArrayDeque<ByteBuffer>> free = new ArrayList<>();

    private DraftPool()
    {
        for (int i = 0; i < Integer.SIZE; i++)
        {
            free.add(new ArrayDeque<>());
        }
    }

    static ByteBuffer take(final int length)
    {
        final int capacity = Math.max(MIN_LENGTH, BitUtil.findNextPositivePowerOfTwo(length));
        final ByteBuffer found = freeOf(capacity).pollLast();
        return found == null ? ByteBuffer.allocateDirect(capacity) : found;
    }

    static void give(final ByteBuffer buffer)
    {
        freeOf(buffer.capacity()).addLast(buffer);
    }

    private static ArrayDeque<ByteBuffer> freeOf(final int capacity)
    {
        return OF_THREAD.get().free.get(Integer.numberOfTrailingZeros(capacity));
    }
}
