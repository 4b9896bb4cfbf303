// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

import org.agrona.CloseHelper;

import io.synod.annotation.Internal;
import io.synod.journal.WriteAheadFile.Piece;
import io.synod.port.JournalRecords;
import io.synod.protocol.ConfigException;

/**
 * Reads a journal without changing it, for example to diagnose damage. This works even while a member is using the
 * journal. It maps files read-only, creates none in the directory, and takes no lock. A scan may or may not see records
 * that are appended concurrently. If the member truncates its log meanwhile, the scan resumes at the log's new start.
 * Besides the segments, it reads the file {@code mark}, which stores the durable position and how the last run ended.
 */
@Internal
public final class JournalInspection implements AutoCloseable
{
    /** How many times to try reading the mark file, which a running member may be writing. */
    private static final int MARK_READ_ATTEMPTS = 100;

    /** How many times to try listing the segments, which a running member may be removing. */
    private static final int FIND_ATTEMPTS = 20;

    private static final int MAPPED_SEGMENTS = 2;

    /** The path from a named log's journal, which is in {@code logs/<id>/journal}, to the {@code logs} directory. */
    private static final String LOGS_FROM_JOURNAL = "../..";

    /** A file of the journal, with the positions {@code [position, limit)}. */
    public record SegmentFile(String name, long position, long limit)
    {
    }

    private final Path directory;
    private final ReadableStorage storage;
    private final Identity identity;
    private Mark mark;
    private boolean isThisBoot;
    private Segments files;
    private SegmentView segments;
    private final List<JournalDamage> damages = new ArrayList<>();
    private final List<ReadOnlyJournal> recalled = new ArrayList<>();
    private long tailPosition;
    private long durablePosition;

    private JournalInspection(final Path directory, final ReadableStorage storage, final Identity identity)
    {
        this.directory = directory;
        this.storage = storage;
        this.identity = identity;
        findSegments();
        this.durablePosition = mark.durablePosition();
    }

    /**
     * Opens a journal and finds its files, but does not scan the records yet.
     *
     * @throws ConfigException if the directory contains no journal, or cannot be read.
     * @throws StorageFault if the file {@code identity} or {@code mark} is damaged, or a segment is missing.
     */
    public static JournalInspection open(final Path directory)
    {
        if (!Files.isDirectory(directory))
        {
            throw new ConfigException("there is no directory " + directory);
        }
        if (!Files.isReadable(directory) || !Files.isExecutable(directory))
        {
            throw new ConfigException("directory " + directory + " is not readable by this user");
        }
        final ReadableStorage storage = new ReadOnlyDirectory(directory);
        final List<String> names = storage.list();
        requireJournal(directory, names);
        final Identity identity = Identity.read(storage);
        return new JournalInspection(
            directory, new ReadOnlyDirectory(directory, writtenAhead(directory, identity.logId())), identity);
    }

    /** Inspects a journal on any storage, without a write-ahead file. {@code directory} names it in errors. */
    public static JournalInspection open(final Path directory, final ReadableStorage storage)
    {
        requireJournal(directory, storage.list());
        return new JournalInspection(directory, storage, Identity.read(storage));
    }

    /**
     * Returns this journal's bytes in the write-ahead file that all named logs share. The next startup will copy them
     * into the journal. The list is empty for the main log, and while a process has the journal open.
     */
    private static List<Piece> writtenAhead(final Path directory, final int logId)
    {
        final Path logs = directory.resolve(LOGS_FROM_JOURNAL);
        if (logId == 0 || !Files.exists(logs.resolve(WriteAheadFile.NAME)) || holderOf(directory).isPresent())
        {
            return List.of();
        }
        try (WriteAheadFile file = WriteAheadFile.open(new ReadOnlyDirectory(logs)))
        {
            return file.read().stream().filter(piece -> piece.logId() == logId).toList();
        }
    }

    /** Finds the process that has locked a journal. The lock of the node's main log also covers its named logs. */
    private static OptionalLong holderOf(final Path directory)
    {
        final Path own = directory.resolve(DiskStorage.LOCK_NAME);
        final Path logs = directory.resolve(LOGS_FROM_JOURNAL);
        final boolean isNamed = Files.exists(logs.resolve(WriteAheadFile.NAME));
        return LockHolder.of(isNamed ? logs.resolve("../journal").resolve(DiskStorage.LOCK_NAME) : own);
    }

