// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.agrona.CloseHelper;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.annotation.Internal;
import io.synod.port.AcceptorState;
import io.synod.port.Journal;
import io.synod.port.RecordHandler;
import io.synod.protocol.Entry;
import io.synod.protocol.EntryChecksum;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;

/**
 * A member's write-ahead log, stored in memory-mapped segment files ({@code docs/internals/journal.md}). One thread,
 * the writer, makes all {@link Journal} calls. Other threads read, each through its own {@link JournalReader}. The
 * {@link Syncer} thread syncs records to disk and preallocates segments. A position is a byte offset in the sequence of
 * segments.
 *
 * <pre>
 *    first record                    durablePosition        tailPosition
 *      v                                   v                     v
 *      [ synced                            | written             | zeros        ] [ next segment
 * </pre>
 * Appending never waits, and allocates only when the slot index needs a new page.
 */
@Internal
public final class MappedJournal extends IndexedRecords implements Journal
{
    private static final int MIN_BATCH_LENGTH = 4 << 10;
    private static final int BATCH_GROWTH = 4;

    /**
     * The number of segments that a reader maps to read one slot. One contains the slot's record. If the value was
     * accepted again at a higher ballot, that record has no body, and points to an older record that may be in a second
     * segment.
     */
    private static final int SEGMENTS_PER_READ_POSITION = 2;

    private final JournalDirectory directory;
    private final SegmentView.Opener opener;
    private final Set<JournalReader> readers = ConcurrentHashMap.newKeySet();
    private final VerifiedBodies verified = new VerifiedBodies();
    private final LongHashSet damagedBodies;
    private final NavigableMap<Long, Long> harmlessGaps;
    private final DamagedRecords damage;
    private final TruncationPoints truncationPoints;
    private final RecordEncoder encoder;
    private final RecordBuffer recordBuffer;
    private final EntryChecksum entryChecksum = new EntryChecksum();
    private final Entry scratch = new Entry();
    private final Watermark tailMark = new Watermark();
    private final JournalTail tail;
    private final Syncer syncer;
    private final boolean isSmall;
    private int batchLength = MIN_BATCH_LENGTH;
    private long acknowledgeablePosition;
    private boolean isClosed;

    MappedJournal(
        final JournalDirectory directory,
        final Segments files,
        final long tailPosition,
        final LongHashSet damagedBodies,
        final NavigableMap<Long, Long> harmlessGaps,
        final JournalConfig config)
    {
        super(files,
            SegmentView.sharing(files, files.opener(directory.storage()), directory.storage().mappedSegments()),
            directory.storage(), config.indexPageSlots());
        this.directory = directory;
        final Durability durability = config.durability();
        this.opener = files.opener(directory.storage());
        this.damagedBodies = damagedBodies;
        damage = new DamagedRecords(this, directory.incarnation(), damagedBodies);
        this.harmlessGaps = harmlessGaps;
        damage.reports.harmlessGaps = harmlessGaps;
        this.truncationPoints = new TruncationPoints(files.segmentLength());
        encoder = new RecordEncoder(directory.incarnation(), config.group(), directory.mark().life());
        final Watermark durable = new Watermark();
        tailMark.setRelease(tailPosition);
        isSmall = directory.storage().isSmall();
        final boolean isHeaderLast = durability == Durability.WRITTEN;
        recordBuffer = new RecordBuffer(isHeaderLast, isSmall);
        tail = new JournalTail(segments, files, recordBuffer, encoder, tailMark, durable);
        durable.setRelease(directory.mark().durablePosition());
        acknowledgeablePosition = tail.position();
        final SegmentAllocator allocator = new SegmentAllocator(
            directory.storage(), files, new SegmentRemover(directory.storage(), files, directory.mark(), durability),
            directory.incarnation(), durability);
        final SegmentView syncersView = SegmentView.sharing(files, opener, 1);
        syncer = new Syncer(files, syncersView, allocator, slots.memory, directory.mark(), tailMark, durable,
            durability);
    }

