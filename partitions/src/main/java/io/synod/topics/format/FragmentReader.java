// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import org.agrona.DirectBuffer;

import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.Subscription;
import io.synod.SynodException;
import io.synod.failure.Reason;

/**
 * Collects the fragments of a {@link LargeRecord} with a subscription of its own, because the reader that has met the
 * stub may have started behind them. It never blocks.
 */
public final class FragmentReader implements AutoCloseable
{
    private static final int POLL_LIMIT = 16;

    private final LargeRecord record;
    private final long stubSequence;
    private final Subscription subscription;
    private byte[] command;
    private int filled;

    public FragmentReader(final OrderedLog log, final LargeRecord record, final long stubSequence)
    {
        this.record = record;
        this.stubSequence = stubSequence;
        subscription = log.subscribe(record.firstSequence(), this::onCommand);
    }

    /**
     * Returns the record's command, or null while fragments are on their way. If the log has no such fragments, it
     * returns the stub, which {@link RecordFormat#decode} rejects.
     *
     * @throws LogTruncatedException if retention has deleted a fragment.
     */
    public byte[] poll()
    {
        while (filled < record.length() && subscription.nextSequence() < stubSequence)
        {
            if (subscription.poll(POLL_LIMIT) == 0)
            {
                if (subscription.isClosed())
                {
                    throw new SynodException(Reason.CLOSED, "the client or node was closed");
                }
                return null;
            }
        }
        return filled == record.length() ? command : record.stub();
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

    /** The subscription to wait for while {@link #poll} returns null. */
    public Subscription subscription()
    {
        return subscription;
    }

    @Override
    public void close()
    {
        subscription.close();
    }
}
