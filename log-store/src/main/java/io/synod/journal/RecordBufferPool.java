// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;

import org.agrona.BitUtil;

/**
 * A per-thread pool of the buffers in which {@linkplain Storage#isSmall small} journals build their records. A journal
 * borrows a buffer only while it builds a record, so memory use depends on the number of batches being built, not on
 * the number of journals.
 */
final class RecordBufferPool
{
    private static final int MIN_LENGTH = 8 << 10;

    /**
     * Free buffers, indexed by the binary logarithm of their capacity. Only classes of the JDK stay with a thread, so
     * an application's thread does not keep Synod's class loader alive.
     */
    private static final ThreadLocal<List<ArrayDeque<ByteBuffer>>> FREE =
        ThreadLocal.withInitial(() -> Stream.generate(ArrayDeque<ByteBuffer>::new).limit(Integer.SIZE).toList());

    private RecordBufferPool()
    {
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
        return FREE.get().get(Integer.numberOfTrailingZeros(capacity));
    }
}