    /**
     * Opens and recovers a journal, which the caller must then replay. A new directory gets an empty journal with the
     * given random incarnation. The storage is closed with the journal, or immediately if this call fails.
     *
     * @throws StorageFault if the directory is too damaged for the member to start.
     * @throws io.synod.protocol.ConfigException if the directory belongs to another member.
     */
    public static MappedJournal open(final Storage storage, final JournalConfig config, final Incarnation incarnation)
    {
        return JournalDirectory.open(storage, config, incarnation);
    }

    // Appending.

    @Override
    public boolean prepareSpace(final int maxLength)
    {
        return tail.prepareSpaceForEntry(RecordDescriptor.alignedLength(RecordDescriptor.HEADER_LENGTH + maxLength));
    }

    @Override
    public boolean isSmall()
    {
        return isSmall;
    }

    /**
     * A {@linkplain Storage#isSmall small} journal limits a batch to a few times the length of its recent entries, to
     * keep its file and its buffer short.
     */
    @Override
    public int batchLength(final int firstLength, final int maxLength)
    {
        return isSmall ? Math.min(maxLength, Math.max(firstLength, batchLength)) : maxLength;
    }

    @Override
    public int openBody(final int maxLength)
    {
        return openBody(maxLength, false);
    }

    @Override
    public int openBodyInReserve(final int maxLength)
    {
        return openBody(maxLength, true);
    }

    private int openBody(final int maxLength, final boolean mayUseReserve)
    {
        recordBuffer.abandon();
        final int limit = JournalTail.maxBodyLength(tail.segment().length);
        Verify.that(maxLength <= limit, "a segment holds a batch: JournalConfig.checkHolds", maxLength, limit);
        return ensureSpace(maxLength, mayUseReserve) ? recordBuffer.open(maxLength) : NO_SPACE;
    }

    private boolean ensureSpace(final int bodyLength, final boolean mayUseReserve)
    {
        final int length = RecordDescriptor.alignedLength(RecordDescriptor.HEADER_LENGTH + bodyLength);
        return mayUseReserve ? tail.ensureSpaceForChange(length) : tail.ensureSpaceForEntry(length);
    }

    @Override
    public MutableDirectBuffer bodyBuffer()
    {
        return recordBuffer.buffer;
    }

    @Override
    public long closeBody(final long chainFrom, final long recoveryEnd, final Entry entry)
    {
        Verify.that(recordBuffer.isOpenFor(entry.length()), "an open body is closed");
        entry.body(recordBuffer.buffer, RecordDescriptor.HEADER_LENGTH, entry.length());
        directory.mark().upgrade();
        entry.checksum(entryChecksum.compute(entry));
        final Segment segment = tail.segment();
        final int offset = segment.offset(tail.position()) + RecordDescriptor.HEADER_LENGTH;
        final long end = commitEntry(RecordDescriptor.ACCEPT, chainFrom, recoveryEnd, entry);
        entry.body(segment.buffer, offset, entry.length());
        batchLength = Math.max(MIN_BATCH_LENGTH, Math.max(batchLength / 2, BATCH_GROWTH * entry.length()));
        return end;
    }

    @Override
    public long appendAccept(final long chainFrom, final long recoveryEnd, final Entry entry)
    {
        return append(RecordDescriptor.ACCEPT, chainFrom, recoveryEnd, entry);
    }

    @Override
    public long appendReAccept(final long ballot, final long chainFrom, final long recoveryEnd, final long slot)
    {
        recordBuffer.abandon();
        if (!tail.ensureSpaceForChange(RecordDescriptor.HEADER_LENGTH))
        {
            return FULL;
        }
        final long position = slots.position(slot);
        Verify.that(fill(slot, position, scratch), "a value that is accepted again is held", slot, ballot);
        final Segment segment = segments.at(position);
        encoder.entry(scratch.ballot(ballot))
            .chain(chainFrom, recoveryEnd)
            .body(RecordDescriptor.bodyPosition(segment.buffer, segment.offset(position)));
        return commit(RecordDescriptor.RE_ACCEPT, RecordDescriptor.HEADER_LENGTH);
    }

