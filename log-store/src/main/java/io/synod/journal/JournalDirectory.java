// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

import org.agrona.CloseHelper;
import org.agrona.collections.LongHashSet;

/**
 * Opens a journal's directory at startup. It creates the files of a new directory, scans the records, and removes a
 * tail that a crash left incomplete. It rejects a directory that belongs to another member or has lost acknowledged
 * records. Every step can be repeated, so a crash during startup is safe. The {@link Mark} file records how the
 * previous run ended. In method names, "force" means fsync.
 */
record JournalDirectory(Storage storage, Identity identity, Mark mark)
{
    /** Opens the journal. If that fails, it closes everything, including the storage. */
    static MappedJournal open(final Storage storage, final JournalConfig config, final Incarnation incarnation)
    {
        Mark mark = null;
        Segments segments = null;
        MappedJournal journal = null;
        try
        {
            final Identity identity = identityOf(storage, config, incarnation);
            mark = Mark.open(storage);
            segments = new Segments(firstPosition(identity, mark), identity.segmentLength());
            journal = new JournalDirectory(storage, identity, mark).open(segments, config);
            return journal;
        }
        finally
        {
            if (journal == null)
            {
                // Close quietly, so that a failure to close does not hide the original exception.
                CloseHelper.quietCloseAll(segments, mark, storage);
            }
        }
    }

    private static Identity identityOf(
        final Storage storage, final JournalConfig config, final Incarnation incarnation)
    {
        final List<String> names = storage.list();
        if (!names.contains(Identity.NAME))
        {
            format(storage, names, config, incarnation);
        }
        // Sync the directory. The previous process may have been killed before a rename became durable.
        storage.forceDirectory();
        final Identity identity = Identity.read(storage);
        identity.check(config);
        return identity;
    }

    private MappedJournal open(final Segments segments, final JournalConfig config)
    {
        refuseLostPageCache();
        removeTruncated(segments.firstPosition());
        findSegments(storage, segments);
        refuseNoSegments(identity, mark, segments);
        final FirstSegment first = new FirstSegment(storage, segments, config.durability());
        if (segments.count() == 0)
        {
            return openNew(segments, first, config);
        }
        final boolean isPageCacheEnough = config.durability() == Durability.WRITTEN &&
            mark.isMemoryKept(mark.bootId() == storage.bootId()) && !mark.isForceInDoubt();
        final UnusedBlocks unused =
            new UnusedBlocks(new RecordVerifier(null, identity.incarnation(), null), mark.durablePosition());
        try (SegmentView scanned = new SegmentView(segments,
            name -> openChecked(storage, name, identity, segments, unused::readThrough), storage.mappedSegments()))
        {
            final Recovery recovery = recover(segments, scanned, first);
            final long durablePosition =
                isPageCacheEnough ? recovery.durablePosition() : forceAgain(scanned, recovery.tailPosition());
            mark.begin(durablePosition, storage.bootId(), config.durability());
            share(segments, first, recovery.tailPosition());
            return new MappedJournal(
                this, segments, recovery.tailPosition(), recovery.damagedBodies, recovery.harmlessGaps(), config);
        }
    }

    /** Opens a new journal, without a scan: its only segment is empty. */
    private MappedJournal openNew(final Segments segments, final FirstSegment first, final JournalConfig config)
    {
        first.createFirst(identity.incarnation());
        final long tailPosition = segments.firstPosition() + SegmentDescriptor.HEADER_LENGTH;
        mark.begin(tailPosition, storage.bootId(), config.durability());
        share(segments, first, tailPosition);
        return new MappedJournal(this, segments, tailPosition, new LongHashSet(), new TreeMap<>(), config);
    }

    /** Maps the segments that the writer and the syncer share, from the tail on. */
    private void share(final Segments segments, final FirstSegment first, final long tailPosition)
    {
        // If the last segment is full to its last byte, no segment contains the tail: take the last one.
        segments.share(
            segments.contains(tailPosition) ? tailPosition : tailPosition - 1, segments.opener(storage));
        first.fillForStart(tailPosition);
    }

    static long firstPosition(final Identity identity, final Mark mark)
    {
        return Math.max(identity.startPosition(), mark.firstPosition());
    }

    /**
     * Deletes the segments before the first position, which the previous run gave up but did not delete. That run may
     * not have synced the mark file with the new first position, so this method syncs it first. Otherwise a power
     * failure could persist the deletions but not the new first position.
     */
    private void removeTruncated(final long firstPosition)
    {
        final List<String> truncated = storage.list().stream()
            .filter(name -> SegmentDescriptor.isName(name) && SegmentDescriptor.basePositionOf(name) < firstPosition)
            .toList();
        if (!truncated.isEmpty())
        {
            mark.truncate(firstPosition, true);
            truncated.forEach(storage::delete);
        }
    }

    Incarnation incarnation()
    {
        return identity.incarnation();
    }

    /** Syncs all data, headers and names, and records a clean shutdown. The syncer thread must have stopped. */
    void end(final Syncer syncer, final long tailPosition)
    {
        mark.forcing();
        syncer.forceAll();
        storage.forceDirectory();
        mark.end(tailPosition);
    }

    void close()
    {
        CloseHelper.closeAll(mark, storage);
    }

