// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RecordFormatTest
{
    private static final int ROUNDS = 20_000;
    private static final long SEED = Long.getLong("synod.seed", 55);

    private final Random random = new Random(SEED);

    @Test
    void storedRecordsKeepTheirBytes()
    {
        assertEquals("01" + "010000006b" + "01000000" + "0100000068" + "02000000c3a9" + "76",
            HexFormat.of().formatHex(RecordFormat.encode(new byte[]{'k'}, Map.of("h", "\u00e9"), new byte[]{'v'})));
        assertEquals("01ffffffff00000000", HexFormat.of().formatHex(RecordFormat.encode(null, Map.of(), new byte[0])));
    }

    @Test
    void decodesWhatItEncodes()
    {
        for (int round = 0; round < ROUNDS; round++)
        {
            final byte[] key = random.nextInt(4) == 0 ? null : bytes();
            final Map<String, String> headers = headers();
            final byte[] value = bytes();

            final RecordFormat decoded = decodeAmidOtherBytes(RecordFormat.encode(key, headers, value));

            assertArrayEquals(key, decoded.key());
            assertEquals(List.copyOf(headers.entrySet()), List.copyOf(decoded.headers().entrySet()));
            assertArrayEquals(value, decoded.value());
        }
    }

    @Test
    void aDamagedRecordIsRejectedOrIsTheOnlyEncodingOfItsParts()
    {
        int rejected = 0;
        for (int round = 0; round < ROUNDS; round++)
        {
            final byte[] whole = RecordFormat.encode(bytes(), headers(), bytes());
            final byte[] command = random.nextBoolean() ? whole : Arrays.copyOf(whole, random.nextInt(whole.length));
            for (int left = random.nextInt(3); left > 0 && command.length > 0; left--)
            {
                command[random.nextInt(command.length)] = (byte)(random.nextBoolean() ? random.nextInt() : -1);
            }
            try
            {
                final RecordFormat decoded = decodeAmidOtherBytes(command);
                assertArrayEquals(command, RecordFormat.encode(decoded.key(), decoded.headers(), decoded.value()));
            }
            catch (final IllegalArgumentException ex)
            {
                rejected++;
            }
        }
        assertTrue(rejected > ROUNDS / 10 && rejected < ROUNDS * 9 / 10, "rejected " + rejected);
    }

    @Test
    void rejectsTextThatWouldNotSurviveEncoding()
    {
        assertThrows(IllegalArgumentException.class, () -> RecordFormat.utf8("\ud83d\ude00a\ud83d"));
        assertThrows(IllegalArgumentException.class, () -> RecordFormat.encode(null, Map.of("\ude00", ""), bytes()));
    }

    private RecordFormat decodeAmidOtherBytes(final byte[] command)
    {
        final int offset = random.nextInt(8);
        final byte[] around = new byte[offset + command.length + 64];
        System.arraycopy(command, 0, around, offset, command.length);
        return RecordFormat.decode(new UnsafeBuffer(around), offset, command.length);
    }

    private byte[] bytes()
    {
        final byte[] bytes = new byte[random.nextInt(12)];
        random.nextBytes(bytes);
        return bytes;
    }

    private Map<String, String> headers()
    {
        final List<String> texts = List.of("", "a", "b", "\0", "\u00e9", "\ud83d\ude00", "trace-id");
        final Map<String, String> headers = new LinkedHashMap<>();
        for (int left = random.nextInt(4); left > 0; left--)
        {
            headers.put(texts.get(random.nextInt(texts.size())), texts.get(random.nextInt(texts.size())));
        }
        return headers;
    }
}