    @Override
    public long appendDecidedEntry(final Entry entry)
    {
        return append(RecordDescriptor.DECIDED_ENTRY, 0, 0, entry);
    }

    @Override
    public long appendPromise(final long ballot)
    {
        recordBuffer.abandon();
        if (!tail.ensureSpaceForPromise(RecordDescriptor.HEADER_LENGTH))
        {
            return FULL;
        }
        encoder.mark(ballot, Slot.NONE).body(tail.position());
        return commit(RecordDescriptor.PROMISE, RecordDescriptor.HEADER_LENGTH);
    }

    @Override
    public long appendDecidedMark(final long decidedThrough)
    {
        return appendMark(RecordDescriptor.DECIDED_MARK, 0, decidedThrough);
    }

    @Override
    public long appendState(final AcceptorState state)
    {
        if (!ensureSpaceForMark())
        {
            return FULL;
        }
        encoder.state(state, slots.lastSlot()).body(tail.position());
        final long end = commit(RecordDescriptor.DECIDED_MARK, RecordDescriptor.HEADER_LENGTH);
        truncationPoints.add(end - RecordDescriptor.HEADER_LENGTH, end, slots.lastSlot(), state);
        return end;
    }

    @Override
    public boolean isStateDue()
    {
        final long basePosition = tail.segment().basePosition;
        return basePosition > files.firstPosition() && truncationPoints.isMissingAt(basePosition) || tail.canClose();
    }

    @Override
    public boolean isNearlyFull()
    {
        return tail.isNearlyFull();
    }

    @Override
    public long appendSnapshot(final long ballot, final long slot)
    {
        directory.mark().upgrade();
        return appendMark(RecordDescriptor.SNAPSHOT, ballot, slot);
    }

    private long append(final byte kind, final long chainFrom, final long recoveryEnd, final Entry entry)
    {
        directory.mark().upgrade();
        recordBuffer.abandon();
        if (!ensureSpace(entry.length(), Journal.mayUseReserve(entry, recoveryEnd)))
        {
            return FULL;
        }
        final int offset = recordBuffer.open(entry.length());
        recordBuffer.buffer.putBytes(offset, entry.buffer(), entry.offset(), entry.length());
        return commitEntry(kind, chainFrom, recoveryEnd, entry);
    }

    /** Appends a record that has only a ballot or a slot. */
    private long appendMark(final byte kind, final long ballot, final long slot)
    {
        if (!ensureSpaceForMark())
        {
            return FULL;
        }
        encoder.mark(ballot, slot).body(tail.position());
        return commit(kind, RecordDescriptor.HEADER_LENGTH);
    }

    private boolean ensureSpaceForMark()
    {
        recordBuffer.abandon();
        return tail.ensureSpaceForMark(RecordDescriptor.HEADER_LENGTH);
    }

    private long commitEntry(final byte kind, final long chainFrom, final long recoveryEnd, final Entry entry)
    {
        encoder.entry(entry).chain(chainFrom, recoveryEnd).body(tail.position());
        syncer.load.onAppend(entry.commandCount());
        return commit(kind, RecordDescriptor.HEADER_LENGTH + entry.length());
    }

    private long commit(final byte kind, final int length)
    {
        onRecord(tail.position(), false);
        return tail.commit(kind, length);
    }

    // Truncating.

    /**
     * Truncates old slots by removing whole segments; {@link #firstSlotKept} reports the result. It retains the slots
     * after {@code throughSlot}, and the records from {@code neededPosition} on. {@code throughSlot} must be decided
     * and covered by two snapshots (or by one, if the disk is full).
     */
    public boolean truncate(final long throughSlot, final long neededPosition)
    {
        if (!isTruncatable(throughSlot, neededPosition))
        {
            return false;
        }
        final int point = findPoint(throughSlot, neededPosition);
        slots.onTruncationPoint(truncationPoints.decidedThrough(point), truncationPoints.timeNs(point));
        dropThrough(truncationPoints.lastSlot(point));
        tail.paddings.removeBefore(truncationPoints.basePosition(point));
        segments.truncate(truncationPoints.basePosition(point));
        files.truncate(truncationPoints.basePosition(point));
        truncationPoints.removeBefore(point);
        return true;
    }

