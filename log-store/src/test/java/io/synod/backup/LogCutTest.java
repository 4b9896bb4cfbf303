// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryKind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LogCutTest
{
    @ParameterizedTest
    @ValueSource(ints = {1, 200, 201, 399})
    void cutsAPackedBatchAtAnyCommand(final int through)
    {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[2 * BatchDescriptor.HEADER_LENGTH]);
        for (int index = 0; index < 2; index++)
        {
            BatchDescriptor.putHeader(body, index * BatchDescriptor.HEADER_LENGTH, 1, 1 + 200L * index, 0);
            BatchDescriptor.putCommandsAt(body, index * BatchDescriptor.HEADER_LENGTH, 200);
        }
        BatchDescriptor.markPacked(body, 0);
        final Entry entry = new Entry().slot(1).kind(EntryKind.BATCH).firstSequence(1).commandCount(400)
            .body(body, 0, body.capacity());

        assertTrue(new LogCut(through).take(new BackupHead(1, 1, 1, 1, null), entry));

        assertEquals(through, entry.commandCount());
        assertTrue(BatchDescriptor.isWellFormed(entry));
    }
}
