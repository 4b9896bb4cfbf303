// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import io.synod.store.KeyRange;
import io.synod.store.KeyValue;

/** Reads the next page of a range when the previous one is used up. */
final class PagedKeys extends Spliterators.AbstractSpliterator<KeyValue>
{
    private static final int PAGE_KEYS = 512;

    private final TransactionReads reads;
    /** The part of the range that has not been read; null after the last page. */
    private KeyRange rest;
    private List<KeyValue> page = List.of();
    private int next;

    private PagedKeys(final TransactionReads reads, final KeyRange range)
    {
        super(Long.MAX_VALUE, Spliterator.ORDERED | Spliterator.NONNULL);
        this.reads = reads;
        rest = range;
    }

    static Stream<KeyValue> stream(final TransactionReads reads, final KeyRange range)
    {
        return StreamSupport.stream(new PagedKeys(reads, range), false);
    }

    @Override
    public boolean tryAdvance(final Consumer<? super KeyValue> action)
    {
        if (next == page.size() && rest != null)
        {
            page = reads.list(rest, PAGE_KEYS);
            next = 0;
            rest = page.size() < PAGE_KEYS ? null : rest.after(page.get(PAGE_KEYS - 1).keyBytes());
        }
        if (next == page.size())
        {
            return false;
        }
        action.accept(page.get(next++));
        return true;
    }
}
