// SPDX-License-Identifier: Apache-2.0
package io.synod.store;

import java.util.Arrays;
import java.util.List;

import io.synod.ReplicatedStateMachine;
import io.synod.store.engine.Keyspace;
import io.synod.store.engine.Version;
import io.synod.support.FieldWriter;

/** Serves reads on a member. Scans the keys or their changes, and writes as many as fit into the response. */
final class Reader
{
    /** The most keys or changes that one query scans, so that it does not delay commands. */
    static final int MAX_SCANNED = 1 << 12;
    /** Changes are sent in pages of about this length, so that the first ones arrive soon. */
    private static final int PAGE_LENGTH = 64 << 10;
    /** The page length for a lagging watcher. With short pages, it might never catch up with the writers. */
    private static final int LONG_PAGE_LENGTH = 512 << 10;
    /**
     * A watch's query that waits for a change is run repeatedly, and each time scans all changes since the watcher's
     * position. Once it has to skip more than this many changes to unwatched keys, it returns an empty page, which
     * moves the position past them.
     */
    private static final int MAX_RESCANNED = 1 << 8;
    /** Space that a query's response reserves for the key from which to continue. */
    private static final int RESERVED = 5 << 10;

    /** The most bytes of a long value in one response. */
    private static final int MAX_VALUE_PART = 1_000_000;

    private final Keyspace keyspace;

    Reader(final Keyspace keyspace)
    {
        this.keyspace = keyspace;
    }

    void check(final long revision)
    {
        if (revision > keyspace.revision())
        {
            throw new Refused(Refusal.FUTURE_REVISION, keyspace.revision(), "revision " + revision +
                " does not exist yet: the store is at " + keyspace.revision());
        }
        checkOldest(revision == 0 ? keyspace.revision() : revision, keyspace.oldest());
    }

    private void checkOldest(final long revision, final long oldest)
    {
        if (revision < oldest)
        {
            throw new Refused(Refusal.COMPACTED, oldest, "revision " + revision +
                " was compacted: the oldest available revision is " + oldest);
        }
    }

    private static boolean isFull(final FieldWriter answer)
    {
        return answer.isTooLong() || answer.length() > ReplicatedStateMachine.Reply.MAX_LENGTH - RESERVED;
    }

    /** The progress of a scan. */
    private static final class Found
    {
        private long count;
        /** Whether the last value must be fetched separately. That ends the page, to limit the client's memory. */
        private boolean hasLong;
        /** The first key that was not looked at, or did not fit; null if there is none. */
        private byte[] next;
    }

    /**
     * Writes the result of a read, scanning up to {@code maxCount} keys. Returns the key from which to continue; null
     * if there are no more.
     */
    byte[] read(final Read read, final int maxCount, final FieldWriter answer)
    {
        final int start = answer.length();
        final boolean isPaged = maxCount != Integer.MAX_VALUE;
        TxnRunner.writeHead(answer, true, false, 0);
        answer.writeInt(0);
        final Found found = new Found();
        if (read.range.isSingleKey() && read.revision == 0)
        {
            final Version version = keyspace.get(read.range.from);
            if (version != null)
            {
                take(read, version, maxCount, isPaged, found, answer);
            }
        }
        else
        {
            keyspace.scan(read.range.from, read.range.limit, read.revision,
                version -> take(read, version, maxCount, isPaged, found, answer));
        }
        if (!answer.isTooLong())
        {
            answer.setByte(start + 1, found.next == null ? 0 : 1);
            answer.setLong(start + 2, found.count);
            answer.setInt(start + 10, read.isOnlyCount() ? 0 : (int)found.count);
        }
        answer.writeInt(0);
        return found.next;
    }

    private static boolean take(
        final Read read,
        final Version version,
        final int maxCount,
        final boolean isPaged,
        final Found found,
        final FieldWriter answer)
    {
        final int before = answer.length();
        final boolean isEnough =
            found.count == maxCount || read.maxCount != 0 && found.count == read.maxCount ||
                isPaged && found.hasLong;
        if (!isEnough && !read.isOnlyCount())
        {
            KeyValue.write(answer, version, read.hasValues());
        }
        if (isEnough || isPaged && isFull(answer))
        {
            found.next = version.key();
            answer.cut(before);
            return false;
        }
        found.count++;
        found.hasLong = read.hasValues() && !read.isOnlyCount() && KeyValue.isLong(version);
        return !answer.isTooLong();
    }

    /** Writes a value's length, and as many of its bytes from {@code offset} on as fit. */
    void value(
        final byte[] key, final long revision, final long number, final int offset, final FieldWriter answer)
    {
        final Version version = keyspace.find(key, revision, number);
        if (version == null || version.isDeleted())
        {
            throw new Refused(Refusal.COMPACTED, keyspace.oldest(), "the value that '" + Keys.text(key) +
                "' got at revision " + revision + " was compacted: read the key again");
        }
        final byte[] value = version.value();
        final int from = Math.max(0, Math.min(offset, value.length));
        answer.writeInt(value.length);
        answer.writeBytes(Arrays.copyOfRange(value, from, Math.min(value.length, from + MAX_VALUE_PART)));
    }

    /**
     * Writes a page of changes to keys in the ranges, starting at change {@code fromPart} of {@code fromRevision}.
     * Includes previous values if {@code hasOld}. The page ends with the position at which to continue. Returns false
     * if it is not worth sending: the ranges have no changes, and few other changes were scanned.
     */
    boolean changes(
        final long fromRevision,
        final int fromPart,
        final List<KeyRange> ranges,
        final boolean hasOld,
        final FieldWriter answer)
    {
        checkOldest(fromRevision, keyspace.oldestWatchable());
        final int pageLength =
            keyspace.changesFrom(fromRevision, fromPart) > MAX_SCANNED ? LONG_PAGE_LENGTH : PAGE_LENGTH;
        final int countAt = answer.length();
        answer.writeInt(0);
        final int[] counts = {0, 0};
        final boolean[] hasLong = {false};
        final Version[] next = {null};
        keyspace.changes(fromRevision, fromPart, version ->
        {
            final int before = answer.length();
            boolean isFull = counts[0] == MAX_SCANNED || before - countAt > pageLength || hasLong[0];
            if (!isFull && ranges.stream().anyMatch(range -> range.has(version.key())))
            {
                Change.write(answer, version, hasOld);
                isFull = isFull(answer);
                counts[1] += isFull ? 0 : 1;
                hasLong[0] = !version.isDeleted() && KeyValue.isLong(version);
            }
            counts[0]++;
            if (isFull)
            {
                next[0] = version;
                answer.cut(before);
            }
            return !isFull;
        });
        answer.setInt(countAt, counts[1]);
        answer.writeLong(next[0] == null ? Math.max(fromRevision, keyspace.revision() + 1) : next[0].revision());
        // If this member has not reached fromRevision, return fromPart unchanged. The client may have read part of that
        // revision from another member.
        answer.writeInt(next[0] != null ? next[0].part() : fromRevision > keyspace.revision() ? fromPart : 0);
        return counts[1] > 0 || counts[0] > MAX_RESCANNED;
    }
}
