// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.List;

/** What the {@link Ledger} knows about one record that a writer has sent. */
final class Entry
{
    static final long NOT_YET = Long.MAX_VALUE;

    final String id;
    /** Ends with a slash if the record is in some of the logs that begin with it. */
    final String log;
    final long sentNs;
    /** See {@link Write#key}. */
    String key = "";
    /** See {@link Write#needs}. */
    String needs = "";
    /** All writes of the record's transaction. */
    List<Entry> transaction = List.of(this);
    /** When the record was first acknowledged, delivered, or found by an audit. From then on it must exist. */
    long confirmedNs = NOT_YET;
    long acknowledgedNs = NOT_YET;
    /** The start time of the latest audit that found the record. */
    long foundNs = Long.MIN_VALUE;
    /** Whether the writer got a response that the record was not written. */
    boolean isRefused;
    /** The end of the first check that began after the record was sent. From then on, its outcome is final. */
    long settledNs = NOT_YET;
    /** Whether the record is gone, and an operator's command announced that loss. */
    boolean isLost;
    /** Whether the report of a recovery says that the record may be missing from its transaction. */
    boolean isReportedMissing;
    /** The time of the cut at which a restore or recovery has lost the record. */
    long rolledBackNs = NOT_YET;

    Entry(final String id, final String log, final long sentNs)
    {
        this.id = id;
        this.log = log;
        this.sentNs = sentNs;
    }

    void confirm(final long timeNs)
    {
        transaction.forEach(each -> each.confirmedNs = Math.min(each.confirmedNs, timeNs));
    }

    boolean isAcknowledged()
    {
        return acknowledgedNs != NOT_YET;
    }

    boolean isDueAt(final long timeNs)
    {
        return confirmedNs < timeNs && !isLost;
    }

    @Override
    public String toString()
    {
        return id + " (" + log + ")";
    }
}
