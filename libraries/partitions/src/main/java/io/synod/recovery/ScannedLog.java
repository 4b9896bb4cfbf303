// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.util.Set;
import java.util.concurrent.TimeUnit;

import org.agrona.DirectBuffer;

import io.synod.recovery.copy.LogCopy;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.UnmarkedTransactions;

/** What the retained commands of a surviving log show about times and about Kafka's transactions. */
final class ScannedLog
{
    /** How much the times of different logs and gateways may differ. */
    static final long SKEW_MS = 1000;

    final LogCopy copy;
    /** No truncated command is later than this; 0 if none is truncated. */
    final long truncatedMs;

    private final UnmarkedTransactions unmarked = new UnmarkedTransactions();
    private long firstSequence;
    private long firstMs = Long.MAX_VALUE;
    private long lastMs;
    private boolean hasMarkers;

    ScannedLog(final LogCopy copy)
    {
        this.copy = copy;
        firstSequence = copy.lastSequence() + 1;
        truncatedMs = TimeUnit.NANOSECONDS.toMillis(copy.read(this::onCommand));
    }

    private void onCommand(
        final long sequence, final long timeNs, final long sessionId, final DirectBuffer buffer, final int offset,
        final int length)
    {
        unmarked.onCommand(sequence, timeNs, sessionId, buffer, offset, length);
        hasMarkers |= TransactionTag.isMarker(buffer, offset, length);
        lastMs = TimeUnit.NANOSECONDS.toMillis(timeNs);
        firstMs = Math.min(firstMs, lastMs);
        firstSequence = Math.min(firstSequence, sequence);
    }

    /** The transactions that have records here, and no marker. */
    Set<TransactionTag> unmarked()
    {
        return unmarked.found().keySet();
    }

    boolean hasMarkers()
    {
        return hasMarkers;
    }

    boolean retains(final long sequence)
    {
        return sequence >= firstSequence;
    }

    /** The copy has all commands that the log got before this time. */
    long completeBeforeMs()
    {
        return Math.max(lastMs, truncatedMs) - SKEW_MS;
    }

    /** Whether the log's oldest records are known to be from before a time. */
    boolean beginsBefore(final long timeMs)
    {
        return (truncatedMs > 0 ? truncatedMs : firstMs) - SKEW_MS < timeMs;
    }
}