    private void findSegments()
    {
        StorageFault lastFault = null;
        for (int i = 0; i < FIND_ATTEMPTS; i++)
        {
            // Read the mark first, so that the listing includes every segment up to the mark's durable position.
            mark = readMark(storage);
            isThisBoot = mark.bootId() == storage.bootId();
            files = new Segments(JournalDirectory.firstPosition(identity, mark), identity.segmentLength());
            segments = JournalDirectory.checkedView(storage, identity, files, MAPPED_SEGMENTS);
            try
            {
                JournalDirectory.findSegments(storage, files);
                JournalDirectory.refuseNoSegments(identity, mark, files);
                return;
            }
            catch (final StorageFault fault)
            {
                lastFault = fault;
            }
        }
        throw lastFault;
    }

    public Incarnation incarnation()
    {
        return identity.incarnation();
    }

    public long clusterId()
    {
        return identity.clusterId();
    }

    public int memberId()
    {
        return identity.memberId();
    }

    public int logId()
    {
        return identity.logId();
    }

    public int segmentLength()
    {
        return identity.segmentLength();
    }

    /** How many times the member was started with this directory; 0 if no startup has succeeded yet. */
    public int life()
    {
        return mark.life();
    }

    public long bootId()
    {
        return mark.bootId();
    }

    /** Whether the member was last started on this machine, and the machine has not rebooted since. */
    public boolean isThisBoot()
    {
        return isThisBoot;
    }

    /** Whether the member shut down cleanly; false if it is running or was killed. */
    public boolean isClosed()
    {
        return mark.isClean();
    }

    public Durability durability()
    {
        return mark.level();
    }

    /** The durable position as stored in the mark file. The real durable position may be higher. */
    public long markedPosition()
    {
        return mark.durablePosition();
    }

    /** Whether one of the two copies in the mark file cannot be read, so that the intact copy is used. */
    public boolean isMarkDamaged()
    {
        return mark.isOneCopyDamaged();
    }

    /**
     * Returns the id of the process that has the journal open, or empty if there is none or the operating system does
     * not list its file locks.
     */
    public OptionalLong process()
    {
        return holderOf(directory);
    }

    /** The segments, ordered by position; none if the member was never started. */
    public List<SegmentFile> segments()
    {
        final List<SegmentFile> found = new ArrayList<>();
        for (long at = files.firstPosition(); files.contains(at); at += files.segmentLength())
        {
            found.add(new SegmentFile(SegmentDescriptor.nameOf(at), at, at + files.segmentLength()));
        }
        return found;
    }

    /**
     * Reads all records, verifies every checksum, and classifies any damage.
     *
     * @throws StorageFault if the header of a segment is damaged, so that its records cannot be read.
     */
    public void scan(final InspectionHandler handler)
    {
        damages.clear();
        tailPosition = identity.startPosition();
        if (files.count() == 0)
        {
            return;
        }
        final Observer observer = new Observer(handler);
        while (!tryScan(observer))
        {
            segments.close();
            findSegments();
        }
    }

    /** Scans the journal once. Returns false if the member truncated records before the scan could read them. */
    private boolean tryScan(final Observer observer)
    {
        observer.isTruncatedMeanwhile = false;
        try
        {
            final Recovery recovery = new Recovery(files, segments, identity, mark, isThisBoot).scan(observer);
            if (observer.isTruncatedMeanwhile || recovery.verdicts.stream().anyMatch(found ->
                isTruncated(found.position())))
            {
                return false;
            }
            tailPosition = recovery.tailPosition();
            durablePosition = recovery.durablePosition();
            if (!observer.isStopped)
            {
                collectDamages(recovery);
            }
            return true;
        }
        catch (final StorageFault fault)
        {
            if (SegmentDescriptor.isName(fault.file()) &&
                isTruncated(SegmentDescriptor.basePositionOf(fault.file())))
            {
                return false;
            }
            throw fault;
        }
    }

