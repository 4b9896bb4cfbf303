// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LargeRecordTest
{
    @Test
    void hasTheDocumentedFormat()
    {
        final LargeRecord record = new LargeRecord(5, 8, 4, OptionalLong.of(7));
        assertEquals("03465247" + "0500000000000000" + "09000000" + "0b0c",
            HexFormat.of().formatHex(record.fragment(new byte[] {10, 11, 12, 13}, 1, 18)));
        assertEquals("03535442" + "0500000000000000" + "08000000" + "04000000" + "0700000000000000",
            HexFormat.of().formatHex(record.stub()));
    }

    @Test
    void aDamagedStubIsRejectedOrPointsBackWithinTheLimit()
    {
        for (int seed = 0; seed < 2000; seed++)
        {
            final Random random = new Random(seed);
            final LargeRecord record = new LargeRecord(1 + random.nextInt(99), seed, 1 + random.nextInt(1 << 24),
                random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(random.nextInt()));
            final UnsafeBuffer stub = new UnsafeBuffer(record.stub());
            assertEquals(record, LargeRecord.ofStub(100, stub, 0, stub.capacity()), "seed " + seed);
            assertThrows(IllegalArgumentException.class, () -> RecordFormat.decode(stub, 0, stub.capacity()));

            stub.putByte(random.nextInt(stub.capacity()), (byte)random.nextInt());
            final int length = random.nextBoolean() ? stub.capacity() : random.nextInt(stub.capacity());
            final UnsafeBuffer damaged = new UnsafeBuffer(stub, 0, length);
            final LargeRecord read = LargeRecord.ofStub(100, damaged, 0, length);
            final long start = LargeRecord.startOf(100, damaged, 0, length);
            assertEquals(read == null ? 100 : read.firstSequence(), start, "seed " + seed);
            assertTrue(start >= 1 && (read == null || (read.length() > 0 && read.length() <= LargeRecord.MAX_LENGTH)));
        }
    }
}
