// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Ends the verification of a snapshot before it exhausts the heap. The JVM clears a soft reference before any thread
 * gets an {@link OutOfMemoryError}. That frees the reserve for the other threads, and makes this drop its copy.
 */
public final class HeapReserve
{
    private static final int BLOCK_LENGTH = 128 << 10;
    private static final int SHARES_OF_HEAP = 16;
    private static final int STEPS_PER_FLUSH = 1 << 16;

    /** Work that needs much heap, and keeps none of it. */
    public interface Work
    {
        void run(HeapReserve reserve) throws IOException;
    }

    private final SoftReference<List<byte[]>> blocks = new SoftReference<>(new ArrayList<>());
    private final long maxLength;
    private long steps;
    private long wanted;
    private long reserved;

    public HeapReserve(final long maxLength)
    {
        this.maxLength = maxLength;
    }

    public static void during(final Work work) throws IOException
    {
        try
        {
            work.run(new HeapReserve(Runtime.getRuntime().maxMemory() / SHARES_OF_HEAP));
        }
        catch (final OutOfMemoryError largerThanTheReserve)
        {
            throw exhausted();
        }
    }

    private static IOException exhausted()
    {
        return new IOException("the heap is too small to verify a snapshot of the service's state: raise -Xmx to " +
            "three times the state's size, or implement ManualState");
    }

    /** Grows with the encoded state, so that a small state costs nothing. */
    public void grow(final int bytes) throws IOException
    {
        check();
        wanted = Math.min(maxLength, wanted + 2L * bytes);
        for (; reserved + BLOCK_LENGTH <= wanted; reserved += BLOCK_LENGTH)
        {
            final byte[] block = new byte[BLOCK_LENGTH];
            Optional.ofNullable(blocks.get()).ifPresent(held -> held.add(block));
        }
    }

    /** Checks the reserve. Now and then, it flushes the snapshot, so that the member sees that it is not stuck. */
    void onProgress(final OutputStream snapshot) throws IOException
    {
        check();
        if (++steps % STEPS_PER_FLUSH == 0)
        {
            snapshot.flush();
        }
    }

    public void check() throws IOException
    {
        if (blocks.get() == null && reserved > 0)
        {
            throw exhausted();
        }
    }
}
