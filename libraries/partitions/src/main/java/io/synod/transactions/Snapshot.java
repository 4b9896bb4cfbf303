// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions;

import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.synod.failure.Reason;
import io.synod.store.KeyValue;
import io.synod.support.Causes;
import io.synod.support.FieldWriter;
import io.synod.transactions.protocol.ReadPoint;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/**
 * The reads of an open snapshot. Each key is read from the partition that owned it when the snapshot was opened, even
 * after a split.
 */
final class Snapshot extends Reads
{
    /** One partition's key range, and the state of the partition that the snapshot sees. */
    record Part(PartitionLink link, int lostLogs, Span span, ReadPoint point)
    {
    }

    private final StoreClient client;
    private final NavigableMap<byte[], Part> parts = new TreeMap<>(Arrays::compareUnsigned);

    Snapshot(final StoreClient client, final List<Part> parts)
    {
        this.client = client;
        parts.forEach(part -> this.parts.put(part.span.from(), part));
    }

    @Override
    public CompletableFuture<Optional<KeyValue>> get(final byte[] key)
    {
        return list(Span.of(checked(key)), 1, false).thenApply(found -> found.stream().findFirst());
    }

    @Override
    CompletableFuture<List<KeyValue>> list(final Span span, final int mostKeys, final boolean isReverse)
    {
        return read(List.of(span), mostKeys, isReverse);
    }

    @Override
    CompletableFuture<Page> readPage(final Span span, final int mostKeys, final boolean isReverse, final int tries)
    {
        final Part part = (!isReverse ? parts.floorEntry(span.from()) :
            span.limit() == null ? parts.lastEntry() : parts.lowerEntry(span.limit())).getValue();
        final FieldWriter query = Wire.begin(Wire.READ_AT);
        span.within(part.span).write(query);
        part.point.write(query.writeInt(mostKeys).writeBoolean(isReverse));
        return client.retrying(part.link.query(query, this::isOver), tries, this::isOver)
            .handle((response, thrown) ->
            {
                if (thrown != null && !Causes.hasReason(thrown, Reason.NO_SUCH_LOG) &&
                    !Causes.hasReason(thrown, Reason.CLUSTER_REPLACED))
                {
                    throw TransactionRun.aborted(thrown);
                }
                if (thrown != null || part.link.lostLogs() != part.lostLogs)
                {
                    throw replaced(part, Causes.unwrap(thrown));
                }
                return response == null ? null : pageOf(response, part);
            });
    }

    private static Page pageOf(final PartitionLink.Response response, final Part part)
    {
        if (response.verdict() == Verdict.RESTORED)
        {
            throw replaced(part, null);
        }
        if (response.verdict() != Verdict.OK)
        {
            throw new TransactionAbortedException(Reason.TRUNCATED, part.link.name + " no longer has the history " +
                "that this snapshot read needs, because it was too old or too large, or another member now " +
                "serves it: read again, and faster or in smaller ranges (PartitionedStore.withHistory and the " +
                "members' -Xmx limit the history)", null);
        }
        return Page.read(response.body());
    }

    private static TransactionAbortedException replaced(final Part part, final Throwable cause)
    {
        return new TransactionAbortedException(Reason.CLUSTER_REPLACED,
            part.link.name + " was restored or dropped during this snapshot read: read again", cause);
    }
}
