// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.reading;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.topics.compaction.CompactedReader;
import io.synod.topics.compaction.Scan;

/**
 * Reads the records of a partition into a {@link RecordSink}: from the journal, or from the pages of a compacted
 * partition where the journal no longer has them. It never blocks, and only one thread may use or close it.
 * <p>
 * A poll either advances or changes between journal and pages, never both. So when the {@link PartitionSource} is asked
 * to open one of them, the cursor's owner has already seen the position.
 */
public final class PartitionCursor implements AutoCloseable
{
    private final PartitionSource source;
    private final Isolation isolation;
    private final RecordSink sink;
    /** Exactly one of this and {@link #pages} is null. */
    private JournalWalk journal;
    private CompactedReader pages;

    public PartitionCursor(
        final PartitionSource source, final long sequence, final Isolation isolation, final RecordSink sink)
    {
        this.source = source;
        this.isolation = isolation;
        this.sink = sink;
        open(sequence, 0);
    }

    /** Continues at a sequence. The journal is known to lack what precedes {@code truncatedBefore}. */
    private void open(final long sequence, final long truncatedBefore)
    {
        final long journalStart = source.isCompacted() ? Math.max(truncatedBefore, source.journalStart()) : 0;
        final AutoCloseable previous = pages == null ? journal : pages;
        if (sequence < journalStart)
        {
            pages = source.openPages(sequence, journalStart, this::onCompacted);
            journal = null;
        }
        else
        {
            journal = new JournalWalk(source, sequence, isolation, sink);
            pages = null;
        }
        CloseHelper.close(previous);
    }

    /**
     * Reads up to {@code limit} commands that have arrived. It also throws what the sink, a {@link Subscription} or a
     * {@link CompactedReader} throws.
     *
     * @throws LogTruncatedException if retention has deleted the next record.
     */
    public Progress poll(final int limit)
    {
        return pages == null ? pollJournal(limit) : pollPages(limit);
    }

    private Progress pollJournal(final int limit)
    {
        final long from = nextSequence();
        try
        {
            return journal.poll(limit);
        }
        catch (final LogTruncatedException ex)
        {
            if (!source.isCompacted())
            {
                throw ex;
            }
            if (nextSequence() == from)
            {
                open(from, ex.firstSequence());
            }
            return Progress.MORE;
        }
    }

    private Progress pollPages(final int limit)
    {
        if (pages.isDone())
        {
            open(pages.nextSequence(), 0);
            return Progress.MORE;
        }
        try
        {
            return pages.poll(limit) == limit || pages.isDone() ? Progress.MORE : Progress.WAITING;
        }
        catch (final Declined ex)
        {
            return Progress.DECLINED;
        }
    }

    private void onCompacted(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (!sink.onRecord(sequence, timeNs, buffer, offset, length))
        {
            throw Declined.INSTANCE;
        }
    }

    /** Notes an end that the partition has had. The sink gets any empty commands that wait there for a payload. */
    public void onEnd(final long endSequence)
    {
        if (journal != null)
        {
            journal.onEnd(endSequence);
        }
    }

    /** The position. It stays before a batch until the sink has taken the payload. */
    public long nextSequence()
    {
        return pages == null ? journal.nextSequence() : pages.nextSequence();
    }

    /** The sequence after the empty commands that wait for a payload; the position if there are none. */
    public long receivedLimit()
    {
        return pages == null ? journal.receivedLimit() : pages.nextSequence();
    }

    public boolean isInBatch()
    {
        return pages == null && journal.isInBatch();
    }

    public boolean isInPages()
    {
        return pages != null;
    }

    /** Returns a reader's {@linkplain Scan token} after a poll, given its position and token before that poll. */
    public long tokenAfter(final long from, final long token)
    {
        if (pages != null)
        {
            return pages.cleanThrough();
        }
        // In the journal, any later record may replace one that was read.
        return nextSequence() > from ? Math.min(from, token) : token;
    }

    /** Whether a reader of committed records waits for a transaction that has no marker below this sequence. */
    public boolean isHeldThrough(final long endSequence)
    {
        return isolation == Isolation.COMMITTED &&
            (pages == null ? journal.isHeldThrough(endSequence) : pages.isHeldThrough(endSequence));
    }

    /** What to wait for after {@link Progress#WAITING}; null while a large record waits for memory. */
    public Subscription awaited()
    {
        return pages == null ? journal.awaited() : pages;
    }

    /** About how much memory the cursor has, or has requested, for pages or a large record. */
    public long heldBytes()
    {
        return pages == null ? journal.heldBytes() : pages.heldBytes();
    }

    /** Whether the cursor or its log was closed. */
    public boolean isClosed()
    {
        return pages == null ? journal.isClosed() : pages.isClosed();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(journal, pages);
    }
}
