// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.nio.charset.StandardCharsets;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class Murmur2Test
{
    @ParameterizedTest
    @CsvSource({ "21, -973932308", "foobar, -790332482", "a-little-bit-long-string, -985981536", "abc, 479470107" })
    void hashesLikeKafka(final String key, final int hash)
    {
        final byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
        assertEquals(hash, Murmur2.hash(bytes));
        assertEquals((hash & 0x7fffffff) % 12, Murmur2.partitionOf(bytes, 12));
    }
}
