// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import org.agrona.concurrent.UnsafeBuffer;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;

/**
 * Filters a backup's entries during a restore, so that the restored log ends at a given command. It drops all later
 * entries, and shortens the batch that contains that command.
 */
final class LogCut
{
    private final long throughSequence;
    private final EntryChecksum checksum = new EntryChecksum();
    private boolean isPassed;

    LogCut(final long throughSequence)
    {
        this.throughSequence = throughSequence;
    }

    /** Returns whether this entry belongs in the restored log. Cuts its batch after {@code throughSequence}. */
    boolean take(final BackupHead head, final Entry entry)
    {
        // Keep every entry that the snapshot covers, even one that has no commands and follows the command with
        // throughSequence.
        isPassed |= !head.hasSnapshotOf(entry.slot()) && entry.firstSequence() > throughSequence;
        if (!isPassed && entry.nextSequence() - 1 > throughSequence)
        {
            cut(entry, (int)(throughSequence - entry.firstSequence()) + 1);
        }
        return !isPassed;
    }

    private void cut(final Entry entry, final int commands)
    {
        int length = 0;
        int lastHeader = 0;
        int lastCount = 0;
        for (int left = commands; left > 0; left -= lastCount)
        {
            lastHeader = length;
            lastCount = Math.min(left, BatchDescriptor.commandsAt(entry.buffer(), entry.offset() + length));
            length += BatchDescriptor.storedLength(entry.buffer(), entry.offset() + length);
        }
        final UnsafeBuffer body = new UnsafeBuffer(new byte[length]);
        body.putBytes(0, entry.buffer(), entry.offset(), length);
        BatchDescriptor.putCommandsAt(body, lastHeader, lastCount);
        entry.commandCount(commands).body(body, 0, length);
        entry.checksum(checksum.compute(entry));
    }
}
