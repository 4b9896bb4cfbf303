// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;

/**
 * A {@link LogCursor} that yields the batches of a {@link Selection}.
 * <p>
 * With a filter, a batch starts at the client's position, and ends with the next entry that has a match. So every
 * member builds the same batch for a position. If there is no match, the client gets a skip from time to time.
 * <p>
 * Without a filter, a batch is an entry, less the commands that the client already has.
 */
final class FeedCursor
{
    /** How much of the log one turn may read without finding a match. */
    private static final int SCAN_BYTES = 256 << 10;
    private static final int ENTRY_COST = 256;

    private final LogCursor log;
    private final BatchRewriter rewriter;
    private final Selection selection;
    /** The first sequence of the next batch. With a filter, {@link #log} may be further. */
    private long nextSequence;
    /**
     * What the last read has yielded. It must yield the same until {@link #moveTo}, because a batch is sent in parts.
     */
    private boolean isAtMatch;
    private boolean isAtSkip;
    /** The time of the last entry that had no match. */
    private long passedTimeNs;
    private int scannedBytes;
    private boolean isAtEnd;
    /** The start of the current entry that is not sent, in bytes and in commands. */
    private int droppedLength;
    private int droppedCount;
    private long skipIntervalNs;
    private long nowNs;
    private long movedNs = Long.MIN_VALUE / 2;

    FeedCursor(
        final EntryReader reader, final BatchRewriter rewriter, final Selection selection, final long fromSequence)
    {
        this.rewriter = rewriter;
        this.selection = selection;
        log = new LogCursor(reader);
        log.seek(fromSequence);
        nextSequence = fromSequence;
    }

    /** A skip follows the previous batch no sooner than after {@code intervalNs}. */
    void beginTurn(final long now, final long intervalNs)
    {
        nowNs = now;
        skipIntervalNs = intervalNs;
        scannedBytes = 0;
        isAtEnd = false;
    }

    /** Whether this turn has reached the end of the log. */
    boolean isAtEnd()
    {
        return isAtEnd;
    }

    /** Whether the client's position lags behind this cursor, so that a skip will fall due. */
    boolean owesSkip()
    {
        return log.nextSequence() > nextSequence;
    }

    boolean isFiltered()
    {
        return selection.filter() != null;
    }

    /** How much of the log this turn has passed without a match. */
    int scannedBytes()
    {
        return scannedBytes;
    }

    /** Reads the next batch, without moving past it. */
    boolean read(final long decidedThrough, final Entry into)
    {
        final boolean isRead = isFiltered() ? readFiltered(decidedThrough, into) : readAll(decidedThrough, into);
        isAtEnd = !isRead && scannedBytes < SCAN_BYTES && !isTruncated() && !isDamaged();
        return isRead;
    }

    private boolean readAll(final long decidedThrough, final Entry into)
    {
        if (!log.read(decidedThrough, into))
        {
            return false;
        }
        if (!selection.readsPacked() && BatchDescriptor.isPacked(into))
        {
            rewriter.unpack(into);
        }
        if (into.firstSequence() < nextSequence)
        {
            dropEarlierCommands(into);
        }
        return true;
    }

    /** A subscription that starts or resumes within a long entry must not wait for the commands before its position. */
    private void dropEarlierCommands(final Entry entry)
    {
        int at = entry.offset() + droppedLength;
        while (entry.firstSequence() + droppedCount + BatchDescriptor.commandsAt(entry.buffer(), at) <= nextSequence)
        {
            droppedCount += BatchDescriptor.commandsAt(entry.buffer(), at);
            at += BatchDescriptor.storedLength(entry.buffer(), at);
        }
        droppedLength = at - entry.offset();
        entry.firstSequence(entry.firstSequence() + droppedCount).commandCount(entry.commandCount() - droppedCount)
            .body(entry.buffer(), at, entry.length() - droppedLength);
    }

    private boolean readFiltered(final long decidedThrough, final Entry into)
    {
        while (!isAtSkip && scannedBytes < SCAN_BYTES && log.read(decidedThrough, into))
        {
            isAtMatch = rewriter.select(this, into, nextSequence, log.nextSequence(), selection.filter());
            if (isAtMatch)
            {
                return true;
            }
            scannedBytes += ENTRY_COST + into.length();
            passedTimeNs = into.timeNs();
            log.moveTo(into.nextSequence());
        }
        final boolean isDue = nowNs - movedNs >= skipIntervalNs || isTruncated() || isDamaged();
        isAtSkip |= !isAtMatch && isDue && owesSkip();
        if (isAtSkip)
        {
            rewriter.skip(into, nextSequence, log.nextSequence(), passedTimeNs);
        }
        return isAtSkip;
    }

    /** Moves past the batch that was read last, which ends before this sequence. */
    void moveTo(final long sequence)
    {
        if (!isAtSkip)
        {
            log.moveTo(sequence);
        }
        nextSequence = sequence;
        movedNs = nowNs;
        droppedLength = 0;
        droppedCount = 0;
        isAtMatch = false;
        isAtSkip = false;
    }

    long nextSequence()
    {
        return nextSequence;
    }

    boolean isTruncated()
    {
        return log.isTruncated();
    }

    boolean isDamaged()
    {
        return log.isDamaged();
    }

    long firstSequence()
    {
        return log.firstSequence();
    }
}
