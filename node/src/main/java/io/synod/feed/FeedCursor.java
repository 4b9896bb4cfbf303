// SPDX-License-Identifier: Apache-2.0
package io.synod.feed;

import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.Entry;

/**
 * A {@link LogCursor} that yields the batches of a {@link Selection}.
 * <p>
 * With a filter, a batch starts at the client's position, and ends with the next entry that has a match. So every
 * member builds the same batch for a position. If there is no match, the client gets a skip from time to time.
 */
final class FeedCursor
{
    /** How much of the log one turn may read without finding a match. */
    private static final int SCAN_BYTES = 256 << 10;
    private static final int ENTRY_COST = 256;
    private static final long SKIP_INTERVAL_NS = 10_000_000L;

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

    void beginTurn(final long now)
    {
        nowNs = now;
        scannedBytes = 0;
    }

    /** Whether this turn has passed entries without a match. */
    boolean hasScanned()
    {
        return scannedBytes > 0;
    }

    /** Reads the next batch, without moving past it. */
    boolean read(final long decidedThrough, final Entry into)
    {
        if (selection.filter() != null)
        {
            return readFiltered(decidedThrough, into);
        }
        final boolean isRead = log.read(decidedThrough, into);
        if (isRead && !selection.readsPacked() && BatchDescriptor.isPacked(into))
        {
            rewriter.unpack(into);
        }
        return isRead;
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
        final boolean isDue = nowNs - movedNs >= SKIP_INTERVAL_NS || isTruncated() || isDamaged();
        isAtSkip |= !isAtMatch && isDue && log.nextSequence() > nextSequence;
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
