// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.topics.format.PartitionItem.Kind;

/**
 * Turns the commands of a partition into {@linkplain PartitionItem items}. It may start at any command.
 * <p>
 * It holds empty commands back, because only a later command shows whether they are the placeholders of a {@link
 * StoredBatch}. An empty command without a payload is an <i>orphan</i>, and becomes an unreadable record.
 * <p>
 * If the handler declines an item or throws, the caller must offer the same command again. No item is then repeated.
 * The state of compacted partitions depends on these decisions, so they must not change for existing commands.
 */
public final class PartitionDecoder
{
    @FunctionalInterface
    public interface Handler
    {
        /** Returns false to decline the item. */
        boolean onItem(PartitionItem item);
    }

    private static final DirectBuffer EMPTY = new UnsafeBuffer(new byte[0]);
    private static final int MAX_HELD = StoredBatch.MAX_RECORDS - 1;

    private final PartitionItem item = new PartitionItem();
    private final Handler handler;
    /** The sequence after the last command that was taken or is held; 0 at the start. */
    private long nextSequence;
    private int heldCount;
    private long heldTimeNs;
    /** The last command that cannot belong to the next batch. */
    private long lastOther;

    public PartitionDecoder(final Handler handler)
    {
        this.handler = handler;
    }

    /** Continues the work of another decoder, whose last item has ended with this sequence. */
    public void resumeAfter(final long sequence)
    {
        lastOther = sequence;
        nextSequence = sequence + 1;
    }

    /** Takes the next command, and returns false if the handler has declined. */
    public boolean offer(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        if (StoredBatch.isPlaceholder(length))
        {
            return offerEmpty(sequence, 1, timeNs) > 0;
        }
        if (!moveTo(sequence, timeNs))
        {
            return false;
        }
        final int tagLength = TransactionTag.lengthIn(buffer, offset, length);
        final Kind kind = kindOf(sequence, tagLength > 0, buffer, offset + tagLength, length - tagLength);
        if (!releaseOrphans(kind == Kind.BATCH ? StoredBatch.count(buffer, offset + tagLength) - 1 : 0))
        {
            return false;
        }
        item.tag = tagLength > 0 || kind == Kind.MARKER ? TransactionTag.read(buffer, offset) : null;
        item.count = heldCount + 1;
        if (!pass(kind, sequence, timeNs, buffer, offset + tagLength, length - tagLength))
        {
            return false;
        }
        heldCount = 0;
        resumeAfter(sequence);
        return true;
    }

    /** Takes consecutive empty commands at once. Returns how many it has taken; 0 if the handler has declined. */
    public int offerEmpty(final long firstSequence, final int count, final long timeNs)
    {
        final int taken = Math.min(count, MAX_HELD);
        if (!moveTo(firstSequence, timeNs) || !releaseOrphans(MAX_HELD - taken))
        {
            return 0;
        }
        heldCount += taken;
        heldTimeNs = timeNs;
        nextSequence = firstSequence + taken;
        return taken;
    }

    /**
     * Notes that the log has ended before this sequence at some time. A log never ends inside an atomic append, so the
     * empty commands just before it are orphans. Returns false if the handler has declined one.
     */
    public boolean onEnd(final long endSequence)
    {
        return endSequence > nextSequence || releaseOrphans(nextSequence - endSequence);
    }

    /** The number of empty commands that are held back. */
    public int heldCount()
    {
        return heldCount;
    }

    /** The sequence of the first command that is held back, if there is one. */
    public long firstHeld()
    {
        return nextSequence - heldCount;
    }

    public long heldTimeNs()
    {
        return heldTimeNs;
    }

    /** A batch lies in one entry, so its commands have one time, and no gap such as a skipped command leaves. */
    private boolean moveTo(final long sequence, final long timeNs)
    {
        final boolean isAfterGap = nextSequence != 0 && sequence != nextSequence;
        if ((isAfterGap || timeNs != heldTimeNs) && !releaseOrphans(0))
        {
            return false;
        }
        if (isAfterGap)
        {
            resumeAfter(sequence - 1);
        }
        return true;
    }

    private Kind kindOf(
        final long sequence, final boolean isTagged, final DirectBuffer buffer, final int offset, final int length)
    {
        if (StoredBatch.isPayload(buffer, offset, length))
        {
            // Without all its placeholders, its records would take the sequences of other commands.
            return sequence - StoredBatch.count(buffer, offset) >= lastOther ? Kind.BATCH : Kind.RECORD;
        }
        if (LargeRecord.ofStub(sequence, buffer, offset, length) != null)
        {
            return Kind.STUB;
        }
        if (!isTagged && LargeRecord.isFragment(buffer, offset, length))
        {
            return Kind.FRAGMENT;
        }
        return !isTagged && TransactionTag.isMarker(buffer, offset, length) ? Kind.MARKER : Kind.RECORD;
    }

    /** Passes the oldest empty commands on, until at most {@code kept} are held. */
    private boolean releaseOrphans(final long kept)
    {
        while (heldCount > kept)
        {
            item.tag = null;
            item.count = 1;
            if (!pass(Kind.RECORD, firstHeld(), heldTimeNs, EMPTY, 0, 0))
            {
                return false;
            }
            lastOther = firstHeld();
            heldCount--;
        }
        return true;
    }

    private boolean pass(
        final Kind kind, final long sequence, final long timeNs, final DirectBuffer buffer, final int offset,
        final int length)
    {
        item.kind = kind;
        item.sequence = sequence;
        item.timeNs = timeNs;
        item.buffer = buffer;
        item.offset = offset;
        item.length = length;
        return handler.onItem(item);
    }
}
