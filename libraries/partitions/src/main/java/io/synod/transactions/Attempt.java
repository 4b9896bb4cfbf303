// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.KeyAdd;
import io.synod.transactions.protocol.KeyWrite;
import io.synod.transactions.protocol.ReadMark;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/** One execution of a transaction's function. It records the function's reads, and buffers its writes. */
final class Attempt extends Reads implements AsyncTransaction
{
    /** The attempt whose function this thread is running, if any. */
    private static final ThreadLocal<Attempt> CURRENT = new ThreadLocal<>();
    /** The overhead in bytes when a range delete is divided at a partition boundary, not counting the boundary key. */
    private static final int PIECE_LENGTH = 5 * Integer.BYTES;

    private final StoreClient client;
    private final long lostLogs;
    private final List<ReadMark> marks = new ArrayList<>();
    private final WriteBuffer buffer = new WriteBuffer();
    private long marksLength;
    private long keysRead;
    /** The key range of a read that timed out waiting for another transaction's lock; null if there is none. */
    private Span blocked;

    Attempt(final StoreClient client)
    {
        this.client = client;
        lostLogs = client.lostLogs();
    }

    /** Returns whether this thread is running a transaction's function. */
    static boolean isInFunction()
    {
        final Attempt current = CURRENT.get();
        return current != null && !current.isOver();
    }

    /** Runs the function, or a callback that continues it, with this attempt as the thread's current one. */
    <V> V asFunction(final Supplier<V> step)
    {
        final Attempt outer = CURRENT.get();
        CURRENT.set(this);
        try
        {
            return step.get();
        }
        finally
        {
            CURRENT.set(outer);
        }
    }

    /**
     * Whether a partition's log was dropped or restored during this attempt. The new log reuses revisions, so the
     * attempt's reads cannot be validated.
     */
    boolean isOutdated()
    {
        return lostLogs != client.lostLogs();
    }

    @Override
    public void put(final byte[] key, final byte[] value)
    {
        write(new KeyWrite(checked(key), Objects.requireNonNull(value, "value must not be null").clone()));
    }

    @Override
    public void delete(final byte[] key)
    {
        write(new KeyWrite(checked(key), null));
    }

    private synchronized void write(final KeyWrite write)
    {
        checkOpen();
        buffer.write(write);
        checkLimits();
    }

    @Override
    public synchronized void delete(final KeyRange range)
    {
        final Span span = spanOf(range);
        checkOpen();
        if (span != null)
        {
            buffer.clear(span);
            checkLimits();
        }
    }

    @Override
    public synchronized void add(final byte[] key, final long delta)
    {
        final KeyAdd add = new KeyAdd(checked(key), delta);
        checkOpen();
        buffer.add(add);
        checkLimits();
    }

    private void checkLimits()
    {
        if (marksLength + buffer.length() > PartitionedStore.MAX_TRANSACTION_LENGTH ||
            keysRead > PartitionedStore.MAX_KEYS_READ)
        {
            throw setFailure(tooLong());
        }
    }

    private TransactionAbortedException tooLong()
    {
        return new TransactionAbortedException(Reason.TOO_LONG, (keysRead > PartitionedStore.MAX_KEYS_READ ?
            "it reads more than MAX_KEYS_READ, " + PartitionedStore.MAX_KEYS_READ + " keys" :
            "it exceeds MAX_TRANSACTION_LENGTH, " + PartitionedStore.MAX_TRANSACTION_LENGTH + " bytes") +
            ": divide it into smaller transactions" + (buffer.isEmpty() ? ", or use readSnapshot" : ""), null);
    }

    @Override
    public CompletableFuture<Optional<KeyValue>> get(final byte[] key)
    {
        final Span span = Span.of(checked(key));
        synchronized (this)
        {
            checkOpen();
            final KeyWrite own = buffer.known(key);
            if (own != null)
            {
                return CompletableFuture.completedFuture(Optional.ofNullable(WriteBuffer.valueOf(own)));
            }
        }
        return list(span, 1, false).thenApply(found -> found.isEmpty() ? Optional.empty() : Optional.of(found.get(0)));
    }

