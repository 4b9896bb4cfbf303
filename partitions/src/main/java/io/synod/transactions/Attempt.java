// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.codec.FieldWriter;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Store;
import io.synod.transactions.protocol.Footprint;
import io.synod.transactions.protocol.KeyWrite;
import io.synod.transactions.protocol.ReadMark;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/** One run of a transaction's function: it notes what the function reads, and buffers what it writes. */
final class Attempt implements AsyncTransaction
{
    /** The attempt whose function this thread is running, if any. */
    private static final ThreadLocal<Attempt> CURRENT = new ThreadLocal<>();

    private final StoreClient client;
    private final long lostLogs;
    private final List<ReadMark> marks = new ArrayList<>();
    private final NavigableMap<byte[], KeyWrite> writes = new TreeMap<>(Arrays::compareUnsigned);
    private final Queue<CompletableFuture<?>> reading = new ArrayDeque<>(4);
    private long length;
    private long keysRead;
    /** Set if a read has failed or a limit was exceeded. It decides the attempt even if the function catches it. */
    private RuntimeException failure;
    /** A span that stayed locked for as long as a read may wait. */
    private Span blocked;
    private volatile boolean isOver;

    Attempt(final StoreClient client)
    {
        this.client = client;
        lostLogs = client.lostLogs();
    }

    /** Returns whether the caller is part of a transaction's function. */
    static boolean isInFunction()
    {
        final Attempt current = CURRENT.get();
        return current != null && !current.isOver;
    }

    /** Runs the function, or a step that continues it. */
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

    /** A log that was created again reuses revisions, so it cannot validate what was read from its predecessor. */
    boolean isOutdated()
    {
        return lostLogs != client.lostLogs();
    }

    static byte[] checked(final byte[] key)
    {
        if (Objects.requireNonNull(key, "key must not be null").length == 0 || key.length > Store.MAX_KEY_LENGTH)
        {
            throw new IllegalArgumentException(
                "a key has " + key.length + " bytes, but must have from 1 to " + Store.MAX_KEY_LENGTH);
        }
        return key.clone();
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
        final KeyWrite before = writes.put(write.key(), write);
        grow(write.length() - (before == null ? 0 : before.length()), 0);
    }

    private void checkOpen()
    {
        if (failure != null)
        {
            throw failure;
        }
        if (isOver)
        {
            throw new SynodException(Reason.MISUSE, "the transaction has ended: use it only inside its function");
        }
    }

    private void grow(final int bytes, final int keys)
    {
        length += bytes;
        keysRead += keys;
        if (length > PartitionedStore.MAX_TRANSACTION_LENGTH || keysRead > PartitionedStore.MAX_KEYS_READ)
        {
            failure = new TransactionAbortedException(Reason.TOO_LONG, (keysRead > PartitionedStore.MAX_KEYS_READ ?
                "it reads more than MAX_KEYS_READ, " + PartitionedStore.MAX_KEYS_READ + " keys" :
                "it exceeds MAX_TRANSACTION_LENGTH, " + PartitionedStore.MAX_TRANSACTION_LENGTH + " bytes") +
                ": divide it into smaller transactions", null);
            throw failure;
        }
    }

    @Override
    public CompletableFuture<Optional<KeyValue>> get(final byte[] key)
    {
        final Span span = Span.of(checked(key));
        synchronized (this)
        {
            checkOpen();
            final KeyWrite own = writes.get(key);
            if (own != null)
            {
                return CompletableFuture.completedFuture(Optional.ofNullable(own.value()).map(value -> valueOf(own)));
            }
        }
        return read(span, 1).thenApply(found -> found.isEmpty() ? Optional.empty() : Optional.of(found.get(0)));
    }

    private static KeyValue valueOf(final KeyWrite own)
    {
        return KeyValue.of(own.key().clone(), own.value().clone(), 0, 0, 0);
    }

    @Override
    public CompletableFuture<List<KeyValue>> list(final KeyRange range, final int mostKeys)
    {
        if (mostKeys < 1)
        {
            throw new IllegalArgumentException("mostKeys=" + mostKeys + " must be >= 1");
        }
        final Span span = new Span(range.fromKey().clone(), range.limitKey() == null ? null : range.limitKey().clone());
        if (span.from().length > Store.MAX_KEY_LENGTH + 1 ||
            span.length() - span.from().length > Store.MAX_KEY_LENGTH + 1)
        {
            throw new IllegalArgumentException("a bound of the range is longer than a key can be");
        }
        if (!Span.isBelow(span.from(), span.limit()))
        {
            return CompletableFuture.completedFuture(List.of());
        }
        final List<KeyWrite> own;
        synchronized (this)
        {
            own = writes.tailMap(span.from()).values().stream().takeWhile(write -> span.has(write.key())).toList();
        }
        // Each of the transaction's own deletes may hide one stored key.
        final long deletes = own.stream().filter(write -> write.value() == null).count();
        return read(span, (int)Math.min(Integer.MAX_VALUE, mostKeys + deletes))
            .thenApply(stored -> overlay(stored, own, mostKeys));
    }

