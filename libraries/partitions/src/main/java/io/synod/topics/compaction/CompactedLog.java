// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

import org.agrona.DirectBuffer;

import io.synod.ReplicatedStateMachine;
import io.synod.messaging.codec.FieldReader;
import io.synod.support.FieldWriter;

/**
 * The state of a replica, from its startup or a restore until the next restore. The applier adds to it and reads it,
 * and the cleaner replaces its sealed segments. Both hold its lock only for that: the cleaner reads and deletes files
 * without the lock.
 */
final class CompactedLog
{
    /** What the cleaner needs to know, at one moment. {@code segments} has the sealed ones, and then the active one. */
    record View(
        List<Segment> segments, int sealedCount, CleaningTimes times, long firstOpen, SortedSet<Long> openRuns,
        int abortedCount)
    {
        /** The lowest sequence of a fragment that a stub needs in the segments from an index on. */
        long fragmentsFrom(final int index)
        {
            return segments.stream().skip(index).mapToLong(Segment::fragmentsFrom).min().orElse(Segment.NONE);
        }
    }

    /** Immutable segments, and an empty page at their end that describes the state to which they belong. */
    private record Pinned(List<Segment> segments, Outcomes outcomes, CompactedPage end)
    {
    }

    private static final int FORMAT = 1;

    final SegmentFiles files;

    /** The resolved segments precede the raw ones. */
    private final List<Segment> sealed = new ArrayList<>();
    private final ActiveSegment active;
    private final Spool spool;
    private final int pageLength;
    private final Pages pages;
    private CleaningTimes times = CleaningTimes.NONE;
    private long horizon;
    private long deletedThrough;
    private volatile DamagedSegmentException damage;

    CompactedLog(final Path parent, final Cleaner cleaner, final ReplicatedStateMachine.Timers timers)
    {
        files = new SegmentFiles(parent);
        active = new ActiveSegment(files, cleaner, sealed::add);
        spool = new Spool(timers, active);
        pageLength = cleaner.limits.pageLength();
        pages = new Pages(pageLength);
    }

    // Called by the applier.

    synchronized void startAt(final long sequence)
    {
        spool.startAt(sequence);
    }

    synchronized void onCommand(
        final long sequence, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        spool.onCommand(sequence, timeNs, buffer, offset, length);
    }

    synchronized void onTimeout(final long run)
    {
        spool.runs.end(run);
    }

    synchronized CompactedPage read(
        final long fromSequence, final int fromByte, final int maxBytes, final boolean includesUncommitted)
        throws IOException
    {
        final long start = Math.max(fromSequence, firstSequence());
        final Outcomes outcomes = includesUncommitted ? new Outcomes() : spool.outcomes;
        try (RecordCursor cursor = new RecordCursor(files, segments(), outcomes, start, Long.MAX_VALUE))
        {
            final Pages.Read read = pages.read(cursor, start, start == fromSequence ? fromByte : 0, maxBytes);
            return new CompactedPage(read.parts(), read.nextSequence().orElse(Math.max(start, spool.endSequence())),
                read.nextByte(), times.cleanedThrough(), horizon, firstSequence(), spool.endSequence(), read.isHeld());
        }
    }

    synchronized CompactedStatus status(final Optional<String> failure)
    {
        final List<Segment> all = segments();
        return new CompactedStatus(times.cleanedThrough(), horizon, firstSequence(), spool.endSequence(),
            Segment.lengthOf(all),
                Segment.lengthOf(all.subList(Segment.find(all, times.cleanedThrough() + 1), all.size())),
            failure, new LinkedHashMap<>(spool.outcomes.open()));
    }

    private long firstSequence()
    {
        return Math.max(spool.originSequence(), deletedThrough + 1);
    }

    private List<Segment> segments()
    {
        final List<Segment> all = new ArrayList<>(sealed.size() + 1);
        all.addAll(sealed);
        active.segment().ifPresent(all::add);
        return all;
    }