    /** Whether {@link #truncate} would remove anything, that is, whether a whole file is old enough. */
    public boolean isTruncatable(final long throughSlot, final long neededPosition)
    {
        final int point = findPoint(throughSlot, neededPosition);
        return point >= 0 && truncationPoints.basePosition(point) > files.neededFrom();
    }

    /**
     * On a full disk, a file is removed even if that drops slots whose records are still needed, or if the journal then
     * begins with a gap.
     */
    private int findPoint(final long throughSlot, final long neededPosition)
    {
        final boolean isFree = neededPosition >= tail.position() || syncer.isOutOfSpace();
        return truncationPoints.find(throughSlot,
            isFree ? neededPosition : truncationPoints.positionWithoutHole(neededPosition), durablePosition(),
            syncer.isOutOfSpace() ? position -> Long.MAX_VALUE : damage.nextLostHeader);
    }

    /** Like {@link #firstPosition}, but skips truncated files that have not been removed yet. */
    public long firstPositionKept()
    {
        return Math.max(files.neededFrom(), files.firstPosition());
    }

    /** Returns whether a retained file still contains records of truncated slots. */
    public boolean hasDroppedRecords()
    {
        return droppedPosition() > firstPositionKept();
    }

    /**
     * Closes the active segment early if it contains records of truncated slots, so that the segment can be deleted.
     * The writer moves on once the next file is ready; in a {@linkplain Storage#isSmall small} journal, that file is
     * short. At that point {@link #isStateDue} asks for a record of the acceptor's state, because a truncated journal
     * must begin with one.
     */
    public void closeFileWithDroppedRecords()
    {
        if (droppedPosition() > tail.segment().basePosition)
        {
            tail.closeEarly(isSmall);
        }
    }

    /**
     * Asks the syncer to delete all remaining copies of truncated records. They may be in segment files that are kept
     * for reuse, and in the shared {@link WriteAhead} file.
     */
    public void eraseTruncated()
    {
        files.erase(firstPositionKept());
    }

    /**
     * Tries to free disk space for a snapshot of this length, which must be written before the log can be truncated.
     * May block. Any thread may call this.
     */
    public void freeSpaceToTruncate(final long length)
    {
        directory.storage().freeSpaceToTruncate(length);
    }

    /**
     * Returns the position at which the last {@code bytes} bytes of records begin, not counting padding. The result is
     * negative if the journal is shorter.
     */
    public long positionKeeping(final long bytes)
    {
        return tail.paddings.positionKeeping(bytes, tail.position());
    }

    /** The position of a slot's record; 0 if there is none. */
    public long positionOf(final long slot)
    {
        return slots.positionOfAny(slot);
    }

    /** Grows like {@link #tailPosition}, but excludes the bytes skipped when a segment is closed early. */
    public long appendedBytes()
    {
        return tail.position() - tail.skippedBytes();
    }

    @Override
    void onPadding(final long position, final int length)
    {
        tail.paddings.add(position, length);
    }

    /** The segment length in bytes, which is fixed when the directory is created. */
    public int segmentLength()
    {
        return files.segmentLength();
    }

    /** Returns a position before all entries whose timestamp is {@code timeNs} or later; 0 if none is known. */
    public long positionFrom(final long timeNs)
    {
        return truncationPoints.positionFrom(timeNs);
    }

    // Reading.

    @Override
    public boolean read(final long slot, final Entry into)
    {
        final long position = slots.position(slot);
        return position == 0 || damage.isTrusted(position) ?
            fill(slot, position, into) : damage.read(slot, position, into);
    }

    @Override
    public boolean readHeader(final long slot, final Entry into)
    {
        final long position = slots.positionOfAny(slot);
        return position >= damage.trustedFrom() && !isFaulty(slot) || position == 0 ?
            super.readHeader(slot, into) : damage.readHeader(slot, position, into);
    }

