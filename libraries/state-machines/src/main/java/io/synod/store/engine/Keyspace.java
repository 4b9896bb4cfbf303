// SPDX-License-Identifier: Apache-2.0
package io.synod.store.engine;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * The state of a store: its keys and values with their history, and its leases. Each {@link #commit} turns the changes
 * since the previous commit into one new revision. Revisions from {@link #oldest} on can be read; earlier ones are
 * <em>compacted</em>. The most recently compacted changes are kept a little longer, for watches that are almost up to
 * date. Older versions are freed ("forgotten") in small steps, which has no visible effect.
 */
public final class Keyspace
{
    public static final long DEFAULT_HISTORY_BYTES = 64L << 20;
    /** Each commit may forget this many more old versions than it has created. */
    private static final int FORGOTTEN_AT_ONCE = 8;
    private static final int RECLAIMED_AT_ONCE = 1 << 10;
    private static final long FIRST_REVISION = 1;
    /**
     * A restore from a backup normally takes its new revision from the clock. If that would not raise the revision, the
     * restore adds this gap instead, which is assumed to exceed the number of changes since the backup was taken.
     */
    private static final long RESTORED_GAP = 1L << 32;
    /**
     * The store is assumed to make, on average, at most one change in this time. A restore from a backup can therefore
     * derive an unused revision from the clock.
     */
    private static final long NS_FOR_A_CHANGE = 1_000;
    /** How many compacted changes are kept so that a watch can still resume from them. */
    private static final int MAX_COMPACTED = 1 << 12;
    private static final long MAX_COMPACTED_BYTES = 4L << 20;

    private final Leases leases = new Leases();
    private final AtomicInteger views = new AtomicInteger();
    /**
     * Versions that have left the history but keep their links to older versions, because a view from {@link #freeze}
     * may still follow those links.
     */
    private final ArrayDeque<Version> viewed = new ArrayDeque<>();
    /** How many versions at the head of {@link #viewed} were needed only by views that have since been closed. */
    private int unviewed;
    /** The newest version of each key, including deletions that are still in the history. */
    private KeyTree<Version> tree = new KeyTree<>();
    /** Like {@link #tree} without the deletions, so that reads of the latest state need not skip them. */
    private KeyTree<Version> live = new KeyTree<>();
    private Changes changes = new Changes();
    /** Index of the first change that is not compacted. */
    private long kept;
    private long historyBytes;
    /** Index of the first change from which a watch can resume. */
    private long watchable;
    private long compactedBytes;
    /** Bytes added since the last call of {@link #forget}. The next call tries to free at least as many. */
    private long addedBytes;
    private long mostHistoryBytes = DEFAULT_HISTORY_BYTES;
    /** The size of all changes that have not been forgotten yet. */
    private long changesBytes;
    /** The revision of the last change that was forgotten. */
    private long forgottenThrough = FIRST_REVISION;
    private long retainedAfter = Long.MAX_VALUE;
    private long mostRetainedBytes;
    private long revision = FIRST_REVISION;
    private long oldest = FIRST_REVISION;
    /** The revision at which the history starts: that of an empty store, or the one that the last restore jumped to. */
    private long firstRevision = FIRST_REVISION;
    /** The maximum length of a value in bytes, if {@link #allowValues} has raised it above the default; otherwise 0. */
    private int longestValue;
    private byte[] users = {};
    private long usersDigest;
    private long viewedThrough;
    private int parts;
    private long keys;
    private long bytes;
    private long liveHeap;
    /** Heap bytes of replaced values and of deletions, which are kept for the history. */
    private long oldHeap;
    /** Heap bytes that the versions in {@link #viewed} still retain. */
    private long viewedHeap;
    private long digest;

    public Leases leases()
    {
        return leases;
    }

    /** The revision of the last change; 1 if there was none. */
    public long revision()
    {
        return revision;
    }

    /** The oldest revision that can be read. */
    public long oldest()
    {
        return oldest;
    }

    public long oldestWatchable()
    {
        if (watchable == changes.size() || changes.revision(watchable) == firstRevision + 1)
        {
            return firstRevision;
        }
        return changes.revision(watchable);
    }

    /** The revision that the last restore from a backup jumped to; 0 if there was none. */
    public long restoredAt()
    {
        return firstRevision == FIRST_REVISION ? 0 : firstRevision;
    }

    /** A base for new lease ids that is above the ids generated before the last restore from a backup. */
    public long leaseBase()
    {
        return firstRevision - FIRST_REVISION;
    }

    public long keys()
    {
        return keys;
    }

    /** The approximate size of the current keys and values in memory, without their history. */
    public long bytes()
    {
        return bytes;
    }

    /**
     * Approximate heap bytes, including the history up to {@link #mostHistoryBytes}. Excess and compacted history is
     * left out because it cannot make the heap grow: each change frees at least as many bytes of it as the change adds.
     */
    public long heapBytes()
    {
        final double kept = Math.min(historyBytes, mostHistoryBytes);
        final long all = mostRetainedBytes > 0 ? changesBytes : historyBytes + compactedBytes;
        return liveHeap + (kept == 0 ? 0 : (long)(oldHeap * kept / all));
    }

    /** Like {@link #heapBytes}, but counts all unfreed old versions, whose heap other state machines cannot use. */
    public long retainedBytes()
    {
        return liveHeap + oldHeap + viewedHeap;
    }

    /** Frees some versions that can no longer be read. Returns false if there are none. Call it between commits. */
    public boolean reclaim()
    {
        final boolean hasGarbage = mayForget() || unviewed > 0 || !viewed.isEmpty() && views.get() == 0;
        if (hasGarbage)
        {
            forget(RECLAIMED_AT_ONCE);
        }
        return hasGarbage;
    }

    /**
     * The revision that {@link #oldest} would be if the history were within its limit. A lowered limit is enforced only
     * by the next change.
     */
    public long oldestWithinLimit()
    {
        long within = oldest;
        long remaining = historyBytes;
        for (long i = kept; remaining > mostHistoryBytes && i < changes.size(); i++)
        {
            remaining -= changes.bytes(i);
            within = Math.min(revision, changes.revision(i) + 1);
        }
        return within;
    }

    /** The size of the history, as {@link #keepHistory} counts it. */
    public long historyBytes()
    {
        return historyBytes;
    }

    public long mostHistoryBytes()
    {
        return mostHistoryBytes;
    }

    /** A hash that is equal for equal keys, values, revisions and leases. */
    public long digest()
    {
        return digest + usersDigest;
    }

    /**
     * The user accounts that gateways keep in the store, in the gateways' own encoding; empty if there are none. The
     * array is never modified.
     */
    public byte[] users()
    {
        return users;
    }

    /** Replaces the user accounts, but only if {@code next} starts with the current version number plus one. */
    public boolean replaceUsers(final byte[] next)
    {
        final boolean isNext = next.length >= Long.BYTES && numberOf(next) == numberOf(users) + 1;
        if (isNext)
        {
            restoreUsers(next);
        }
        return isNext;
    }

    /** The version number at the start of the encoded users; 0 if there are no users. */
    public static long numberOf(final byte[] users)
    {
        return users.length == 0 ? 0 : ByteBuffer.wrap(users).getLong();
    }

    /** The newest version of a key, including uncommitted changes; null if there is no such key. */
    public Version get(final byte[] key)
    {
        return live.get(key);
    }

    /**
     * Visits the keys in {@code [from, limit)} in order, as of a revision. A null limit means no upper bound, and
     * revision 0 means the latest. Returns false if the visitor stopped the scan.
     */
    public boolean scan(
        final byte[] from, final byte[] limit, final long atRevision, final Predicate<Version> visitor)
    {
        return atRevision == 0 ? live.scan(from, limit, visitor) : tree.scan(from, limit, newest ->
        {
            final Version version = at(newest, atRevision);
            return version == null || version.isDeleted() || visitor.test(version);
        });
    }

    /** Like {@link #scan}, but in descending order and always at the latest revision. */
    public boolean scanBack(final byte[] from, final byte[] limit, final Predicate<Version> visitor)
    {
        return live.scanBack(from, limit, visitor);
    }

    /**
     * Visits the newest version of each key in {@code [from, limit)}, which may be a deletion. The visitor can follow
     * {@link Version#older} back to {@link #oldestRetained}.
     */
    public boolean scanHistory(
        final byte[] from, final byte[] limit, final boolean isReverse, final Predicate<Version> visitor)
    {
        return isReverse ? tree.scanBack(from, limit, visitor) : tree.scan(from, limit, visitor);
    }

    /**
     * Keeps the changes after a revision in memory even if they are compacted, up to a size. These extra changes are
     * not part of the replicated state: members may retain different amounts, and snapshots leave them out.
     */
    public void retain(final long afterRevision, final long mostBytes)
    {
        retainedAfter = afterRevision;
        mostRetainedBytes = mostBytes;
    }

    /** The oldest revision that {@link #scanHistory} can show on this member. Commands must not depend on it. */
    public long oldestRetained()
    {
        return forgottenThrough;
    }

    /** Returns the version that was current at a revision; null if the key did not exist yet. */
    static Version at(final Version newest, final long revision)
    {
        Version version = newest;
        while (version != null && version.revision() > revision)
        {
            version = version.older();
        }
        return version;
    }

    /** Sets a key, or deletes it if the value is null. The lease must exist; 0 means none. */
    public Version put(final byte[] key, final byte[] value, final long lease)
    {
        final Version older = tree.get(key);
        // All versions of a key share one array for the key's bytes.
        final Version next = Version.after(older, older == null ? key : older.key(), value, revision + 1, parts, lease);
        parts++;
        apply(older, next);
        return next;
    }

    /** Deletes a key, which must exist. */
    public void delete(final byte[] key)
    {
        put(key, null, 0);
    }

    /** Stores a key's next version. Call this right after the older version was looked up in the tree. */
    private void apply(final Version older, final Version next)
    {
        if (older == null)
        {
            tree.put(next);
        }
        else
        {
            tree.replace(next);
        }
        if (!next.isDeleted())
        {
            live.put(next);
        }
        else if (older != null && !older.isDeleted())
        {
            live.remove(next.key());
        }
        final long added = sizeOf(next);
        changes.add(next, added);
        historyBytes += added;
        changesBytes += added;
        addedBytes += added;
        oldHeap += next.retainedHeap();
        count(older, -1);
        count(next, 1);
        leases.onChange(older, next);
    }

    /** A change's size in the history: the larger of the new version and the one that it replaces. */
    private static long sizeOf(final Version change)
    {
        final Version older = change.older();
        return older == null || older.isDeleted() ? change.size() : Math.max(change.size(), older.size());
    }

    private void count(final Version version, final int sign)
    {
        if (version != null && !version.isDeleted())
        {
            keys += sign;
            bytes += sign * version.size();
            liveHeap += sign * version.heapSize();
            digest += sign * version.digest();
        }
    }

    /** Ends a transaction. If the transaction changed anything, the revision advances. */
    public void commit()
    {
        if (parts > 0)
        {
            revision++;
            while (historyBytes > mostHistoryBytes && oldest < revision)
            {
                compact(Math.min(revision, changes.revision(kept) + 1));
            }
        }
        forget(parts + FORGOTTEN_AT_ONCE);
        parts = 0;
    }

    /** Whether the history exceeds its limit, as after the limit was lowered. The next change compacts the excess. */
    public boolean hasTooMuchHistory()
    {
        return historyBytes > mostHistoryBytes;
    }

    /** The maximum length of a value, if {@link #allowValues} has raised it above the default; otherwise 0. */
    public int longestValue()
    {
        return longestValue;
    }

    /** Raises the maximum length of a value. It never falls, because stored values must stay readable. */
    public void allowValues(final int newLongest)
    {
        longestValue = Math.max(longestValue, newLongest);
    }

    /** Finds a specific version of a key, even if the key has changed since; null if that version was forgotten. */
    public Version find(final byte[] key, final long atRevision, final long number)
    {
        Version version = tree.get(key);
        while (version != null && (version.revision() != atRevision || version.number() != number))
        {
            version = version.older();
        }
        return version;
    }

    /** Sets the size limit of the history. The next change enforces it. */
    public void keepHistory(final long newMostBytes)
    {
        mostHistoryBytes = newMostBytes;
    }

    /** Discards the history before a revision, which must be from {@link #oldest} to {@link #revision}. */
    public void compact(final long newOldest)
    {
        oldest = newOldest;
        while (kept < changes.size() && changes.revision(kept) < oldest)
        {
            historyBytes -= changes.bytes(kept);
            compactedBytes += changes.bytes(kept);
            kept++;
        }
        // Always keep the last compacted revision, because a watch may have read only part of it.
        while ((kept - watchable > MAX_COMPACTED || compactedBytes > MAX_COMPACTED_BYTES) &&
            changes.revision(watchable) != changes.revision(kept - 1))
        {
            for (final long last = changes.revision(watchable); changes.revision(watchable) == last; watchable++)
            {
                compactedBytes -= changes.bytes(watchable);
            }
        }
    }

    /**
     * Called after a restore from a backup. Sets the revision to the current time in microseconds, which is above every
     * revision issued since the backup. That includes the revisions of a cluster that was meanwhile restored from a
     * newer backup. A request for any of the skipped revisions is refused as compacted.
     */
    public void advanceAfterRestore(final long timeNs)
    {
        final long now = timeNs / NS_FOR_A_CHANGE;
        skipTo(now > revision ? now : revision + RESTORED_GAP);
        leases.advance(timeNs);
        leases.expireAll();
        if (users.length > 0)
        {
            // Raise the users' version too: gateways that stayed up may know versions that are not in the backup.
            restoreUsers(ByteBuffer.wrap(users.clone()).putLong(0, revision).array());
        }
    }

    /** Jumps to a higher revision and discards the history, which ends all watches. */
    public void skipTo(final long newRevision)
    {
        revision = newRevision;
        firstRevision = revision;
        oldest = revision;
        kept = changes.size();
        watchable = kept;
        historyBytes = 0;
        compactedBytes = 0;
    }

    private boolean mayForget()
    {
        return watchable > 0 && (changes.revision(0) <= retainedAfter ||
            changesBytes - historyBytes - compactedBytes > mostRetainedBytes);
    }

    /** Removes versions that can no longer be read. */
    private void forget(final int maxVersions)
    {
        if (views.get() == 0)
        {
            unviewed = viewed.size();
        }
        for (int i = 0; i < maxVersions && unviewed > 0; i++)
        {
            viewedHeap -= viewed.element().retainedHeap();
            viewed.remove().forgetOlder();
            unviewed--;
        }
        long bytesToForget = addedBytes;
        addedBytes = 0;
        for (int i = 0; mayForget() && (i < maxVersions || bytesToForget > 0); i++)
        {
            forgottenThrough = changes.revision(0);
            changesBytes -= changes.bytes(0);
            bytesToForget -= changes.bytes(0);
            final Version version = changes.removeOldest();
            oldHeap -= version.retainedHeap();
            watchable--;
            kept--;
            if (version.isDeleted() && tree.get(version.key()) == version)
            {
                tree.remove(version.key());
            }
            if (version.revision() <= viewedThrough && views.get() > 0)
            {
                viewed.add(version);
                viewedHeap += version.retainedHeap();
            }
            else
            {
                version.forgetOlder();
            }
        }
    }

    /**
     * Visits changes in order, starting at change {@code fromPart} of {@code fromRevision}. That revision must not be
     * below {@link #oldestWatchable}.
     */
    public void changes(final long fromRevision, final int fromPart, final Predicate<Version> visitor)
    {
        long index = changes.indexOf(fromRevision, fromPart);
        while (index < changes.size() && visitor.test(changes.get(index)))
        {
            index++;
        }
    }

    /** Counts the changes, starting at change {@code fromPart} of {@code fromRevision}. */
    public long changesFrom(final long fromRevision, final int fromPart)
    {
        return changes.size() - changes.indexOf(fromRevision, fromPart);
    }

    /** Returns a view of the current state, which another thread may read during changes. It must be closed. */
    public KeyspaceView freeze()
    {
        if (views.getAndIncrement() == 0)
        {
            unviewed = viewed.size();
        }
        viewedThrough = revision;
        return new KeyspaceView(new KeyspaceView.Head(revision, oldest, mostHistoryBytes,
            leases.clock().replicatedNs(), leases.clock().nowNs(), firstRevision, longestValue, leases.hasOwners()),
            users, tree.freeze(), changes.freeze(watchable),
            new ArrayList<>(leases.all().stream().map(KeyspaceView.LeaseState::of).toList()), views::decrementAndGet);
    }

    // The following methods load a snapshot.

    void clear(final KeyspaceView.Head head)
    {
        tree = new KeyTree<>();
        live = new KeyTree<>();
        changes = new Changes();
        viewed.clear();
        unviewed = 0;
        kept = 0;
        historyBytes = 0;
        watchable = 0;
        compactedBytes = 0;
        changesBytes = 0;
        forgottenThrough = head.revision();
        addedBytes = 0;
        parts = 0;
        keys = 0;
        bytes = 0;
        liveHeap = 0;
        oldHeap = 0;
        viewedHeap = 0;
        digest = 0;
        revision = head.revision();
        oldest = head.oldest();
        firstRevision = head.firstRevision();
        longestValue = head.longestValue();
        mostHistoryBytes = head.mostHistoryBytes();
        leases.clear();
        if (head.hasOwners())
        {
            leases.recordOwners();
        }
        leases.clock().restore(head.replicatedNs(), head.leaseNs());
    }

    void restoreUsers(final byte[] restored)
    {
        users = restored;
        usersDigest = restored.length == 0 ? 0 : (long)Arrays.hashCode(restored) << Integer.SIZE / 2;
    }

    /** Loads a version that predates the snapshot's first change. Call this in key order. */
    void restoreOld(final Version version)
    {
        tree.put(version);
        live.put(version);
        count(version, 1);
        leases.onChange(null, version);
    }

    void restoreChange(final byte[] key, final byte[] value, final long atRevision, final int part, final long lease)
    {
        forgottenThrough = Math.min(forgottenThrough, atRevision - 1);
        final Version older = tree.get(key);
        apply(older, Version.after(older, older == null ? key : older.key(), value, atRevision, part, lease));
    }
}
