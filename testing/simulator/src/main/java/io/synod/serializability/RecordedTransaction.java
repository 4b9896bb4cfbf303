// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * One transaction, as observed by its client. All timestamps in a history must come from the same clock.
 *
 * @param client    any number; used only in messages.
 * @param startedAt a timestamp taken before the transaction's first access.
 * @param endedAt   a timestamp taken after the client learned of the commit; ignored for other outcomes.
 * @param outcome   what the client knows about the outcome.
 * @param accesses  the reads and writes, in order. The results of reads are ignored unless the transaction committed.
 */
public record RecordedTransaction(long client, long startedAt, long endedAt, Outcome outcome, List<Access> accesses)
{
    /** What a client knows about the outcome of a transaction. */
    public enum Outcome
    {
        /** The transaction took effect. */
        COMMITTED,
        /** The transaction did not take effect, and never will. */
        ABORTED,
        /** The transaction may take effect at any time after its start, or not at all. */
        UNKNOWN
    }

    /**
     * Keeps a copy of the list. Rejects a committed transaction that ends before it starts, or has a read without a
     * result.
     */
    public RecordedTransaction
    {
        Objects.requireNonNull(outcome, "outcome");
        accesses = List.copyOf(accesses);
        if (outcome == Outcome.COMMITTED && endedAt < startedAt)
        {
            throw new IllegalArgumentException("client " + client + ", " + accesses + ": endedAt " + endedAt +
                " is before startedAt " + startedAt + "; take both from one clock");
        }
        if (outcome == Outcome.COMMITTED && accesses.stream().anyMatch(RecordedTransaction::lacksResult))
        {
            throw new IllegalArgumentException("client " + client + ", " + accesses +
                ": a committed read has no result; record what Access.runAll returned, not the plan");
        }
    }

    private static boolean lacksResult(final Access access)
    {
        return access instanceof Access.Read read && read.result() == null ||
            access instanceof Access.ReadRange range && range.result() == null;
    }

    @Override
    public String toString()
    {
        return "client " + client + ", " + outcome.name().toLowerCase(Locale.ROOT) + ", from " + startedAt +
            (outcome == Outcome.COMMITTED ? " to " + endedAt : "") + ": " + accesses;
    }
}