    private static void format(
        final Storage storage, final List<String> names, final JournalConfig config, final Incarnation incarnation)
    {
        if (names.stream().anyMatch(SegmentDescriptor::isName))
        {
            throw new StorageFault(Identity.NAME, "is missing, but there are segments: put it back, or replace the " +
                "member with an empty directory.").asDamage();
        }
        Mark.create(storage, config.startPosition());
        new Identity(config.clusterId(), config.memberId(), config.group(), config.segmentLength(),
            config.startPosition(), incarnation).write(storage);
    }

    private void refuseLostPageCache()
    {
        if (mark.life() > 0 && !mark.isClean() && mark.level() != Durability.FLUSHED &&
            mark.bootId() != storage.bootId())
        {
            throw new StorageFault(Mark.NAME, "the machine has rebooted since this member last ran, and its journal " +
                "was not synced to disk (durability WRITTEN): accepted entries may be lost. Replace the member.")
                .asDamage();
        }
    }

    /** Finds the segment files without mapping them. Rejects the directory if a segment is missing in between. */
    static void findSegments(final ReadableStorage storage, final Segments into)
    {
        storage.list().stream()
            .filter(name -> SegmentDescriptor.isName(name) &&
                SegmentDescriptor.basePositionOf(name) >= into.firstPosition())
            .sorted(Comparator.comparingLong(SegmentDescriptor::basePositionOf))
            .forEach(into::found);
    }

    /**
     * Returns a view of the segments for a scan. Whenever the view opens a segment, it first reads the whole file to
     * detect I/O errors, and checks the header.
     */
    static SegmentView checkedView(
        final ReadableStorage storage, final Identity identity, final Segments segments, final int capacity)
    {
        return new SegmentView(segments,
            name -> openChecked(storage, name, identity, segments, Storage.MappedFile::readThrough), capacity);
    }

    private static Segment openChecked(
        final ReadableStorage storage, final String name, final Identity identity, final Segments segments,
        final ObjLongConsumer<Storage.MappedFile> readThrough)
    {
        final Storage.MappedFile file = storage.open(name);
        try
        {
            readThrough.accept(file, SegmentDescriptor.basePositionOf(name));
            final int length = segments.segmentLength();
            final long end = SegmentDescriptor.basePositionOf(name) + length;
            final boolean mayBeShort = file.buffer().capacity() < length && mayBeShort(storage, segments, end);
            if (mayBeShort && segments.contains(end))
            {
                segments.onClosedEarly(end);
            }
            SegmentDescriptor.check(name, file.buffer(), length, mayBeShort, identity.incarnation());
            return new Segment(name, file);
        }
        catch (final RuntimeException refused)
        {
            file.close();
            throw refused;
        }
    }

    /**
     * Whether a segment's file may be shorter than the segment length. That is allowed for the last segment, and for
     * one that was closed early. A segment was closed early if the next one was created as a short file.
     */
    private static boolean mayBeShort(final ReadableStorage storage, final Segments segments,
        final long nextBasePosition)
    {
        if (!segments.contains(nextBasePosition))
        {
            return true;
        }
        try (Segment next = Segment.open(storage, SegmentDescriptor.nameOf(nextBasePosition)))
        {
            return SegmentDescriptor.beganShort(next.buffer);
        }
    }

    static void refuseNoSegments(final Identity identity, final Mark mark, final Segments segments)
    {
        if (segments.count() == 0 && mark.life() > 0)
        {
            throw new StorageFault(SegmentDescriptor.nameOf(identity.startPosition()),
                "is missing, and so are all other segments: put them back, or replace the member.").asDamage();
        }
    }

    private Recovery recover(final Segments files, final SegmentView segments, final FirstSegment first)
    {
        final Recovery recovery = new Recovery(
            files, segments, identity, mark, mark.bootId() == storage.bootId()).run();
        first.onRecovered(segments, recovery.tailPosition());
        LazyZeros.fillHoles(storage, segments, Math.max(files.firstPosition(), recovery.durablePosition()));
        first.fillHoles(segments, Math.max(files.firstPosition(), mark.durablePosition()), recovery.tailPosition());
        if (mark.isCutting() || recovery.firstByteAfterTail() >= 0)
        {
            final boolean wasBegun = mark.isCutting();
            mark.cut();
            // Decide whether to rewrite the zeros after the tail. If they were written just now, or by an interrupted
            // startup, they may exist only in the page cache.
            final boolean isRewriteNeeded = first.fillFrom(recovery.tailPosition()) || wasBegun;
            recovery.cutTail(isRewriteNeeded);
        }
        else if (files.growing() != null)
        {
            files.growing().refill(recovery.tailPosition());
        }
        return recovery;
    }

    /**
     * Rewrites and syncs the records that are not known to be durable, and so may exist only in the page cache. A sync
     * alone is not enough, because after a failed fsync the operating system considers their pages clean.
     */
    private long forceAgain(final SegmentView segments, final long tailPosition)
    {
        // Skip this after a clean shutdown, which has synced everything. The mark file must then keep its clean state,
        // in case this startup fails.
        if (!mark.isClean())
        {
            final long from = Math.max(firstPosition(identity, mark), mark.durablePosition());
            mark.forcing();
            segments.forceHeadersAgain(from);
            segments.forceAgain(from, tailPosition);
        }
        return tailPosition;
    }
}
