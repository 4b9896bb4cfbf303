// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.CommandHandler;
import io.synod.Consistency;
import io.synod.LogPosition;
import io.synod.LogTruncatedException;
import io.synod.OrderedLog;
import io.synod.PositionException;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.spi.UnnamedSubscription;
import io.synod.support.Causes;
import io.synod.topics.compaction.CompactedPage.Part;

/**
 * Reads the records of a compacted partition from its state machine, where the journal no longer has them. The handler
 * gets each committed record as one command, and sequences have gaps. The reader holds one page, and requests the next
 * in advance. It never blocks, and only the polling thread may close it.
 * <p>
 * A poll throws {@link LogTruncatedException} if the topic's retention has deleted the next record, and {@link
 * TombstonesRemovedException} if the reader may have missed a deletion. Later polls throw them again.
 */
public final class CompactedReader implements UnnamedSubscription
{
    /** The start for the oldest record that retention has kept. */
    public static final long BEGINNING = 0;
    public static final int MAX_PAGE_BYTES = 512 << 10;

    private static final long FIRST_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long MAX_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /**
     * How a reader works.
     *
     * @param isStrict     asked when the reader may have missed a tombstone: whether that is an error.
     * @param hasMemory    whether the reader may request a page now.
     * @param isNewAtFirst whether a start at the partition's first sequence means that the reader has no values. A
     *                     Kafka consumer has no other way to say so.
     */
    public record Settings(
        int pageBytes, BooleanSupplier isStrict, BooleanSupplier hasMemory, NanoClock clock, boolean isNewAtFirst)
    {
        /** For a reader that looks for single records, and keeps no values. */
        public static Settings forSearch(final int pageBytes)
        {
            return new Settings(pageBytes, () -> false, () -> true, SystemNanoClock.INSTANCE, false);
        }
    }

    private final OrderedLog log;
    private final Settings settings;
    private final long limitSequence;
    private final CommandHandler handler;
    private final Queue<Part> records = new ArrayDeque<>();
    private final boolean isFromBeginning;
    /** The position to verify before the first page. */
    private LogPosition anchor;
    private LocalPages local = LocalPages.NONE;
    private boolean includesUncommitted;
    private boolean hasPage;
    private long nextSequence;
    private long cleanThrough;
    private long recordBytes;
    /** The record whose first {@link #askedByte} bytes have arrived, or null. */
    private byte[] divided;
    private long askedSequence;
    private int askedByte;
    private CompletableFuture<CompactedPage> request;
    /** Whether a replica has failed the last query, as with a damaged file, or has rejected the start. */
    private boolean asksLeader;
    /** The delay before the next request, from {@link #delayedAtNs} on; 0 while pages advance. */
    private long delayNs;
    private long delayedAtNs;
    /** The partition's end at which the last page has met an open transaction, or 0. */
    private long heldThrough;
    private boolean isClosed;
    private volatile Thread waiter;

    /**
     * Creates a reader.
     *
     * @param limitSequence the reader is {@linkplain #isDone done} with the page that reaches this sequence. The
     *                      partition must have all earlier ones.
     * @param cleanThrough  the reader's {@linkplain Scan token}.
     */
    public CompactedReader(
        final OrderedLog log, final Settings settings, final long fromSequence, final long limitSequence,
        final long cleanThrough, final CommandHandler handler)
    {
        this.log = log;
        this.settings = settings;
        this.limitSequence = limitSequence;
        this.cleanThrough = cleanThrough;
        this.handler = handler;
        isFromBeginning = fromSequence == BEGINNING;
        nextSequence = Math.max(1, fromSequence);
        askedSequence = nextSequence;
        anchor = LogPosition.ofSequence(nextSequence);
    }

    /** Makes polls throw {@link PositionException} if a restore has replaced records before this start. */
    public void verify(final LogPosition start)
    {
        anchor = start;
    }

