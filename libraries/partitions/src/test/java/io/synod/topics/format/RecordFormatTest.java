// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import io.synod.topics.format.RecordFormat.Field;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RecordFormatTest
{
    private static final int ROUNDS = 20_000;
    private static final long SEED = Long.getLong("synod.seed", 55);
    private static final HexFormat HEX = HexFormat.of();
    private static final List<String> TEXTS = List.of("", "a", "b", "\0", "\u00e9", "\ud83d\ude00", "trace-id");
    private static final OptionalLong NONE = OptionalLong.empty();

    private final Random random = new Random(SEED);

    @Test
    void storedRecordsOfVersion1AreReadAndWrittenAlike() throws IOException
    {
        final List<String> lines;
        try (InputStream in = getClass().getResourceAsStream("/released/records-0.1.0.txt"))
        {
            lines = new String(in.readAllBytes(), StandardCharsets.US_ASCII).lines().skip(1).toList();
        }
        assertEquals(16, lines.size());
        for (final String line : lines)
        {
            final List<byte[]> fields =
                Arrays.stream(line.split(";", -1)).map(hex -> hex.equals("-") ? null : HEX.parseHex(hex)).toList();
            final List<Field> headers = new ArrayList<>();
            for (int index = 3; index < fields.size(); index += 2)
            {
                headers.add(new Field(new String(fields.get(index), StandardCharsets.UTF_8), fields.get(index + 1)));
            }
            final RecordFormat parts = new RecordFormat(fields.get(1), headers, NONE, fields.get(2));

            assertArrayEquals(fields.get(0), parts.encode());
            assertEquals(describe(parts), describe(decodeAmidOtherBytes(fields.get(0))));
        }
    }

    @Test
    void flagsAndUnusualHeadersNeedVersion2()
    {
        final byte[] v = {'v'};
        final String noKey = "ffffffff";
        assertEncoding("0202" + "0100000076" + "00000000", new RecordFormat(v, List.of(), NONE, null));
        assertEncoding("0201" + "feffffffffffffff" + noKey + "00000000" + "76",
            new RecordFormat(null, List.of(), OptionalLong.of(-2), v));
        assertEncoding("0200" + noKey + "01000000" + "0100000068" + "ffffffff" + "76",
            new RecordFormat(null, List.of(new Field("h", null)), NONE, v));
        assertEncoding("0200" + noKey + "01000000" + "0100000068" + "01000000c3" + "76",
            new RecordFormat(null, List.of(new Field("h", new byte[]{(byte)0xc3})), NONE, v));
        assertEncoding("0200" + noKey + "02000000" + "01000000680100000076".repeat(2) + "76",
            new RecordFormat(null, List.of(new Field("h", v), new Field("h", v)), NONE, v));
    }

    @Test
    void decodesWhatItEncodes()
    {
        for (int round = 0; round < ROUNDS; round++)
        {
            final RecordFormat parts = parts();
            assertEquals(describe(parts), describe(decodeAmidOtherBytes(parts.encode())));
        }
    }

    @Test
    void aDamagedRecordIsRejectedOrIsTheOnlyEncodingOfItsParts()
    {
        int rejected = 0;
        for (int round = 0; round < ROUNDS; round++)
        {
            final byte[] whole = parts().encode();
            final byte[] command =
                random.nextBoolean() ? whole : Arrays.copyOf(whole, random.nextInt(whole.length + 4));
            for (int left = random.nextInt(3); left > 0 && command.length > 0; left--)
            {
                command[random.nextInt(command.length)] =
                    (byte)(random.nextBoolean() ? random.nextInt() : random.nextInt(-1, 5));
            }
            try
            {
                assertArrayEquals(command, decodeAmidOtherBytes(command).encode());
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
        assertThrows(IllegalArgumentException.class,
            new RecordFormat(null, List.of(new Field("\ude00", bytes())), NONE, bytes())::encode);
    }

    private static void assertEncoding(final String hex, final RecordFormat parts)
    {
        assertEquals(hex, HEX.formatHex(parts.encode()));
    }

    private static String describe(final RecordFormat parts)
    {
        return Arrays.toString(parts.key()) + parts.timestampMs() + Arrays.toString(parts.value()) +
            parts.headers().stream().map(each -> each.name() + "=" + Arrays.toString(each.value())).toList();
    }

    private RecordFormat decodeAmidOtherBytes(final byte[] command)
    {
        final int offset = random.nextInt(8);
        final byte[] around = new byte[offset + command.length + 64];
        System.arraycopy(command, 0, around, offset, command.length);
        return RecordFormat.decode(new UnsafeBuffer(around), offset, command.length);
    }

    private RecordFormat parts()
    {
        final List<Field> headers = new ArrayList<>();
        for (int left = random.nextInt(4); left > 0; left--)
        {
            headers.add(new Field(text(), random.nextInt(4) == 0 ? bytesOrNull() : RecordFormat.utf8(text())));
        }
        return new RecordFormat(
            bytesOrNull(), headers, random.nextInt(4) == 0 ? OptionalLong.of(random.nextLong()) : NONE, bytesOrNull());
    }

    private String text()
    {
        return TEXTS.get(random.nextInt(TEXTS.size()));
    }

    private byte[] bytesOrNull()
    {
        return random.nextInt(4) == 0 ? null : bytes();
    }

    private byte[] bytes()
    {
        final byte[] bytes = new byte[random.nextInt(12)];
        random.nextBytes(bytes);
        return bytes;
    }
}
