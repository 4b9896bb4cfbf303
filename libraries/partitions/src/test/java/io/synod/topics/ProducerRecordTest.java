// SPDX-License-Identifier: Apache-2.0
package io.synod.topics;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

final class ProducerRecordTest
{
    @Test
    void aValueOfBytesIsCopied()
    {
        final byte[] scratch = {1};
        final List<ProducerRecord<byte[]>> records = List.of(ProducerRecord.of("key", scratch),
            ProducerRecord.ofBinary(scratch, scratch), ProducerRecord.of("key", "text").withValue(scratch));

        scratch[0] = 2;

        records.forEach(record -> assertArrayEquals(new byte[]{1}, record.value()));
    }
}
