// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.reading;

import java.util.HashMap;
import java.util.Map;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.spi.EmptyRunHandler;
import io.synod.topics.format.TransactionTag;

/**
 * Finds the markers of transactions with a second subscription, which reads ahead of a reader. It remembers the other
 * markers that it passes, up to a limit, so that it usually reads each command once. It never blocks.
 */
final class Lookahead implements EmptyRunHandler, AutoCloseable
{
    static final int MAX_MARKERS = 4096;

    private static final int POLL_LIMIT = 256;
    /** Bounds the work of one search step, because the reader's thread may serve others too. */
    private static final int MAX_POLLS = 64;
    /** It is cheaper to pass this many commands than to open another subscription. */
    private static final int MAX_PASSED = 1024;
    private static final long NONE = Long.MAX_VALUE;

    private final PartitionSource source;
    /** Whether the next marker after the reader is a commit, by tag. */
    private final Map<TransactionTag, Boolean> outcomes = new HashMap<>();
    private Subscription subscription;
    private TransactionTag wanted;
    private long wantedAfter;
    /** The first marker that was passed and is not in {@link #outcomes}. */
    private long forgottenFrom = NONE;

    Lookahead(final PartitionSource source)
    {
        this.source = source;
    }

    /** Whether the transaction at the reader's position is committed; null if that is not known yet. */
    Boolean isCommitted(final TransactionTag tag)
    {
        return outcomes.get(tag);
    }

    /** Starts to search for the marker of the tagged command with this sequence. */
    void begin(final TransactionTag tag, final long sequence)
    {
        wanted = tag;
        wantedAfter = sequence;
        if (subscription == null || forgottenFrom != NONE || subscription.nextSequence() < sequence - MAX_PASSED)
        {
            restartAt(Math.max(sequence + 1, forgottenFrom == NONE ? 0 : forgottenFrom));
        }
    }

    private void restartAt(final long sequence)
    {
        close();
        forgottenFrom = NONE;
        subscription = source.subscribe(sequence, this);
    }

    boolean isSearching()
    {
        return wanted != null;
    }

    /** Continues the search. Throws {@link LogTruncatedException} if retention may have deleted the marker. */
    void search()
    {
        if (subscription == null)
        {
            // Subscribing has thrown.
            restartAt(wantedAfter + 1);
        }
        try
        {
            int polls = 0;
            while (wanted != null && polls < MAX_POLLS && subscription.poll(POLL_LIMIT) > 0)
            {
                polls++;
            }
        }
        catch (final LogTruncatedException ex)
        {
            if (ex.firstSequence() > wantedAfter + 1)
            {
                throw new LogTruncatedException(wantedAfter, ex.firstSequence());
            }
            restartAt(wantedAfter + 1);
        }
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (sequence <= wantedAfter || !TransactionTag.isMarker(buffer, offset, length))
        {
            return;
        }
        final TransactionTag tag = TransactionTag.read(buffer, offset);
        if (tag.equals(wanted))
        {
            wanted = null;
        }
        else if (forgottenFrom != NONE || outcomes.size() >= MAX_MARKERS || outcomes.containsKey(tag))
        {
            forgottenFrom = Math.min(forgottenFrom, sequence);
            return;
        }
        outcomes.put(tag, TransactionTag.isCommit(buffer, offset));
    }

    @Override
    public int onEmptyRun(final long firstSequence, final int count, final long timeNs)
    {
        return count;
    }

    /** Notes that the reader has passed a marker. */
    void onPassed(final TransactionTag tag)
    {
        outcomes.remove(tag);
    }

    /** Closes the subscription if the reader has left it far behind. */
    void onReaderAt(final long sequence)
    {
        if (subscription != null && subscription.nextSequence() < sequence - MAX_PASSED)
        {
            close();
            forgottenFrom = NONE;
        }
    }

    /** Not null during a search. */
    Subscription subscription()
    {
        return subscription;
    }

    @Override
    public void close()
    {
        CloseHelper.close(subscription);
        subscription = null;
    }
}
