// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import java.nio.ByteBuffer;
import java.util.Random;
import java.util.zip.CRC32C;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;

final class BufferCrcTest
{
    @Test
    void partsOfAnyLengthOutsideTheHeapHaveTheChecksumOfTheJdk()
    {
        final byte[] bytes = new byte[5000];
        new Random(1).nextBytes(bytes);
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(bytes.length).put(bytes));
        final BufferCrc crc = new BufferCrc();
        for (int length = 0; length < bytes.length; length++)
        {
            final CRC32C expected = new CRC32C();
            expected.update(bytes, 1, length);
            assertEquals((int)expected.getValue(), crc.reset().update(buffer, 1, length).value(), "length " + length);
        }
    }
}