    /** Seals the active segment, so that all files are immutable. They stay until the result is closed. */
    synchronized ReplicatedStateMachine.Snapshot snapshot()
    {
        if (!active.seal())
        {
            throw new UncheckedIOException(active.failure());
        }
        final List<Segment> segments = List.copyOf(sealed);
        final FieldWriter head = new FieldWriter().writeByte(FORMAT).writeLong(horizon).writeLong(deletedThrough);
        times.write(head);
        spool.write(head);
        files.pin();
        return new ReplicatedStateMachine.Snapshot()
        {
            @Override
            public void writeTo(final OutputStream out) throws IOException
            {
                head.writeAll(segments, Segment::write).writeTo(out);
                try
                {
                    files.write(segments, out);
                }
                catch (final DamagedSegmentException ex)
                {
                    onDamage(ex);
                    throw ex;
                }
            }

            @Override
            public void close()
            {
                files.unpin();
            }
        };
    }

    /** Fills a new instance from a snapshot. */
    synchronized void restore(final InputStream in) throws IOException
    {
        final FieldReader head = FieldReader.readFrom(in);
        FieldReader.require(head.readByte() == FORMAT, "the compacted partition's snapshot is from a newer release");
        horizon = head.readLong();
        deletedThrough = head.readLong();
        times = CleaningTimes.read(head);
        spool.read(head);
        sealed.addAll(head.readAll(Segment::read));
        head.end();
        checkOrder();
        checkCleaned();
        files.read(sealed, in);
    }

    /** Searches and the cleaner rely on this order. */
    private void checkOrder()
    {
        FieldReader.require(deletedThrough >= 0, "the snapshot is deleted through a negative sequence");
        long last = deletedThrough;
        for (final Segment segment : sealed)
        {
            FieldReader.require(last < segment.firstSequence() && segment.firstSequence() <= segment.lastSequence(),
                "the files of the snapshot are not in order");
            last = segment.lastSequence();
        }
        FieldReader.require(last < spool.endSequence(), "the files of the snapshot exceed its end");
        FieldReader.require(SegmentFiles.numbersOf(sealed).size() == sealed.size(), "the snapshot has a file twice");
    }

    /** Removed tombstones lie in the cleaned part of the log, and open transactions after it. */
    private void checkCleaned()
    {
        long last = times.cleanedThrough();
        FieldReader.require(horizon >= 0 && horizon <= last, "the snapshot's horizon is outside its cleaned part");
        for (final long transaction : spool.outcomes.open().values())
        {
            FieldReader.require(last < transaction, "the open transactions of the snapshot are not in order");
            last = transaction;
        }
        FieldReader.require(last < spool.endSequence(), "a cleaning or a transaction exceeds the snapshot's end");
    }

    // Called by the cleaner.

    /** Writes and frees the buffer, so that an idle partition needs little heap. */
    synchronized void rest(final long sealLength)
    {
        active.sealAt(sealLength);
        active.rest();
    }

    synchronized void seal()
    {
        active.seal();
    }

    synchronized View view()
    {
        return new View(segments(), sealed.size(), times, spool.outcomes.firstOpen(), spool.runs.open(),
            spool.outcomes.abortedCount());
    }

    synchronized Outcomes decidedOutcomes()
    {
        return spool.outcomes.decided();
    }

    /** Replaces consecutive segments by resolved ones. {@code lastTombstone} is the last expired one, or 0. */
    void replace(final List<Segment> old, final List<Segment> resolved, final long lastTombstone)
    {
        synchronized (this)
        {
            verifySwap(old, resolved);
            Verify.that(lastTombstone <= times.cleanedThrough(), "a tombstone outlasts the values that it deletes",
                lastTombstone, times.cleanedThrough());
            horizon = Math.max(horizon, lastTombstone);
            swap(old, resolved);
        }
        files.delete(SegmentFiles.numbersOf(old));
    }

    /** Deletes the oldest segments, for the topic's retention. */
    void deleteFirst(final List<Segment> old)
    {
        synchronized (this)
        {
            verifySwap(old, List.of());
            verifyDeletion(old);
            deletedThrough = old.get(old.size() - 1).lastSequence();
            swap(old, List.of());
        }
        files.delete(SegmentFiles.numbersOf(old));
    }