    /** Makes the reader deliver the records of open and aborted transactions too, so that it waits for none. */
    public CompactedReader includeUncommitted()
    {
        includesUncommitted = true;
        return this;
    }

    /** Makes the reader try this member's replica before each query. */
    public CompactedReader prefer(final LocalPages pages)
    {
        local = pages;
        return this;
    }

    @Override
    public int poll(final int limit)
    {
        int count = 0;
        while (count < limit && !isClosed && (!records.isEmpty() || takePage()))
        {
            final Part record = records.peek();
            if (record != null)
            {
                deliver(record);
                count++;
            }
        }
        return count;
    }

    private void deliver(final Part record)
    {
        handler.onCommand(record.sequence(), record.timeNs(), 0, new UnsafeBuffer(record.bytes()), 0, record.length());
        records.remove();
        recordBytes -= record.length() + CompactedPage.PART_OVERHEAD;
        nextSequence = records.isEmpty() ? askedSequence : record.sequence() + 1;
    }

    private boolean takePage()
    {
        requestIfDue();
        final CompactedPage page = request != null && request.isDone() ? response() : null;
        if (page == null)
        {
            return false;
        }
        final RuntimeException objection = objectionTo(page);
        if (objection != null && (hasPage || asksLeader))
        {
            throw objection;
        }
        request = null;
        if (objection != null)
        {
            // Each replica applies the retention separately, and clients get the partition's start from the leader.
            asksLeader = true;
            requestIfDue();
            return false;
        }
        accept(page);
        requestIfDue();
        return true;
    }

    private void requestIfDue()
    {
        // A divided record has its memory already. If it waited for more, readers could wait for each other.
        if (request == null && wantsPage() && remainingDelayNs() == 0 &&
            (divided != null || settings.hasMemory.getAsBoolean()))
        {
            request = hasPage ? load() : CompactedSearch.check(log, anchor).thenCompose(valid -> load());
            final Future<?> unused = request.whenComplete((page, ex) -> LockSupport.unpark(waiter));
        }
    }

    /** This and {@link #query} may run on another thread. The fields that they read do not change during a request. */
    private CompletableFuture<CompactedPage> load()
    {
        if (asksLeader || includesUncommitted || askedByte > 0)
        {
            return query();
        }
        return local.read(askedSequence, settings.pageBytes)
            .thenCompose(page -> page.map(CompletableFuture::completedFuture).orElseGet(this::query));
    }

    private CompletableFuture<CompactedPage> query()
    {
        final byte[] query = includesUncommitted ?
            CompactedPage.uncommittedQuery(askedSequence, askedByte, settings.pageBytes) :
            CompactedPage.query(askedSequence, askedByte, settings.pageBytes);
        return log.queryAsync(query, asksLeader ? Consistency.LINEARIZABLE : Consistency.atLeast(askedSequence))
            .thenApply(CompactedPage::decode);
    }

    private boolean wantsPage()
    {
        return askedSequence < limitSequence || askedByte > 0;
    }

    private long remainingDelayNs()
    {
        return delayNs == 0 ? 0 : Math.max(0, delayNs - (settings.clock.nanoTime() - delayedAtNs));
    }

    private void delay()
    {
        delayNs = Math.min(MAX_DELAY_NS, Math.max(FIRST_DELAY_NS, 2 * delayNs));
        delayedAtNs = settings.clock.nanoTime();
    }

    /** Returns null if the request has failed, and will be repeated. */
    private CompactedPage response()
    {
        try
        {
            return request.join();
        }
        catch (final CompletionException ex)
        {
            final Throwable cause = Causes.unwrapAll(ex);
            final Reason reason = Causes.reasonOf(cause);
            final boolean isOneReplica = reason == Reason.QUERY_FAILED && !asksLeader;
            request = null;
            asksLeader ^= reason == Reason.QUERY_FAILED;
            delay();
            if (isOneReplica || reason.isTransient() || cause instanceof RejectedExecutionException)
            {
                return null;
            }
            throw cause instanceof PositionException invalid ? invalid : new SynodException(
                reason, "cannot read the compacted records of '" + log.logName() + "': " + cause.getMessage(), cause);
        }
    }

