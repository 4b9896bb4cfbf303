// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;

/** Ends a log with a given command: leaves out the entries behind it, and cuts the batch that holds it. */
final class LogCut
{
    private final long throughSequence;
    private final EntryChecksum checksum = new EntryChecksum();
    private boolean isPassed;

    LogCut(final long throughSequence)
    {
        this.throughSequence = throughSequence;
    }

    /** Cuts the next entry if it must be. Returns false if it does not belong to the log. */
    boolean take(final BackupHead head, final Entry entry)
    {
        // What the snapshot stands for stays, entries without commands behind the last command too.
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
        for (int i = 0; i < commands; i++)
        {
            length += BatchDescriptor.alignedLength(
                BatchDescriptor.length(entry.buffer(), entry.offset() + length));
        }
        entry.commandCount(commands).body(entry.buffer(), entry.offset(), length);
        entry.checksum(checksum.compute(entry));
    }
}