    @Override
    CompletableFuture<List<KeyValue>> list(final Span span, final int mostKeys, final boolean isReverse)
    {
        final List<Span> stored;
        final UnaryOperator<List<KeyValue>> overlay;
        final int needed;
        synchronized (this)
        {
            checkOpen();
            stored = buffer.uncleared(span);
            overlay = buffer.overlay(span, mostKeys, isReverse);
            needed = (int)Math.min(Integer.MAX_VALUE, mostKeys + buffer.deletesIn(span));
        }
        return stored.isEmpty() ? CompletableFuture.completedFuture(overlay.apply(List.of())) :
            read(stored, needed, isReverse).thenApply(overlay);
    }

    @Override
    void deliver(final CompletableFuture<List<KeyValue>> read, final List<KeyValue> found)
    {
        asFunction(() -> read.complete(found));
    }

    @Override
    CompletableFuture<Page> readPage(final Span span, final int mostKeys, final boolean isReverse, final int tries)
    {
        final PartitionLink link = isReverse ? client.linkOfLast(span) : client.linkOf(span.from());
        final FieldWriter query = Wire.begin(isReverse ? Wire.READ_BACK : Wire.READ);
        span.write(query);
        query.writeInt(mostKeys);
        return link.query(query, this::isOver)
            .thenCompose(response -> response.verdict() == Verdict.MOVED ?
                client.onMoved(link, tries, this::isOver).thenApply(learned -> null) :
                CompletableFuture.completedFuture(recordRead(response, span)));
    }

    private synchronized Page recordRead(final PartitionLink.Response response, final Span span)
    {
        checkOpen();
        if (response.verdict() != Verdict.OK)
        {
            blocked = span;
            throw new SynodException(Reason.REJECTED, "another transaction holds a lock, so this one starts again");
        }
        final Page page = Page.read(response.body());
        marks.add(page.mark());
        marksLength += page.mark().length();
        keysRead += page.mark().count();
        checkLimits();
        client.onServed(page.mark().span());
        return page;
    }

    /** Ends the attempt, and returns its failure or null. The reads and writes do not change afterwards. */
    synchronized RuntimeException end(final boolean keepsWrites)
    {
        if (!keepsWrites)
        {
            buffer.discard();
        }
        return end();
    }

    synchronized boolean wasBlocked()
    {
        return blocked != null;
    }

    synchronized boolean isReadOnly()
    {
        return buffer.isEmpty();
    }

    synchronized int readCount()
    {
        return marks.size();
    }

    synchronized Footprint footprint()
    {
        return new Footprint(Stream.concat(marks.stream().map(ReadMark::span), Stream.ofNullable(blocked)).toList(),
            Stream.concat(buffer.writes().stream().map(write -> Span.of(write.key())), buffer.clears().stream())
                .toList(),
            buffer.adds().stream().map(add -> Span.of(add.key())).toList());
    }

    /**
     * Divides the reads and writes into one part per partition, ordered by partition number. Returns null if a key
     * range that the attempt has read now lies in several partitions, because its partition was split.
     */
    synchronized List<TxnPart> parts()
    {
        final Map<Integer, TxnPart> parts = new TreeMap<>();
        for (final ReadMark mark : marks)
        {
            if (!client.isInOnePartition(mark.span()))
            {
                return null;
            }
            partOf(mark.span().from(), parts).reads().add(mark);
        }
        buffer.writes().forEach(write -> partOf(write.key(), parts).writes().add(write));
        buffer.adds().forEach(add -> partOf(add.key(), parts).adds().add(add));
        long length = marksLength + buffer.length();
        for (final Span clear : buffer.clears())
        {
            final List<Span> pieces = client.divide(clear);
            pieces.forEach(piece -> partOf(piece.from(), parts).clears().add(piece));
            length += pieces.stream().skip(1).mapToLong(piece -> 2L * piece.from().length + PIECE_LENGTH).sum();
        }
        if (length > PartitionedStore.MAX_TRANSACTION_LENGTH)
        {
            throw tooLong();
        }
        return new ArrayList<>(parts.values());
    }

    private TxnPart partOf(final byte[] key, final Map<Integer, TxnPart> parts)
    {
        return parts.computeIfAbsent(
            client.linkOf(key).number, number ->
            new TxnPart(number, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
    }
}
