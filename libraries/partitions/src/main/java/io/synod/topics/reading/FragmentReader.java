// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.reading;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.topics.format.LargeRecord;
import io.synod.topics.format.RecordFormat;

/**
 * Collects the fragments of a {@link LargeRecord} with a subscription of its own, because the reader that has met the
 * stub may have started behind them. It never blocks.
 */
final class FragmentReader implements AutoCloseable
{
    private static final int POLL_LIMIT = 16;
    /** Bounds the work of one step, because a stub may refer to a command that is arbitrarily far back. */
    private static final int MAX_POLLS = 256;

    private final PartitionSource source;
    private final LargeRecord record;
    private final long stubSequence;
    /** Null until there is memory for the record. */
    private Subscription subscription;
    private byte[] command;
    private int filled;
    private LogTruncatedException truncation;

    FragmentReader(final PartitionSource source, final LargeRecord record, final long stubSequence)
    {
        this.source = source;
        this.record = record;
        this.stubSequence = stubSequence;
    }

    /** Reads the fragments that have arrived, and returns whether the reader {@link #isDone}. */
    boolean poll()
    {
        if (subscription == null && source.hasMemory())
        {
            subscription = source.subscribe(record.firstSequence(), this::onCommand);
        }
        try
        {
            int count = subscription == null ? 0 : 1;
            for (int polls = 0; polls < MAX_POLLS && count > 0 && !isDone(); polls++)
            {
                count = subscription.poll(POLL_LIMIT);
            }
        }
        catch (final LogTruncatedException ex)
        {
            truncation = new LogTruncatedException(stubSequence, Math.max(stubSequence + 1, ex.firstSequence()));
        }
        return isDone();
    }

    boolean isDone()
    {
        return subscription != null &&
            (truncation != null || filled == record.length() || subscription.nextSequence() >= stubSequence);
    }

    /** Not null if the journal no longer has a fragment. The exception counts the stub as deleted too. */
    LogTruncatedException truncation()
    {
        return truncation;
    }

    /** The record. If the log never had its fragments, this is the stub, which {@link RecordFormat#decode} rejects. */
    byte[] command()
    {
        return filled == record.length() ? command : record.stub();
    }

    long heldBytes()
    {
        return subscription == null ? 0 : record.length();
    }

    private void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (sequence < stubSequence && record.continuesWith(filled, sequence, buffer, offset, length))
        {
            final int count = length - LargeRecord.HEADER_LENGTH;
            command = command == null ? new byte[record.length()] : command;
            buffer.getBytes(offset + LargeRecord.HEADER_LENGTH, command, filled, count);
            filled += count;
        }
    }

    /** The subscription to wait for until the reader is done; null while it waits for memory. */
    Subscription subscription()
    {
        return subscription;
    }

    @Override
    public void close()
    {
        CloseHelper.close(subscription);
    }
}
