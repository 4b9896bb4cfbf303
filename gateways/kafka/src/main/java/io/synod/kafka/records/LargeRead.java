// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.Optional;

import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.apache.kafka.common.record.internal.SimpleRecord;

import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.kafka.cluster.Partition;
import io.synod.kafka.protocol.MemoryBudget;
import io.synod.support.BackgroundLog;
import io.synod.topics.format.FragmentReader;
import io.synod.topics.format.LargeRecord;

/** Loads the {@link LargeRecord} at which a {@link Cursor} has stopped, once there is memory for it. */
final class LargeRead implements AutoCloseable
{
    private final LargeRecord stub;
    private final long sequence;
    private final long timeNs;
    private final MemoryBudget memory;
    private FragmentReader fragments;
    private SimpleRecord record;
    private boolean isDone;

    LargeRead(final LargeRecord stub, final long sequence, final long timeNs, final MemoryBudget memory)
    {
        this.stub = stub;
        this.sequence = sequence;
        this.timeNs = timeNs;
        this.memory = memory;
    }

    /**
     * Reads the fragments that have arrived, and returns whether {@link #record} is known.
     *
     * @throws LogTruncatedException if the partition is compacted, and its journal no longer has a fragment.
     */
    boolean poll(final Partition partition, final boolean isCompacted)
    {
        if (fragments == null && memory.isAvailable())
        {
            fragments = new FragmentReader(partition.log(), stub, sequence);
            // The record exists twice: as a command, and in its parts.
            memory.take(2L * stub.length());
        }
        try
        {
            final byte[] command = fragments == null || isDone ? null : fragments.poll();
            if (command != null)
            {
                record = RecordMapping.toRecord(sequence, timeNs, new UnsafeBuffer(command), 0, command.length);
                isDone = true;
            }
        }
        catch (final LogTruncatedException ex)
        {
            if (isCompacted)
            {
                throw new LogTruncatedException(sequence, Math.max(sequence + 1, ex.firstSequence()));
            }
            // An error would reset the consumer: to the start, which leads here again, or past all intact records.
            BackgroundLog.warn("a Kafka consumer skips the large record at offset " + (sequence - 1) + " of " +
                partition.info().name() + ", whose first part has been deleted. If it needs records of that age, " +
                "raise the topic's retention");
            isDone = true;
        }
        return isDone;
    }

    /** The record; empty if retention has deleted it by deleting its first fragment. */
    Optional<SimpleRecord> record()
    {
        return Optional.ofNullable(record);
    }

    boolean hasMemory()
    {
        return fragments != null;
    }

    /** The subscription to wait for; null while the record waits for memory, or is loaded. */
    Subscription awaited()
    {
        return fragments == null || isDone ? null : fragments.subscription();
    }

    @Override
    public void close()
    {
        memory.release(fragments == null ? 0 : 2L * stub.length());
        CloseHelper.close(fragments);
    }
}
