// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.codec.FieldReader;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Store;
import io.synod.transactions.protocol.ReadMark;
import io.synod.transactions.protocol.Span;

/**
 * Base class for the reads of a transaction attempt or a snapshot. It fetches spans (key ranges) page by page, and
 * rejects all calls after the first failure.
 */
abstract class Reads implements AsyncTransactionReads
{
    /** The keys of one reply, and the part of the wanted span that they cover. */
    record Page(ReadMark mark, List<KeyValue> keys)
    {
        static Page read(final FieldReader body)
        {
            return new Page(ReadMark.read(body),
                body.readAll(in ->
                KeyValue.of(in.readBytes(), in.readBytes(), in.readLong(), in.readLong(), in.readLong())));
        }
    }

    private final Queue<CompletableFuture<?>> reading = new ArrayDeque<>(4);
    /** The first failed read or exceeded limit. It decides the outcome even if the function catches it. */
    private RuntimeException failure;
    private volatile boolean isOver;

    /** Reads the first or last keys of a span from one partition. A null result means that the caller must retry. */
    abstract CompletableFuture<Page> readPage(Span span, int mostKeys, boolean isReverse, int tries);

    abstract CompletableFuture<List<KeyValue>> list(Span span, int mostKeys, boolean isReverse);

    /** Completes a read's future, which resumes the user's function. */
    void deliver(final CompletableFuture<List<KeyValue>> read, final List<KeyValue> found)
    {
        read.complete(found);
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

    /** Copies and checks a range; null if it is empty. */
    static Span spanOf(final KeyRange range)
    {
        Objects.requireNonNull(range, "range must not be null");
        final Span span = new Span(range.fromKey(), range.limitKey());
        if (span.from().length > Store.MAX_KEY_LENGTH + 1 ||
            span.length() - span.from().length > Store.MAX_KEY_LENGTH + 1)
        {
            throw new IllegalArgumentException("a bound of the range is longer than a key can be");
        }
        return Span.isBelow(span.from(), span.limit()) ? span : null;
    }

    @Override
    public final CompletableFuture<List<KeyValue>> list(final KeyRange range, final int mostKeys)
    {
        return list(range, mostKeys, false);
    }

    @Override
    public final CompletableFuture<List<KeyValue>> listReverse(final KeyRange range, final int mostKeys)
    {
        return list(range, mostKeys, true);
    }

    private CompletableFuture<List<KeyValue>> list(final KeyRange range, final int mostKeys, final boolean isReverse)
    {
        if (mostKeys < 1)
        {
            throw new IllegalArgumentException("mostKeys=" + mostKeys + " must be >= 1");
        }
        final Span span = spanOf(range);
        return span == null ? CompletableFuture.completedFuture(List.of()) : list(span, mostKeys, isReverse);
    }

    /** Reads one or more spans, which must be disjoint and in ascending order. */
    @SuppressWarnings({"FutureReturnValueIgnored", "CollectionUndefinedEquality"})
    final CompletableFuture<List<KeyValue>> read(final List<Span> spans, final int mostKeys, final boolean isReverse)
    {
        final CompletableFuture<List<KeyValue>> result = new CompletableFuture<>();
        synchronized (this)
        {
            checkOpen();
            reading.add(result);
        }
        StoreClient.repeat(new Scan(spans, mostKeys, isReverse)::next).whenComplete((found, thrown) ->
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
            deliver(result, found);
        });
        return result;
    }

    /** Reads spans page by page, and from partition to partition. */
    private final class Scan
    {
        private final List<KeyValue> found = new ArrayList<>();
        private final Deque<Span> later;
        private final int mostKeys;
        private final boolean isReverse;
        private Span rest;

        private Scan(final List<Span> spans, final int mostKeys, final boolean isReverse)
        {
            later = new ArrayDeque<>(spans);
            this.mostKeys = mostKeys;
            this.isReverse = isReverse;
            rest = nextSpan();
        }

        private Span nextSpan()
        {
            return isReverse ? later.pollLast() : later.pollFirst();
        }

        private CompletableFuture<List<KeyValue>> next(final int tries)
        {
            checkOpen();
            return readPage(rest, mostKeys - found.size(), isReverse, tries)
                .thenApply(page -> page != null && onPage(page) ? Collections.unmodifiableList(found) : null);
        }

        private boolean onPage(final Page page)
        {
            found.addAll(page.keys);
            rest = isReverse ? rest.before(page.mark.span()) : rest.after(page.mark.span());
            rest = rest == null ? nextSpan() : rest;
            return rest == null || found.size() >= mostKeys;
        }
    }

    final boolean isOver()
    {
        return isOver;
    }

    final synchronized void checkOpen()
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

    /** Makes all later calls fail, and returns the failure. */
    final synchronized RuntimeException setFailure(final RuntimeException why)
    {
        failure = why;
        return why;
    }

    /** Fails the reads in flight, and all later calls. */
    final void fail(final RuntimeException why)
    {
        final List<CompletableFuture<?>> waiting;
        final RuntimeException first;
        synchronized (this)
        {
            // A read that the function did not wait for cannot fail the transaction.
            failure = failure == null && !isOver ? why : failure;
            first = failure == null ? why : failure;
            isOver = true;
            waiting = List.copyOf(reading);
            reading.clear();
        }
        waiting.forEach(read -> read.completeExceptionally(first));
    }

    /** Rejects all later calls, and returns the failure or null. */
    final synchronized RuntimeException end()
    {
        isOver = true;
        return failure;
    }
}
