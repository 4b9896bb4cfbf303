// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.data;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.support.Buffers;
import io.synod.topics.format.PartitionDecoder;
import io.synod.topics.format.PartitionItem;
import io.synod.topics.format.StoredBatch;

/**
 * Replaces each command of a partition's {@link StoredBatch} with its record. A second subscription reads ahead to the
 * payload. So the first one delivers one record for each command, and its saved position never passes an unprinted one.
 */
final class BatchLookahead implements CommandHandler
{
    /** Stops a poll at a placeholder, which the subscription delivers again. */
    private static final class AtPlaceholder extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        AtPlaceholder()
        {
            super(null, null, false, false);
        }
    }

    private final OrderedLog log;
    private final CommandHandler printer;
    /** The placeholder at which the first subscription waits; 0 if there is none. */
    private long wanted;
    private Subscription ahead;
    private PartitionDecoder decoder;
    /** What to print for the commands from {@code first} on. */
    private final List<byte[]> records = new ArrayList<>();
    private long first;

    BatchLookahead(final OrderedLog log, final CommandHandler printer)
    {
        this.log = log;
        this.printer = printer;
    }

    /**
     * Polls a subscription whose handler calls this one.
     *
     * @param endSequence a recent end of the log, which shows that empty commands just before it have no payload.
     */
    void poll(final Subscription subscription, final int limit, final Duration timeout, final long endSequence)
        throws InterruptedException
    {
        if (wanted > 0)
        {
            readAhead(timeout, endSequence);
            return;
        }
        try
        {
            subscription.poll(limit, timeout);
        }
        catch (final AtPlaceholder ex)
        {
            if (ahead == null || ahead.nextSequence() != wanted)
            {
                CloseHelper.close(ahead);
                ahead = log.subscribe(Start.sequence(wanted), this::onAhead);
            }
        }
    }

    private void readAhead(final Duration timeout, final long endSequence) throws InterruptedException
    {
        int count = 1;
        while (wanted > 0 && count > 0)
        {
            count = ahead.poll(1, timeout);
            decoder.onEnd(endSequence);
        }
    }

    private void onAhead(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        decoder.offer(sequence, timeNs, buffer, offset, length);
    }

    /** Adds what to print for each command of an item. If a batch has a transaction's tag, each record gets that. */
    private boolean onItem(final PartitionItem item)
    {
        if (item.sequence() - item.count() + 1 == first + records.size())
        {
            final byte[] bytes = Buffers.copy(item.buffer(), item.offset(), item.length());
            final List<byte[]> singles = item.kind() == PartitionItem.Kind.BATCH ?
                StoredBatch.singleCommands(bytes, item.count()) : List.of(bytes);
            final boolean isTagged = item.tag() != null && item.kind() != PartitionItem.Kind.MARKER;
            singles.forEach(single -> records.add(isTagged ? item.tag().wrap(single) : single));
        }
        wanted = 0;
        return true;
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (sequence < first || sequence - first >= records.size())
        {
            records.clear();
            first = sequence;
            decoder = new PartitionDecoder(this::onItem);
            if (StoredBatch.isPlaceholder(length))
            {
                wanted = sequence;
                throw new AtPlaceholder();
            }
            decoder.offer(sequence, timeNs, buffer, offset, length);
        }
        final byte[] record = records.get((int)(sequence - first));
        printer.onCommand(sequence, timeNs, sessionId, new UnsafeBuffer(record), 0, record.length);
    }

    /** Call this before another subscription replaces the first. */
    void reset()
    {
        wanted = 0;
        CloseHelper.close(ahead);
        ahead = null;
    }
}
