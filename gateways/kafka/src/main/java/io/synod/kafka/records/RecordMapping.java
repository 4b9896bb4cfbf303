// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.Arrays;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

import io.synod.topics.format.RecordFormat;

/** Converts single records from the format of Synod's topics to Kafka's. */
final class RecordMapping
{
    private RecordMapping()
    {
    }

    static long timestampOf(final OptionalLong producersMs, final long timeNs)
    {
        // Kafka has no timestamps before 1970.
        return Math.max(RecordBatch.NO_TIMESTAMP, producersMs.orElse(TimeUnit.NANOSECONDS.toMillis(timeNs)));
    }

    static RuntimeException unreadable(final long sequence, final String cause)
    {
        return Errors.CORRUPT_MESSAGE.exception("offset " + (sequence - 1) + " cannot be read: " + cause);
    }

    /** Throws an exception with the code {@code CORRUPT_MESSAGE} if the command is not a record. */
    static SimpleRecord toRecord(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        final RecordFormat parts;
        try
        {
            parts = RecordFormat.decode(buffer, offset, length);
        }
        catch (final IllegalArgumentException ex)
        {
            throw unreadable(sequence, ex.getMessage());
        }
        final Header[] headers = new Header[parts.headers().size()];
        Arrays.setAll(headers,
            index -> new RecordHeader(parts.headers().get(index).name(), parts.headers().get(index).value()));
        return new SimpleRecord(timestampOf(parts.timestampMs(), timeNs), parts.key(), parts.value(), headers);
    }
}
