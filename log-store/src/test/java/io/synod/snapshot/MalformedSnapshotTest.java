// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Snapshot files whose checksums are valid, and whose section table is not. */
class MalformedSnapshotTest
{
    @ParameterizedTest
    @CsvSource({ "-70000, 20", "70000, 20", "64, -1", "64, 10", "64, 21", "64, 9223372036854775807", "0, 20" })
    void aWrongTableEntryIsReportedAsDamage(final long offset, final long length) throws IOException
    {
        final byte[] file = SnapshotFilesFuzzTest.fileWith(20);
        final int entryLimit = file.length - SnapshotFormat.END_LENGTH;
        ByteBuffer.wrap(file).order(SnapshotFormat.BYTE_ORDER)
            .putLong(entryLimit - 16, offset).putLong(entryLimit - 8, length);
        final SnapshotStore store = SnapshotFilesFuzzTest.storeWith(file);

        assertThrows(SnapshotDamage.class, () ->
        {
            try (SnapshotReader reader = store.open(store.list().get(0)))
            {
                reader.section(0).readAllBytes();
            }
        });

        assertEquals(List.of(), store.list());
    }
}