    private void verifySwap(final List<Segment> old, final List<Segment> resolved)
    {
        int index = Segment.find(sealed, old.get(0).firstSequence());
        for (final Segment segment : old)
        {
            Verify.that(index < sealed.size() && sealed.get(index).number() == segment.number(),
                "only consecutive sealed segments are replaced", segment.number(), index);
            index++;
        }
        final long last = old.get(old.size() - 1).lastSequence();
        verifyDecided(last);
        long previous = old.get(0).firstSequence() - 1;
        for (final Segment segment : resolved)
        {
            Verify.that(previous < segment.firstSequence() && segment.lastSequence() <= last,
                "new segments ascend within the range of the old ones", segment.firstSequence(), previous);
            previous = segment.lastSequence();
        }
    }

    private void verifyDeletion(final List<Segment> old)
    {
        Verify.that(old.get(0).number() == sealed.get(0).number(), "retention deletes the oldest segments",
            old.get(0).number(), sealed.get(0).number());
        final long last = old.get(old.size() - 1).lastSequence();
        final long needed = view().fragmentsFrom(old.size());
        Verify.that(last < needed, "a stub keeps its fragments", last, needed);
    }

    private void verifyDecided(final long sequence)
    {
        final long open = spool.outcomes.firstOpen();
        Verify.that(sequence < open, "the cleaner stops before an open transaction", sequence, open);
    }

    private void swap(final List<Segment> old, final List<Segment> resolved)
    {
        final int index = Segment.find(sealed, old.get(0).firstSequence());
        sealed.subList(index, index + old.size()).clear();
        sealed.addAll(index, resolved);
        spool.outcomes.forgetBefore(segments().stream().filter(Segment::isRaw).mapToLong(Segment::firstSequence)
            .findFirst().orElse(Segment.NONE));
    }

    /** Records that no segment has a record that one up to this sequence replaces. */
    synchronized void onCleaned(final long throughSequence, final long timeNs, final long tombstoneNs)
    {
        Verify.that(throughSequence >= times.cleanedThrough() && throughSequence < spool.endSequence(),
            "cleaning advances within the log", throughSequence, times.cleanedThrough());
        verifyDecided(throughSequence);
        times = times.with(throughSequence, timeNs, tombstoneNs);
    }

    // Called by any thread.

    /**
     * Reads a page from the sealed segments that precede all open transactions; empty if they do not cover the
     * sequence. It reads without the lock, so it delays no command.
     */
    Optional<CompactedPage> readSealed(final long fromSequence, final int maxBytes) throws IOException
    {
        final Pinned pinned = pinSealed();
        final CompactedPage end = pinned.end;
        try (RecordCursor cursor =
            new RecordCursor(files, pinned.segments, pinned.outcomes, fromSequence, Long.MAX_VALUE))
        {
            if (fromSequence < end.firstSequence() || fromSequence >= end.nextSequence())
            {
                return Optional.empty();
            }
            final Pages.Read read = new Pages(pageLength).read(cursor, fromSequence, 0, maxBytes);
            return Optional.of(new CompactedPage(read.parts(), read.nextSequence().orElse(end.nextSequence()),
                read.nextByte(), end.cleanedThrough(), end.horizon(), end.firstSequence(), end.endSequence(), false));
        }
        finally
        {
            files.unpin();
        }
    }

    private synchronized Pinned pinSealed()
    {
        final int count = Segment.find(sealed, spool.outcomes.firstOpen());
        final long limit = count == 0 ? 0 : sealed.get(count - 1).lastSequence() + 1;
        final Pinned pinned = new Pinned(List.copyOf(sealed.subList(0, count)), decidedOutcomes(), new CompactedPage(
            List.of(), limit, 0, times.cleanedThrough(), horizon, firstSequence(), spool.endSequence(), false));
        files.pin();
        return pinned;
    }

    /** Readers should get the commands up to this sequence from this state, and no longer from the journal. */
    synchronized long supersededThrough()
    {
        return Math.max(times.cleanedThrough(), deletedThrough);
    }

    void onDamage(final DamagedSegmentException found)
    {
        damage = found;
    }

    boolean isDamaged()
    {
        return damage != null;
    }

    /** Describes a damaged file, or else a write that has failed. */
    synchronized Optional<String> problem()
    {
        return Optional.ofNullable(damage).map(Throwable::getMessage).or(() -> Optional.ofNullable(active.failure())
            .map(ex -> "the compacted partition cannot write its files (" + ex + "): free disk space"));
    }

    synchronized boolean hasUnwritten()
    {
        return active.failure() != null;
    }

    synchronized void close()
    {
        active.close();
    }
}