    /** Returns why the reader cannot continue with a page; null if it can. */
    private RuntimeException objectionTo(final CompactedPage page)
    {
        if (page.firstSequence() > askedSequence && (hasPage || !isFromBeginning))
        {
            return new LogTruncatedException(askedSequence, page.firstSequence());
        }
        if (!hasPage && askedSequence <= page.firstSequence() && (isFromBeginning || settings.isNewAtFirst))
        {
            cleanThrough = Scan.NEW;
        }
        return page.horizon() >= askedSequence && page.horizon() > cleanThrough && settings.isStrict.getAsBoolean() ?
            new TombstonesRemovedException(askedSequence, page.horizon()) : null;
    }

    private void accept(final CompactedPage page)
    {
        hasPage = true;
        page.records().forEach(this::add);
        if (!page.records().isEmpty())
        {
            cleanThrough = Math.min(cleanThrough, Math.max(page.cleanedThrough(), page.records().get(0).sequence()));
        }
        if (page.nextSequence() == askedSequence && page.nextByte() == askedByte)
        {
            delay();
        }
        else
        {
            delayNs = 0;
        }
        askedSequence = page.nextSequence();
        askedByte = page.nextByte();
        divided = askedByte == 0 ? null : divided;
        heldThrough = page.isHeld() ? page.endSequence() : 0;
        nextSequence = records.isEmpty() ? askedSequence : nextSequence;
    }

    private void add(final Part part)
    {
        if (part.isWhole())
        {
            records.add(part);
            recordBytes += part.length() + CompactedPage.PART_OVERHEAD;
            return;
        }
        if (part.fromByte() == 0)
        {
            divided = new byte[part.length()];
        }
        else if (part.sequence() != askedSequence || part.fromByte() != askedByte || part.length() != divided.length)
        {
            throw new SynodException(Reason.UNDECODABLE, "'" + log.logName() + "' has sent a part of record " +
                part.sequence() + " that was not requested");
        }
        System.arraycopy(part.bytes(), 0, divided, part.fromByte(), part.bytes().length);
        if (part.isLast())
        {
            add(new Part(part.sequence(), part.timeNs(), part.length(), 0, divided));
        }
    }

    /** Whether all records up to the limit are delivered. A subscription can continue at {@link #nextSequence}. */
    public boolean isDone()
    {
        return records.isEmpty() && !wantsPage();
    }

    /** The {@linkplain Scan token}, which covers the records that are buffered too. */
    public long cleanThrough()
    {
        return cleanThrough;
    }

    /** Whether the next record belongs to a transaction that has no marker below this sequence. */
    public boolean isHeldThrough(final long endSequence)
    {
        return records.isEmpty() && heldThrough >= endSequence;
    }

    /** About how much memory the reader has, and has requested. */
    public long heldBytes()
    {
        return recordBytes + (divided == null ? 0 : divided.length) + (request == null ? 0 : settings.pageBytes);
    }

    @Override
    public long beginWait(final long nowNs)
    {
        waiter = Thread.currentThread();
        if (!records.isEmpty() || !wantsPage())
        {
            return 0;
        }
        if (request != null)
        {
            return request.isDone() ? 0 : Long.MAX_VALUE;
        }
        return Math.max(remainingDelayNs(), settings.hasMemory.getAsBoolean() ? 0 : FIRST_DELAY_NS);
    }

    @Override
    public void endWait()
    {
        waiter = null;
    }

    @Override
    public long nextSequence()
    {
        return nextSequence;
    }

    @Override
    public boolean isClosed()
    {
        return isClosed;
    }

    @Override
    public void close()
    {
        isClosed = true;
    }
}
