// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The result of one step of a transaction. */
public final class OpResult
{
    private static final int MIN_LENGTH = 8;

    private final boolean succeeded;
    private final long count;
    private final boolean hasMore;
    private final List<KeyValue> keys;
    private final List<OpResult> results;

    private OpResult(
        final boolean succeeded,
        final long count,
        final boolean hasMore,
        final List<KeyValue> keys,
        final List<OpResult> results)
    {
        this.succeeded = succeeded;
        this.count = count;
        this.hasMore = hasMore;
        this.keys = keys;
        this.results = results;
    }

    /** False if the step was a nested transaction whose conditions did not hold, or an {@link Op#add} that failed. */
    public boolean succeeded()
    {
        return succeeded;
    }

    /** The number of keys that were deleted, or that are in the range. */
    public long count()
    {
        return count;
    }

    /** Whether the range has more keys than {@link #keys}. */
    public boolean hasMore()
    {
        return hasMore;
    }

    /** The keys that were read, or the previous ones if the step was told to return them. */
    public List<KeyValue> keys()
    {
        return keys;
    }

    /** The first of {@link #keys}. */
    public Optional<KeyValue> key()
    {
        return keys.stream().findFirst();
    }

    /** The results of the steps of a nested transaction, in order. */
    public List<OpResult> results()
    {
        return results;
    }

    static OpResult read(final MessageReader in)
    {
        final boolean succeeded = in.readBoolean();
        final boolean hasMore = in.readBoolean();
        final long count = in.readLong();
        final List<KeyValue> keys = new ArrayList<>();
        for (int left = in.readCount(MIN_LENGTH); left > 0; left--)
        {
            keys.add(KeyValue.read(in));
        }
        final List<OpResult> results = new ArrayList<>();
        for (int left = in.readCount(MIN_LENGTH); left > 0; left--)
        {
            results.add(read(in));
        }
        return new OpResult(succeeded, count, hasMore, List.copyOf(keys), List.copyOf(results));
    }
}