    @Override
    boolean hasHeader(final long slot)
    {
        return readHeader(slot, scratch);
    }

    @Override
    public DamagedRecords repairs()
    {
        return damage;
    }

    /** Whether the body of a slot's {@linkplain IndexedRecords staged} record is damaged. */
    public boolean isStagedFaulty(final long slot)
    {
        return (staged.get(slot) & SlotIndex.FAULTY) != 0;
    }

    /** Returns the position of the oldest remaining file. Never decreases. */
    public long firstPosition()
    {
        return files.firstPosition();
    }

    @Override
    public long tailPosition()
    {
        return tail.position();
    }

    /** Creates a reader for a thread that reads slots in order. The journal closes it if that thread does not. */
    public JournalReader newReader()
    {
        return newReader(1);
    }

    /** Creates a reader that can alternate between this many positions in the log without remapping segments. */
    public JournalReader newReader(final int readPositions)
    {
        final SegmentView view = new SegmentView(files, opener, SEGMENTS_PER_READ_POSITION * readPositions);
        final RecordVerifier verifier = new RecordVerifier(view, incarnation(), SystemNanoClock.INSTANCE, verified);
        final JournalReader reader = new JournalReader(view, slots, verifier, damage.reports, readers::remove);
        readers.add(reader);
        return reader;
    }

    /**
     * Verifies all records, as they are on disk, and reports any damage to the writer. Blocks until it is done. Any
     * thread may call this, even while the journal is being closed, but only one at a time.
     *
     * @throws IOException if a file cannot be opened for a reason other than damage.
     */
    public void scan(final ScanInput input) throws IOException
    {
        new JournalScan(files, directory.identity(), damage.reports, input).run(tailMark.getAcquire());
    }

    /** Returns the position up to which the member may acknowledge records. Never decreases. Writer thread only. */
    public long durablePosition()
    {
        acknowledgeablePosition = Math.max(acknowledgeablePosition, syncer.acknowledgeablePosition(tail.position()));
        return acknowledgeablePosition;
    }

    /** Returns the syncer that makes this journal durable. The caller must run it on a separate thread. */
    public Syncer syncer()
    {
        return syncer;
    }

    /**
     * Makes the syncer persist small amounts of new records through a write-ahead file, so that many journals share one
     * fsync. The syncer thread must also call {@link WriteAhead#work}, which runs {@code onDurable} when records have
     * become durable. Call this before any thread runs the syncer.
     */
    public void shareForces(final WriteAhead file, final Runnable onDurable)
    {
        syncer.share(new SharedSync(directory.identity().logId(), incarnation().digest(), syncer, file, onDurable));
    }

    public Incarnation incarnation()
    {
        return directory.incarnation();
    }

    /** How many times the member was started with this directory; at least 1. */
    public int life()
    {
        return directory.mark().life();
    }

    /** Returns the number of damaged entries that have not been fetched from peers yet. Writer thread only. */
    public int faultyCount()
    {
        return slots.faultyCount();
    }

    /** Whether {@link #replay} skips lost records that later ones replace. */
    public boolean hasGaps()
    {
        return !harmlessGaps.isEmpty();
    }

    @Override
    public void replay(final RecordHandler handler)
    {
        final boolean isTruncated = files.firstPosition() > directory.identity().startPosition();
        new Replayer(this, truncationPoints, damagedBodies, harmlessGaps, isTruncated, handler).run(tail.position());
    }

    /** Syncs everything and closes the journal. The syncer and reader threads must have stopped. */
    @Override
    public void close()
    {
        if (isClosed)
        {
            return;
        }
        isClosed = true;
        // Hold the lock, because a checkpoint of the shared write-ahead file may sync this journal concurrently.
        synchronized (syncer)
        {
            try
            {
                recordBuffer.abandon();
                directory.end(syncer, tail.position());
            }
            finally
            {
                // Release the directory even after a failed fsync. The mark file then records no clean shutdown.
                CloseHelper.closeAll(recordBuffer, syncer::close, () -> CloseHelper.closeAll(readers), slots, segments,
                    files, directory::close);
            }
        }
    }
}
