// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SubjectTextTest
{
    private static final int[] LIMITS = {0x80, 0x80, 0x800, 0x10000, 0x110000};

    private static boolean follows(final String text)
    {
        return !text.isEmpty() && StandardCharsets.UTF_8.newEncoder().canEncode(text) &&
            text.getBytes(StandardCharsets.UTF_8).length <= 255 && text.matches("[^*\\p{Cc}]+");
    }

    @Test
    void randomTextIsEncodedAsByTheJdkOrRejectedWithTheRule()
    {
        final Random random = new Random(1);
        final UnsafeBuffer into = new UnsafeBuffer(new byte[256]);
        for (int i = 0; i < 20_000; i++)
        {
            final StringBuilder text = new StringBuilder();
            for (int left = random.nextInt(i % 10 == 0 ? 120 : 4); left > 0; left--)
            {
                text.appendCodePoint(random.nextInt(LIMITS[random.nextInt(LIMITS.length)]) | (i % 10 == 0 ? 0x141 : 0));
            }
            if (follows(text.toString()))
            {
                final int length = SubjectText.put(text, into, 1);
                assertArrayEquals(text.toString().getBytes(StandardCharsets.UTF_8),
                    Arrays.copyOfRange(into.byteArray(), 1, 1 + length));
                assertTrue(SubjectText.isValid(into, 1, length));
            }
            else
            {
                assertTrue(assertThrows(IllegalArgumentException.class, () -> SubjectText.put(text, into, 0))
                    .getMessage().contains("1 to 255 bytes of UTF-8"));
            }
        }
    }

    @Test
    void randomBytesAreValidExactlyIfTheJdkDecodesThemToASubject()
    {
        final Random random = new Random(2);
        for (int i = 0; i < 200_000; i++)
        {
            final byte[] bytes = new byte[random.nextInt(5)];
            random.nextBytes(bytes);
            for (int k = 1; k < bytes.length && i % 2 == 0; k++)
            {
                bytes[k] = (byte)(bytes[k] & 0x3f | 0x80);
            }
            final String text = new String(bytes, StandardCharsets.UTF_8);
            assertEquals(Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8)) && follows(text),
                SubjectText.isValid(new UnsafeBuffer(bytes), 0, bytes.length), () -> Arrays.toString(bytes));
        }
    }

    @Test
    void aFilterSurvivesItsEncodingAndRejectsBadPatterns()
    {
        final UnsafeBuffer encoded = new UnsafeBuffer(SubjectFilter.of("a.1", "\u00e9*").encode());
        assertEquals("a.1 \u00e9* from 3", SubjectFilter.decode(encoded, 0, encoded.capacity(), 3).toString());
        assertNull(SubjectFilter.decode(encoded, 0, encoded.capacity() - 2, 3), "half a character");
        for (final String[] bad : new String[][]{{}, {""}, {"a*b"}, {"**"}, {"a\nb"}, new String[257]})
        {
            assertThrows(IllegalArgumentException.class, () -> SubjectFilter.of(bad));
        }
    }
}
