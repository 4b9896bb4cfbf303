// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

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

    OpResult(final MessageReader in)
    {
        succeeded = in.readBoolean();
        hasMore = in.readBoolean();
        count = in.readLong();
        keys = List.copyOf(in.readList(MIN_LENGTH, KeyValue::read));
        results = List.copyOf(in.readList(MIN_LENGTH, OpResult::new));
    }

    /** False if the step was a nested transaction with a false condition, or an {@link Op#add} that failed. */
    public boolean succeeded()
    {
        return succeeded;
    }

    /** The number of keys that a delete removed, or that a read found. */
    public long count()
    {
        return count;
    }

    /** Whether the range has more keys than {@link #keys}. */
    public boolean hasMore()
    {
        return hasMore;
    }

    /** The keys that a read found, or the keys and previous values for a step with {@code returningOld()}. */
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
}
