// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.junit.jupiter.api.Test;

import io.synod.journal.memory.BlockStorage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The simulated disk, when the process dies while it writes: never is everything there. */
class TornWriteTest
{
    private static final int LENGTH = 4096;
    private static final int OFFSET = 8;

    private boolean isDying;

    private byte[] leftOf(final byte... written)
    {
        final BlockStorage storage = new BlockStorage(() ->
        {
            if (isDying)
            {
                throw new IllegalStateException("died");
            }
        });
        final Storage.NewFile file = storage.create("file", LENGTH, LENGTH);
        file.fill(LENGTH);
        file.finish();
        final Storage.MappedFile mapped = storage.open("file");
        isDying = true;
        assertThrows(IllegalStateException.class, () -> mapped.writeThrough(OFFSET, ByteBuffer.wrap(written)));
        final byte[] left = new byte[written.length];
        mapped.buffer().getBytes(OFFSET, left);
        return left;
    }

    @Test
    void aPartIsWritten()
    {
        assertArrayEquals(new byte[]{ 1, 2, 0, 0 }, leftOf((byte)1, (byte)2, (byte)3, (byte)0));
    }

    @Test
    void nothingIsWrittenIfTheRestIsThereAlready()
    {
        assertArrayEquals(new byte[]{ 0, 0, 0, 0 }, leftOf((byte)1, (byte)2, (byte)0, (byte)0));
    }
}