    /** Returns whether a position was truncated. The member updates the mark file before it removes a segment. */
    private boolean isTruncated(final long position)
    {
        return position < readMark(storage).firstPosition();
    }

    private void collectDamages(final Recovery recovery)
    {
        damages.addAll(recovery.verdicts);
        final long torn = recovery.firstByteAfterTail();
        if (torn >= 0 && damages.stream().allMatch(JournalDamage::isOfOneEntry))
        {
            final Segment segment = segments.at(torn);
            damages.add(new JournalDamage(segment.name, JournalDamage.Kind.TORN_TAIL, torn, segment.limit(),
                "bytes after the last record that are not a complete record; the member has not acknowledged them."));
        }
    }

    /**
     * Scans all records, and returns them for replay into an acceptor. They are readable until this inspection is
     * closed.
     *
     * @throws StorageFault if the header of a segment is damaged.
     */
    public JournalRecords recall()
    {
        final Recovery recovery =
            new Recovery(files, segments, identity, mark, isThisBoot).scan(Recovery.NO_OBSERVER);
        final ReadOnlyJournal journal = new ReadOnlyJournal(
            new ReadOnlyDirectory(directory), files, segments, recovery, identity.startPosition());
        recalled.add(journal);
        return journal;
    }

    /** The damage that the last scan found, in position order; empty before a scan, or if the handler stopped it. */
    public List<JournalDamage> damages()
    {
        return List.copyOf(damages);
    }

    /** The end of the last record that the next startup would keep, according to the last scan. */
    public long tailPosition()
    {
        return tailPosition;
    }

    /** The highest durable position that the mark file or a record header of the last scan reports. */
    public long durablePosition()
    {
        return durablePosition;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(recalled);
        segments.close();
    }

    private static void requireJournal(final Path directory, final List<String> names)
    {
        if (!names.contains(Identity.NAME) && !names.contains(Mark.NAME) &&
            names.stream().noneMatch(SegmentDescriptor::isName))
        {
            throw new ConfigException("directory " + directory + " holds no journal: there is no file " +
                Identity.NAME + " in it, and no segment");
        }
        for (final String needed : List.of(Identity.NAME, Mark.NAME))
        {
            if (!names.contains(needed))
            {
                throw new StorageFault(needed, "is missing: put it back, or replace the member.");
            }
        }
    }

    private static Mark readMark(final ReadableStorage storage)
    {
        StorageFault lastFault = null;
        for (int i = 0; i < MARK_READ_ATTEMPTS; i++)
        {
            try
            {
                final Mark mark = Mark.open(storage);
                mark.close();
                if (!mark.isOneCopyDamaged() || i == MARK_READ_ATTEMPTS - 1)
                {
                    return mark;
                }
            }
            catch (final StorageFault fault)
            {
                lastFault = fault;
            }
        }
        throw lastFault;
    }

    /** Forwards a scan's findings to the handler, without duplicates if the scan has to restart. */
    private final class Observer implements Recovery.Observer
    {
        private final InspectionHandler handler;
        private final InspectedRecord record = new InspectedRecord();
        /** The handler has already received everything before this position, perhaps from an earlier attempt. */
        private long nextPosition;
        private boolean isTruncatedMeanwhile;
        private boolean isStopped;

        private Observer(final InspectionHandler handler)
        {
            this.handler = handler;
        }

        @Override
        public boolean onRecord(final boolean isBodyIntact, final Segment segment, final long position)
        {
            isTruncatedMeanwhile = !isBodyIntact && isTruncated(position);
            if (!isTruncatedMeanwhile && position >= nextPosition)
            {
                nextPosition = position + 1;
                isStopped = !handler.onRecord(record.at(segment, position, isBodyIntact));
            }
            return !isStopped && !isTruncatedMeanwhile;
        }

        @Override
        public boolean onGap(final long position, final long limit)
        {
            isTruncatedMeanwhile = isTruncated(position);
            if (!isTruncatedMeanwhile && position >= nextPosition)
            {
                nextPosition = limit;
                isStopped = !handler.onGap(position, limit);
            }
            return !isStopped && !isTruncatedMeanwhile;
        }
    }
}
