// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.ByteArrayOutputStream;
import java.util.Map;
import java.util.TreeMap;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Reads pages from any replicas, as the design prescribes, and checks each against the {@link History}. */
final class CheckedReader
{
    /** The sequence of each key's value. */
    final Map<String, Long> values = new TreeMap<>();
    long nextSequence;
    int nextByte;
    int delivered;

    private final History history;
    private final CleanerSettings settings;
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
    private long fromSequence;
    private long cleanThrough;

    CheckedReader(final History history, final CleanerSettings settings, final long fromSequence)
    {
        this.history = history;
        this.settings = settings;
        this.fromSequence = fromSequence;
        nextSequence = fromSequence;
        cleanThrough = fromSequence == 1 ? Long.MAX_VALUE : 0;
    }

    /** Returns false if the reader has finished: with the right values at the replica's end, or with an error. */
    boolean accept(final CompactedPage page, final long nowNs)
    {
        checkNumbers(page, nowNs);
        final boolean isNew = nextSequence == 1 && cleanThrough == Long.MAX_VALUE;
        final boolean hasError = !isNew && nextSequence < page.firstSequence() ||
            page.horizon() >= nextSequence && page.horizon() > cleanThrough;
        fromSequence = isNew ? page.firstSequence() : fromSequence;
        cleanThrough = Math.min(cleanThrough, page.cleanedThrough());
        long next = Math.max(nextSequence, page.firstSequence());
        for (final CompactedPage.Part part : page.records())
        {
            assertTrue(part.sequence() >= next, "sequences ascend");
            checkGap(next, part.sequence(), page, nowNs);
            onPart(part, page);
            next = part.sequence() + (part.isLast() ? 1 : 0);
        }
        assertTrue(page.nextSequence() >= next, "a page ends after its records");
        checkGap(next, page.nextSequence(), page, nowNs);
        assertTrue(page.isHeld() || page.nextSequence() > nextSequence || page.nextByte() > nextByte ||
            nextSequence >= page.endSequence(), "a page advances");
        assertTrue(!page.isHeld() || history.records.get(page.nextSequence()).isOpenBefore(page.endSequence()),
            "only an open transaction holds a page");
        nextSequence = page.nextSequence();
        nextByte = page.nextByte();
        if (!hasError && nextSequence == page.endSequence() && nextSequence == history.endSequence())
        {
            assertEquals(history.latest(fromSequence, nextSequence), values, "a reader ends with the latest values");
            return false;
        }
        return !hasError;
    }

    private void checkNumbers(final CompactedPage page, final long nowNs)
    {
        assertTrue(
            page.cleanedThrough() < history.stableBefore(page.endSequence()), "open transactions stop the cleaner");
        assertTrue(page.horizon() == 0 || history.firstCleanedNs(page.horizon()) + settings.tombstoneNs() <= nowNs,
            "a tombstone stays for delete.retention.ms after its first cleaning");
        assertTrue(page.firstSequence() == 1 || settings.retentionBytes() != CleanerSettings.NEVER ||
            history.command(page.firstSequence() - 1).timeNs() + settings.retentionNs() <= nowNs,
            "retention deletes only expired records");
    }

    private void onPart(final CompactedPage.Part part, final CompactedPage page)
    {
        final History.Stored stored = history.records.get(part.sequence());
        assertTrue(stored != null && stored.isCommitted() && !stored.isOpenBefore(page.endSequence()),
            "a page has only committed records");
        assertEquals(part.sequence() == nextSequence ? nextByte : 0, part.fromByte(), "parts are consecutive");
        if (part.fromByte() == 0)
        {
            assertTrue(history.successorOf(stored).filter(next -> next.sequence() <= page.cleanedThrough()).isEmpty(),
                "nothing up to cleanedThrough replaces a record");
            parts.reset();
        }
        parts.writeBytes(part.bytes());
        if (part.isLast())
        {
            assertArrayEquals(stored.bytes(), parts.toByteArray(), "a record keeps its sequence and its bytes");
            assertEquals(stored.timeNs(), part.timeNs(), "a record keeps its time");
            delivered++;
            if (stored.key() != null)
            {
                values.compute(stored.key(), (key, old) -> stored.isTombstone() ? null : stored.sequence());
            }
        }
    }

    private void checkGap(final long from, final long limit, final CompactedPage page, final long nowNs)
    {
        for (final History.Stored missing : history.records.subMap(from, limit).values())
        {
            assertFalse(missing.isOpenBefore(page.endSequence()), "a page stops at an open transaction");
            final boolean isReplaced = history.successorOf(missing).filter(next ->
                next.sequence() < history.stableBefore(page.endSequence()) &&
                (settings.minLagNs() == 0 || next.timeNs() + settings.minLagNs() <= nowNs)).isPresent();
            assertTrue(
                !missing.isCommitted() || isReplaced || missing.isTombstone() && missing.sequence() <= page.horizon(),
                () -> "record " + missing.sequence() + " is lost");
        }
    }
}
