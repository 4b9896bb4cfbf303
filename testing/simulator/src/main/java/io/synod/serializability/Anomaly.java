// SPDX-License-Identifier: Apache-2.0
package io.synod.serializability;

import java.util.List;

/**
 * Evidence that a history is not serializable. The names G0, G1a and so on are from Adya, "Weak Consistency", 1999.
 *
 * @param kind          what went wrong.
 * @param needsRealTime whether the evidence relies on one transaction ending before another started. Such an anomaly
 *                      violates strict serializability only.
 * @param transactions the transactions involved; in a cycle, each must precede the next, and the last must precede the
 *     first.
 * @param description   a readable explanation.
 */
public record Anomaly(Kind kind, boolean needsRealTime, List<RecordedTransaction> transactions, String description)
{
    /** The kinds of anomalies. */
    public enum Kind
    {
        /** A cycle of transactions that overwrote each other. */
        G0("G0 (write cycle)"),
        /** A committed transaction read what an aborted one wrote. */
        G1A("G1a (aborted read)"),
        /** A committed transaction read a version that its writer went on to change. */
        G1B("G1b (intermediate read)"),
        /** A cycle of transactions that read or overwrote each other's writes. */
        G1C("G1c (circular information flow)"),
        /** A cycle in which exactly one transaction missed the next one's write: read skew, or a stale read. */
        G_SINGLE("G-single (read skew)"),
        /** A cycle in which several transactions missed the next one's write: write skew, or a phantom. */
        G2("G2 (write skew)"),
        /** Two committed transactions read the same version of a key, and both wrote the key. */
        LOST_UPDATE("Lost update"),
        /** A read contradicts the writes of its own transaction. */
        INTERNAL("Internal inconsistency"),
        /** No single order of the appends to a list explains its reads. */
        INCOMPATIBLE_ORDER("Incompatible order"),
        /** A list contains an element twice. */
        DUPLICATE("Duplicate element"),
        /** A read returned something that was never written, or a key outside its range. */
        GARBAGE("Garbage read"),
        /** Every order of the writes to registers leads to a cycle, but no single cycle occurs in all orders. */
        NO_SERIAL_ORDER("No serial order");

        private final String title;

        Kind(final String title)
        {
            this.title = title;
        }

        /** Returns the usual name, such as "G1a (aborted read)". */
        @Override
        public String toString()
        {
            return title;
        }
    }

    /** Keeps a copy of the list. */
    public Anomaly
    {
        transactions = List.copyOf(transactions);
    }

    /** Returns the description. */
    @Override
    public String toString()
    {
        return description;
    }
}
