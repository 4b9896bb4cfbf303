// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.errors.DistinctErrorLog;
import org.agrona.concurrent.errors.ErrorLogReader;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A log of fixed size has room for every kind of error. */
final class ClientErrorLimitTest
{
    @Test
    void fewOfOneKindAreWrittenDown()
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(ByteBuffer.allocateDirect(64 << 10));
        final ClientErrorLimit errors = new ClientErrorLimit(new DistinctErrorLog(buffer, () -> 1)::record);
        for (int i = 0; i < 10_000; i++)
        {
            errors.onError(new IllegalArgumentException("unknown host " + i));
        }
        errors.onError(new IllegalStateException("something else"));
        final StringBuilder texts = new StringBuilder();
        final int distinct = ErrorLogReader.read(buffer, (count, first, last, text) -> texts.append(text));
        assertEquals(ClientErrorLimit.DISTINCT_OF_A_KIND + 2, distinct);
        assertTrue(texts.toString().contains("unknown host 1\n"), texts.toString());
        assertTrue(texts.toString().contains("more errors of the kind java.lang.IllegalArgumentException at "),
            texts.toString());
        assertTrue(texts.toString().contains("something else"), texts.toString());
    }
}
