// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.reading;

import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.LogTruncatedException;
import io.synod.Subscription;
import io.synod.spi.EmptyRunHandler;
import io.synod.topics.format.PartitionDecoder;
import io.synod.topics.format.PartitionItem;
import io.synod.topics.format.TransactionTag;

/**
 * The part of a {@link PartitionCursor} that reads the journal. It buffers nothing. Where an item needs a later marker
 * or earlier fragments, it leaves the item in its subscription until a second subscription has found them.
 */
final class JournalWalk implements EmptyRunHandler, AutoCloseable
{
    private final PartitionSource source;
    private final Isolation isolation;
    private final RecordSink sink;
    private final PartitionDecoder decoder = new PartitionDecoder(this::onItem);
    private final Lookahead lookahead;
    private final Subscription commands;
    /** The transaction at which the current poll has stopped, because its outcome is unknown; otherwise null. */
    private TransactionTag undecided;
    /** Not null while the next command is the stub of a wanted record. */
    private FragmentReader large;

    JournalWalk(final PartitionSource source, final long sequence, final Isolation isolation, final RecordSink sink)
    {
        this.source = source;
        this.isolation = isolation;
        this.sink = sink;
        lookahead = new Lookahead(source);
        commands = source.resume(sequence, this);
    }

    Progress poll(final int limit)
    {
        try
        {
            return read(limit);
        }
        catch (final LogTruncatedException ex)
        {
            throw isInBatch() ? new LogTruncatedException(nextSequence(), ex.firstSequence()) : ex;
        }
    }

    private Progress read(final int limit)
    {
        long left = limit;
        while (left > 0 && !commands.isClosed() && findsOutcome() && loadsLarge())
        {
            final long before = commands.nextSequence();
            try
            {
                left -= commands.poll((int)left);
                lookahead.onReaderAt(commands.nextSequence());
                break;
            }
            catch (final Declined ex)
            {
                if (undecided == null && !isLoading())
                {
                    return Progress.DECLINED;
                }
                left -= commands.nextSequence() - before;
            }
        }
        return left > 0 ? Progress.WAITING : Progress.MORE;
    }

    private boolean findsOutcome()
    {
        final TransactionTag tag = undecided;
        if (tag != null)
        {
            undecided = null;
            lookahead.begin(tag, commands.nextSequence());
        }
        if (lookahead.isSearching())
        {
            lookahead.search();
        }
        return !lookahead.isSearching();
    }

    private boolean loadsLarge()
    {
        if (large != null && large.poll() && large.truncation() != null)
        {
            if (source.isCompacted())
            {
                // The pages have the record, unless another one has replaced it.
                throw large.truncation();
            }
            sink.onLargeDeleted(large.truncation());
        }
        return !isLoading();
    }

    @Override
    public void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        if (!decoder.offer(sequence, timeNs, buffer, offset, length))
        {
            throw Declined.INSTANCE;
        }
    }

    @Override
    public int onEmptyRun(final long firstSequence, final int count, final long timeNs)
    {
        final int taken = decoder.offerEmpty(firstSequence, count, timeNs);
        if (taken == 0)
        {
            throw Declined.INSTANCE;
        }
        return taken;
    }

    private boolean onItem(final PartitionItem item)
    {
        if (item.tag() == null || item.kind() == PartitionItem.Kind.MARKER || isolation == Isolation.UNCOMMITTED)
        {
            return deliver(item);
        }
        final Boolean isCommitted = lookahead.isCommitted(item.tag());
        return isCommitted == null ? awaitMarker(item) : isCommitted ? deliver(item) : skip(item);
    }

    private boolean awaitMarker(final PartitionItem item)
    {
        undecided = item.tag();
        return false;
    }

    private boolean skip(final PartitionItem item)
    {
        sink.onSkipped(item.sequence(), item.timeNs());
        return true;
    }

    private boolean deliver(final PartitionItem item)
    {
        return switch (item.kind())
        {
            case RECORD -> sink.onRecord(item.sequence(), item.timeNs(), item.buffer(), item.offset(), item.length());
            case BATCH ->
                sink.onBatch(item.sequence(), item.timeNs(), item.count(), item.buffer(), item.offset(), item.length());
            case FRAGMENT -> skip(item);
            case STUB -> large == null ? beginLarge(item) : deliverLarge(item);
            case MARKER -> deliverMarker(item);
        };
    }

    private boolean deliverMarker(final PartitionItem marker)
    {
        final boolean isTaken = sink.onMarker(marker.sequence(), marker.timeNs(), marker.isCommit());
        if (isTaken)
        {
            lookahead.onPassed(marker.tag());
        }
        return isTaken;
    }

    private boolean beginLarge(final PartitionItem item)
    {
        if (!sink.wantsLarge(item.sequence(), item.timeNs(), item.stub()))
        {
            return skip(item);
        }
        large = new FragmentReader(source, item.stub(), item.sequence());
        return false;
    }

    private boolean deliverLarge(final PartitionItem item)
    {
        final byte[] command = large.command();
        final boolean isTaken = large.truncation() != null ? skip(item) :
            sink.onRecord(item.sequence(), item.timeNs(), new UnsafeBuffer(command), 0, command.length);
        if (isTaken)
        {
            large.close();
            large = null;
        }
        return isTaken;
    }

    private boolean isLoading()
    {
        return large != null && !large.isDone();
    }

    void onEnd(final long endSequence)
    {
        decoder.onEnd(endSequence);
    }

    /** Whether empty commands wait for the payload of their batch. */
    boolean isInBatch()
    {
        return decoder.heldCount() > 0;
    }

    long nextSequence()
    {
        return isInBatch() ? decoder.firstHeld() : commands.nextSequence();
    }

    long receivedLimit()
    {
        return commands.nextSequence();
    }

    boolean isHeldThrough(final long endSequence)
    {
        return isSearching() && lookahead.subscription().nextSequence() >= endSequence;
    }

    private boolean isSearching()
    {
        return lookahead.isSearching() && lookahead.subscription() != null;
    }

    Subscription awaited()
    {
        return isLoading() ? large.subscription() : isSearching() ? lookahead.subscription() : commands;
    }

    long heldBytes()
    {
        return large == null ? 0 : large.heldBytes();
    }

    boolean isClosed()
    {
        return commands.isClosed() || (awaited() != null && awaited().isClosed());
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(commands, lookahead, large);
    }
}