    private static List<KeyValue> overlay(final List<KeyValue> stored, final List<KeyWrite> own, final int mostKeys)
    {
        if (own.isEmpty())
        {
            return Collections.unmodifiableList(stored);
        }
        final Map<byte[], KeyValue> merged = new TreeMap<>(Arrays::compareUnsigned);
        stored.forEach(found -> merged.put(found.keyBytes(), found));
        own.forEach(write -> merged.compute(write.key(), (key, old) -> write.value() == null ? null : valueOf(write)));
        return merged.values().stream().limit(mostKeys).toList();
    }

    @SuppressWarnings({"FutureReturnValueIgnored", "CollectionUndefinedEquality"})
    private CompletableFuture<List<KeyValue>> read(final Span span, final int mostKeys)
    {
        final CompletableFuture<List<KeyValue>> result = new CompletableFuture<>();
        synchronized (this)
        {
            checkOpen();
            reading.add(result);
        }
        StoreClient.repeat(new Scan(span, mostKeys)::next).whenComplete((found, thrown) ->
        {
            if (thrown != null)
            {
                fail(TransactionRun.aborted(thrown));
                return;
            }
            synchronized (this)
            {
                reading.remove(result);
            }
            asFunction(() -> result.complete(found));
        });
        return result;
    }

    /** Reads a span page by page, and from partition to partition. */
    private final class Scan
    {
        private final List<KeyValue> found = new ArrayList<>();
        private final int mostKeys;
        private Span rest;

        private Scan(final Span span, final int mostKeys)
        {
            this.mostKeys = mostKeys;
            rest = span;
        }

        private CompletableFuture<List<KeyValue>> next(final int tries)
        {
            synchronized (Attempt.this)
            {
                checkOpen();
            }
            final PartitionLink link = client.linkOf(rest.from());
            final FieldWriter query = Wire.begin(Wire.READ);
            rest.write(query);
            return link.query(query.putInt(mostKeys - found.size()), () -> isOver).thenCompose(response ->
                response.verdict() == Verdict.MOVED ?
                client.onMoved(link, tries, () -> isOver).thenApply(learned -> null) :
                CompletableFuture.completedFuture(onPage(response) ? found : null));
        }

        private boolean onPage(final PartitionLink.Response response)
        {
            final ReadMark mark = note(response, rest);
            client.onServed(mark.span());
            found.addAll(response.body().getAll(in ->
                KeyValue.of(in.getBytes(), in.getBytes(), in.getLong(), in.getLong(), in.getLong())));
            final byte[] end = mark.span().limit();
            rest = new Span(end, rest.limit());
            return end == null || !Span.isBelow(end, rest.limit()) || found.size() >= mostKeys;
        }
    }

    private synchronized ReadMark note(final PartitionLink.Response response, final Span span)
    {
        checkOpen();
        if (response.verdict() != Verdict.OK)
        {
            blocked = span;
            throw new SynodException(Reason.REJECTED, "another transaction holds a lock, so this one starts again");
        }
        final ReadMark mark = ReadMark.read(response.body());
        marks.add(mark);
        grow(mark.length(), mark.count());
        return mark;
    }

    /** Fails the reads in flight, and all later calls. */
    void fail(final RuntimeException why)
    {
        final List<CompletableFuture<?>> waiting;
        final RuntimeException first;
        synchronized (this)
        {
            // What happens to a read that the function did not wait for has no bearing on the transaction.
            failure = failure == null && !isOver ? why : failure;
            first = failure == null ? why : failure;
            isOver = true;
            waiting = List.copyOf(reading);
            reading.clear();
        }
        waiting.forEach(read -> read.completeExceptionally(first));
    }

    /** Ends the attempt, and returns its failure or null. The reads and writes do not change afterwards. */
    synchronized RuntimeException end(final boolean keepsWrites)
    {
        isOver = true;
        if (!keepsWrites)
        {
            writes.clear();
        }
        return failure;
    }

    synchronized boolean wasBlocked()
    {
        return blocked != null;
    }

    synchronized boolean isReadOnly()
    {
        return writes.isEmpty();
    }

    synchronized int readCount()
    {
        return marks.size();
    }

    synchronized Footprint footprint()
    {
        return new Footprint(Stream.concat(marks.stream().map(ReadMark::span), Stream.ofNullable(blocked)).toList(),
            writes.keySet().stream().map(Span::of).toList());
    }

    /** Returns the parts in the order of their partitions; null if a split has divided a span since it was read. */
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
        writes.values().forEach(write -> partOf(write.key(), parts).writes().add(write));
        return new ArrayList<>(parts.values());
    }

    private TxnPart partOf(final byte[] key, final Map<Integer, TxnPart> parts)
    {
        return parts.computeIfAbsent(
            client.linkOf(key).number, number -> new TxnPart(number, new ArrayList<>(), new ArrayList<>()));
    }
}
