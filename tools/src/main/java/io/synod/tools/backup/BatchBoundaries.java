// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;

import org.agrona.DirectBuffer;

import io.synod.LogOptions;
import io.synod.backup.BackupInput;
import io.synod.backup.BackupReader;
import io.synod.protocol.ConfigException;
import io.synod.protocol.Entry;
import io.synod.topics.format.StoredBatch;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TransactionTag;
import io.synod.transport.client.BatchCursor;

/** Keeps a restore from ending inside a {@link StoredBatch}, which would lose the batch's earlier records too. */
public final class BatchBoundaries
{
    private BatchBoundaries()
    {
    }

    /**
     * Checks the last command to restore. For a partition of a topic, this reads the whole backup.
     *
     * @param option how the user has named the command.
     * @throws ConfigException if it is inside a batch.
     */
    public static void check(final BackupInput input, final LogOptions log, final long through, final String option)
        throws IOException
    {
        if (TopicLogs.initialPartitionsOf(log) > 0)
        {
            BackupReader.forEachEntry(input, entry ->
            {
                if (entry.firstSequence() <= through && through < entry.nextSequence())
                {
                    check(entry, through, option);
                }
            });
        }
    }

    private static void check(final Entry entry, final long through, final String option)
    {
        final DirectBuffer buffer = entry.buffer();
        final BatchCursor each = new BatchCursor().wrap(buffer, entry.offset(), entry.length(), entry.firstSequence());
        while (each.next())
        {
            final long sequence = each.sequence();
            final int tag = TransactionTag.lengthIn(buffer, each.offset(), each.length());
            final int command = each.offset() + tag;
            final boolean isPayload = StoredBatch.isPayload(buffer, command, each.length() - tag);
            final long before = sequence - (isPayload ? StoredBatch.count(buffer, command) : 1);
            if (before < through && through < sequence)
            {
                throw new ConfigException(option + " is inside the batch of records " + (before + 1) + " to " +
                    sequence + ", which can be restored only as a whole: use " + (before > 0 ? before + " or " : "") +
                    sequence);
            }
        }
    }
}
