// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.messaging.codec.MalformedException;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.TransactionTag;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CompactionFormatsTest
{
    private final Random random = new Random(79);

    private byte[] bytes(final int maxLength)
    {
        final byte[] bytes = new byte[random.nextInt(maxLength + 1)];
        random.nextBytes(bytes);
        return bytes;
    }

    private byte[] mutated(final byte[] valid)
    {
        final byte[] bytes =
            Arrays.copyOf(valid, random.nextBoolean() ? valid.length : random.nextInt(valid.length + 3));
        for (int count = random.nextInt(3); count > 0 && bytes.length > 0; count--)
        {
            bytes[random.nextInt(bytes.length)] =
                (byte)(random.nextBoolean() ? random.nextInt(5) - 1 : random.nextInt());
        }
        return bytes;
    }

    @Test
    void aKeyIsFoundExactlyInTheCommandsThatDecodeWithOne()
    {
        final RecordKey key = new RecordKey();
        for (int round = 0; round < 30_000; round++)
        {
            final byte[] command = mutated(new RecordFormat(random.nextInt(5) == 0 ? null : bytes(3),
                Stream.generate(
                    () -> new RecordFormat.Field("h" + random.nextInt(2), random.nextBoolean() ? null : bytes(1)))
                    .limit(random.nextInt(3)).toList(),
                random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(round),
                random.nextBoolean() ? null : bytes(3)).encode());
            final Optional<RecordFormat> record = History.decode(command).filter(parts -> parts.key() != null);
            assertEquals(record.isPresent(), key.find(new UnsafeBuffer(command)), () -> Arrays.toString(command));
            if (record.isPresent())
            {
                assertArrayEquals(record.get().key(), Arrays.copyOfRange(command, key.offset, key.offset + key.length));
                assertEquals(record.get().value() == null, key.isTombstone);
            }
        }
    }

    @Test
    void theHashMatchesTheReferenceVectors()
    {
        final KeyHash hash = new KeyHash(0x0706050403020100L, 0x0f0e0d0c0b0a0908L);
        hash.compute(new UnsafeBuffer(new byte[1]), 0, 0);
        assertEquals(List.of(0xe6a825ba047f81a3L, 0x930255c71472f66dL), List.of(hash.low, hash.high));
        hash.compute(new UnsafeBuffer(new byte[1]), 0, 1);
        assertEquals(List.of(0x44af996bd8c187daL, 0x45fc229b11597634L), List.of(hash.low, hash.high));
    }

    @Test
    void everyByteOfAKeyChangesTheHash()
    {
        final KeyHash hash = new KeyHash(1, 2);
        final Set<Long> seen = new HashSet<>();
        for (int length = 1; length < 40; length++)
        {
            for (int at = 0; at < length; at++)
            {
                final byte[] key = new byte[1 + length];
                key[1 + at] = -1;
                hash.compute(new UnsafeBuffer(key), 1, length);
                assertTrue(seen.add(hash.low) && seen.add(hash.high));
            }
        }
    }

    @Test
    void aDamagedResponseIsRejectedOrDecodedWithinItsBounds()
    {
        final CompactedStatus status = new CompactedStatus(
            1, 2, 3, 4, 5, 6, Optional.of("failure"), Map.of(new TransactionTag(7, (short)-8, 9), 10L));
        assertEquals(status, CompactedStatus.decode(status.encode()));
        final byte[] page = new CompactedPage(
            List.of(new CompactedPage.Part(1, 2, 9, 3, new byte[4])), 5, 7, 8, 9, 10, 11, true).encode();
        assertArrayEquals(page, CompactedPage.decode(page).encode());
        int rejected = 0;
        for (int round = 0; round < 10_000; round++)
        {
            try
            {
                if (round % 2 == 0)
                {
                    CompactedStatus.decode(mutated(status.encode()));
                }
                else
                {
                    CompactedPage.decode(mutated(page)).records().forEach(
                        part ->
                            assertTrue(part.fromByte() >= 0 && part.fromByte() + part.bytes().length <= part.length()));
                }
            }
            catch (final MalformedException ex)
            {
                rejected++;
            }
        }
        assertTrue(rejected > 1000 && rejected < 9000);
    }

    @Test
    void invalidConfigsHaveTheirDefaults()
    {
        final CleanerSettings defaults = CleanerSettings.of(FakeHost.options());
        for (final String value : List.of("x", "-1", "NaN", "99999999999999999999"))
        {
            assertEquals(defaults, CleanerSettings.of(FakeHost.options("cleanup.policy=compact,delete",
                "retention.ms=" + value, "delete.retention.ms=" + value, "min.cleanable.dirty.ratio=" + value)));
        }
        assertEquals(defaults, CleanerSettings.of(
            FakeHost.options("max.compaction.lag.ms=" + Long.MAX_VALUE, "retention.ms=1", "retention.bytes=1")));
    }

    @Test
    void theTimesOfCleaningsAreFewNeverEarlyAndNotMuchLate()
    {
        CleaningTimes times = CleaningTimes.NONE;
        for (int time = 1; time <= 2000; time++)
        {
            times = times.with(time, time, 500);
            assertTrue(times.points().size() <= 32);
            final long expired = times.cleanedBy(time - 500);
            assertTrue(time < 600 || expired <= time - 500 && expired > time - 600, times::toString);
        }
    }
}
