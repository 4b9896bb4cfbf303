// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.io.SyncFailedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.synod.SnapshotFiles;
import io.synod.support.FileTrees;
import io.synod.system.OperatingSystem;

/**
 * The directory with the files of one {@link CompactedLog}. It is created when the first file is written. A file that
 * is no longer needed is deleted once no snapshot is being written. Thread-safe.
 */
final class SegmentFiles
{
    /**
     * Files are synced in pieces of this length while they grow. A snapshot would otherwise sync megabytes at once, and
     * the journal's fsync would wait for that.
     */
    static final int SYNC_LENGTH = 512 << 10;

    /** A snapshot copies a shorter file each time, so it must verify that file each time. */
    private static final int MIN_LINKED_LENGTH = 64 << 10;

    private final Path parent;
    private final List<Long> unneeded = new ArrayList<>();
    private Path directory;
    private long nextNumber;
    private int pins;
    private boolean isRetired;
    /** The files of the last snapshot. The member has their checksums, and finds later damage. */
    private volatile Set<Long> verified = Set.of();

    /** The raw files whose fsync has failed. It also guards the next field, and is locked during such an fsync. */
    private final Set<Long> unsyncable = new HashSet<>();
    /** The last raw file that a snapshot has. The member syncs it, and must see any failure. */
    private long lastInSnapshot = -1;

    SegmentFiles(final Path parent)
    {
        this.parent = parent;
    }

    synchronized long newNumber()
    {
        return nextNumber++;
    }

    Path pathOf(final long number) throws IOException
    {
        return directory().resolve(Long.toString(number));
    }

    /** The name is unique, because the cleaner may still be using the files of an earlier state or replica. */
    private synchronized Path directory() throws IOException
    {
        if (directory == null)
        {
            if (isRetired && pins == 0)
            {
                throw new IOException("the partition's state was closed or replaced");
            }
            if (!Files.isDirectory(parent))
            {
                Files.createDirectory(parent);
            }
            directory = Files.createTempDirectory(parent, "compacted-");
        }
        return directory;
    }

    void sync(final long number) throws IOException
    {
        if (!OperatingSystem.CURRENT.unlinksOpenFiles())
        {
            // Snapshots cannot link these files, and sync their copies instead.
            return;
        }
        try (RandomAccessFile file = new RandomAccessFile(pathOf(number).toFile(), "r"))
        {
            file.getFD().sync();
        }
    }

    /** Syncs a raw file. After a failure no snapshot may have it, because a second fsync would falsely succeed. */
    void syncRaw(final long number)
    {
        synchronized (unsyncable)
        {
            try
            {
                if (number > lastInSnapshot)
                {
                    sync(number);
                }
            }
            catch (final SyncFailedException ex)
            {
                unsyncable.add(number);
            }
            catch (final IOException ex)
            {
                // The file was deleted meanwhile, or cannot be opened. A snapshot does not depend on this call.
                return;
            }
        }
    }

    /** Keeps all files until {@link #unpin}. */
    synchronized void pin()
    {
        pins++;
    }

    void unpin()
    {
        synchronized (this)
        {
            pins--;
        }
        delete(List.of());
    }

    /** Deletes the directory. A cleaning that has created a file meanwhile calls {@link #delete} when it ends. */
    void retire()
    {
        synchronized (this)
        {
            isRetired = true;
        }
        delete(List.of());
    }

    /** Ignores failures: they cost only disk space, until the member restarts. */
    void delete(final Collection<Long> numbers)
    {
        final List<Path> paths = new ArrayList<>();
        synchronized (this)
        {
            unneeded.addAll(numbers);
            if (pins > 0 || directory == null)
            {
                return;
            }
            unneeded.forEach(number -> paths.add(directory.resolve(Long.toString(number))));
            unneeded.clear();
            if (isRetired)
            {
                paths.add(directory);
            }
        }
        paths.forEach(FileTrees::tryDelete);
    }

    /** Writes pinned files to a snapshot. It verifies the new ones first, because the log is truncated afterward. */
    void write(final List<Segment> segments, final OutputStream out) throws IOException
    {
        handOver(segments);
        final Path links = Files.createTempDirectory(directory(), "snapshot-");
        try
        {
            for (final Segment segment : segments)
            {
                if (segment.fileLength() < MIN_LINKED_LENGTH || !verified.contains(segment.number()))
                {
                    new Blocks(this, segment.number()).verify(segment.fileLength());
                }
                link(pathOf(segment.number()), links);
            }
            SnapshotFiles.write(links, out);
            verified = numbersOf(segments);
        }
        finally
        {
            FileTrees.tryDelete(links);
        }
    }

    private void handOver(final List<Segment> segments) throws IOException
    {
        synchronized (unsyncable)
        {
            for (final Segment segment : segments)
            {
                if (unsyncable.contains(segment.number()))
                {
                    throw new DamagedSegmentException(pathOf(segment.number()), "could not be synced to disk (fsync)");
                }
                lastInSnapshot = segment.isRaw() ? Math.max(lastInSnapshot, segment.number()) : lastInSnapshot;
            }
        }
    }

    private static void link(final Path file, final Path links) throws IOException
    {
        if (!OperatingSystem.CURRENT.unlinksOpenFiles())
        {
            // A link could not be deleted while the file is being read.
            Files.copy(file, links.resolve(file.getFileName()));
            return;
        }
        try
        {
            Files.createLink(links.resolve(file.getFileName()), file);
        }
        catch (final UnsupportedOperationException | FileSystemException ex)
        {
            // Some file systems have no hard links.
            Files.copy(file, links.resolve(file.getFileName()));
        }
    }

    /** Reads what {@link #write} has written. There must be no files yet. */
    void read(final List<Segment> segments, final InputStream in) throws IOException
    {
        SnapshotFiles.read(in, directory());
        for (final Segment segment : segments)
        {
            if (Files.size(pathOf(segment.number())) != segment.fileLength())
            {
                throw new IOException("file " + segment.number() + " of the snapshot has the wrong length");
            }
        }
        verified = numbersOf(segments);
        synchronized (this)
        {
            nextNumber = verified.stream().mapToLong(number -> number + 1).max().orElse(0);
        }
    }

    static Set<Long> numbersOf(final List<Segment> segments)
    {
        return segments.stream().map(Segment::number).collect(Collectors.toUnmodifiableSet());
    }
}
