// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;

import io.synod.journal.StorageFault;
import io.synod.snapshot.SnapshotStorage.SnapshotFile;

/**
 * Manages a member's snapshot files. A snapshot is listed only once it is complete and durable. Thread-safe: one thread
 * may write a snapshot and another receive one, while others read or list.
 * <p>
 * If a failure leaves it unknown which snapshots would survive a crash, the store throws a {@link StorageFault}, and
 * the member stops. Any other failure costs only one snapshot, and throws an {@link IOException}.
 */
public final class SnapshotStore implements AutoCloseable
{
    final FilePool pool;

    private final SnapshotStorage storage;
    private final boolean isForced;
    private final boolean isReadOnly;
    private final SnapshotCatalog catalog;
    private final SnapshotReserve reserve;

    /** The number of open readers, by file name. */
    private final Map<String, Integer> readers = new HashMap<>();

    private ByteBuffer writersPiece;
    private ByteBuffer incomingPart;
    private boolean isWriting;
    private String receiving;
    private boolean isClosed;
    private StorageFault fault;
    private volatile boolean hasFiles;
    private volatile LongConsumer spaceFreer = length ->
    {
        // By default, only this store's reserve can be released.
    };

    private SnapshotStore(final SnapshotStorage storage, final boolean isForced, final boolean isReadOnly)
    {
        this.storage = storage;
        this.isForced = isForced;
        this.isReadOnly = isReadOnly;
        reserve = new SnapshotReserve(storage, isForced);
        pool = new FilePool(storage, isForced);
        catalog = new SnapshotCatalog(pool);
    }

    /**
     * Opens a member's snapshots, and removes files that a crash left unfinished. No other process or store may use the
     * directory. With {@code isForced}, files are synced, so that they survive a machine crash.
     *
     * @throws StorageFault if the directory cannot be read or synced.
     */
    public static SnapshotStore open(final SnapshotStorage storage, final boolean isForced)
    {
        final SnapshotStore store = new SnapshotStore(storage, isForced, false);
        try
        {
            storage.makeDirectory();
            if (isForced)
            {
                storage.forceDirectory();
            }
            store.catalog.readAll(storage, isForced);
            store.removeUnfinished();
            store.reserve.find();
            store.deleteUnheld();
            return store;
        }
        catch (final IOException e)
        {
            throw new StorageFault("snapshots", StorageFault.NO_POSITION, "cannot be opened: " + e, e);
        }
    }

    /**
     * Opens a member's snapshots read-only, which is safe while the member runs. The directory may be missing.
     *
     * @throws IOException if the directory cannot be read.
     */
    public static SnapshotStore inspect(final SnapshotStorage storage) throws IOException
    {
        final SnapshotStore store = new SnapshotStore(storage, false, true);
        store.catalog.readAll(storage, false);
        store.readFileTables();
        return store;
    }

    /** Deletes unfinished files, except the newest partial transfer if it is newer than all complete snapshots. */
    private void removeUnfinished() throws IOException
    {
        final List<String> names = storage.list();
        pool.find(names);
        readFileTables();
        final List<SnapshotInfo> complete = catalog.valid();
        final String newestPart = names.stream().filter(SnapshotNames::isReceived)
            .filter(name -> complete.isEmpty() || SnapshotNames.slotOf(name) > complete.get(0).head().slot())
            .max(Comparator.naturalOrder()).orElse(null);
        for (final String name : names)
        {
            if (SnapshotNames.isUnfinished(name) || SnapshotNames.isReceived(name) && !name.equals(newestPart))
            {
                storage.delete(name);
            }
        }
        if (newestPart != null)
        {
            pool.holdAll(FilePool.TRANSFER);
        }
    }

    /** Makes each snapshot hold its attached files. One that cannot be read holds all, as it may need any of them. */
    private void readFileTables() throws IOException
    {
        for (final SnapshotInfo info : catalog.foundWithFiles())
        {
            try (SnapshotReader reader = open(info))
            {
                pool.hold(info.fileName(), reader.fileTable().distinct());
            }
            catch (final SnapshotDamage damage)
            {
                onDamage(info, damage);
            }
        }
        catalog.damaged().forEach(damage -> pool.holdAll(damage.file()));
        hasFiles = !catalog.filesAt(0).isEmpty();
        catalog.measure();
    }

    /** The newest snapshot's length, without the files that it shares with the previous one. Does not block. */
    public long addedLength()
    {
        return catalog.addedLength();
    }

    /** Whether the last snapshot had attached files, even if it failed or is damaged. Does not block. */
    public boolean hasFiles()
    {
        return hasFiles;
    }

    /** The number of distinct files that are attached to a listed snapshot. */
    public int fileCount(final SnapshotInfo info)
    {
        return pool.heldBy(info.fileName()).size();
    }

    boolean isReadOnly()
    {
        return isReadOnly;
    }

    /** Returns the complete snapshots with a valid header and trailer, newest first. Does not touch the disk. */
    public List<SnapshotInfo> list()
    {
        return catalog.valid();
    }

    /**
     * Returns the first damage found in each unusable snapshot, sorted by name. Damage between the header and the
     * trailer is found only when the snapshot is read or verified.
     */
    public synchronized List<SnapshotDamage> damaged()
    {
        return catalog.damaged();
    }

    /**
     * Begins a new snapshot. Only one can be written at a time, and its writer must be closed.
     *
     * @throws SnapshotDiskFull if there is no space for it.
     */
    public synchronized SnapshotWriter create(final SnapshotHead head) throws IOException
    {
        checkWritable();
        if (isWriting)
        {
            throw new IllegalStateException(
                "a snapshot is already being written: close its writer first");
        }
        if (writersPiece == null)
        {
            writersPiece = storage.buffer(SnapshotFormat.MAX_PIECE_LENGTH).order(SnapshotFormat.BYTE_ORDER);
        }
        releaseReserveFor(expectedLength());
        final String name = SnapshotNames.unfinished(head.slot());
        final SnapshotWriter writer = new SnapshotWriter(
            this, new GrowingFile(storage, name, storage.create(name), isForced), head, writersPiece);
        isWriting = true;
        return writer;
    }

    /** Estimates the next snapshot's length as 1.25 times the {@link #addedLength}. Does no I/O. */
    public long expectedLength()
    {
        return addedLength() / 4 * 5;
    }

    /**
     * Opens a {@linkplain #list listed} snapshot. The reader must be closed.
     *
     * @throws SnapshotDamage if the file is damaged or no longer exists.
     */
    public SnapshotReader open(final SnapshotInfo info) throws IOException
    {
        final String name = SnapshotNames.complete(info.head().slot());
        final SnapshotFile file;
        synchronized (this)
        {
            file = SnapshotCatalog.open(storage, name);
            readers.merge(name, 1, Integer::sum);
        }
        SnapshotReader reader = null;
        try
        {
            reader = new SnapshotReader(this, name, file, info);
            return reader;
        }
        catch (final SnapshotDamage damage)
        {
            throw onDamage(info, damage);
        }
        finally
        {
            if (reader == null)
            {
                FileEnds.close(file);
                onReaderClosed(name);
            }
        }
    }

    /**
     * Verifies every byte of a {@linkplain #list listed} snapshot, and removes it from the list if it is damaged.
     *
     * @throws SnapshotDamage if it is damaged.
     */
    public void verify(final SnapshotInfo info) throws IOException
    {
        try (SnapshotReader reader = open(info))
        {
            reader.verifyExcept(Set.of());
        }
    }

    /**
     * Like {@link #verify}, before the previous snapshot is given up. It skips the attached files that both share,
     * because the previous snapshot would be no help if one of those were damaged.
     */
    public void verifyAdded(final SnapshotInfo info) throws IOException
    {
        try (SnapshotReader reader = open(info))
        {
            reader.verifyExcept(sharedFiles(info));
        }
    }

    private synchronized Set<PooledFile> sharedFiles(final SnapshotInfo info)
    {
        return catalog.filesBefore(info);
    }

    /**
     * Deletes the damaged snapshots that a valid one makes unnecessary, so that no startup lists them again.
     *
     * @throws IOException if a file cannot be deleted.
     */
    public synchronized void deleteDamaged() throws IOException
    {
        final List<SnapshotInfo> complete = catalog.valid();
        for (final SnapshotDamage damage : catalog.damaged())
        {
            final String name = damage.file();
            if (!isClosed && !complete.isEmpty() && SnapshotNames.slotOf(name) < complete.get(0).head().slot())
            {
                storage.delete(name);
                catalog.remove(name);
                pool.release(name);
            }
        }
        deleteUnheld();
    }

    synchronized void deleteUnheld()
    {
        try
        {
            if (!isClosed && fault == null)
            {
                pool.deleteUnheld(() -> forceNames("snapshots"));
            }
        }
        catch (final IOException e)
        {
            fault = new StorageFault("snapshots", StorageFault.NO_POSITION, "cannot be deleted: " + e, e);
            throw fault;
        }
    }

    /** Returns each damaged snapshot once, also those found at startup; null if there is no more. Does not block. */
    public SnapshotDamage pollDamage()
    {
        return catalog.pollDamage();
    }

    /**
     * Keeps the newest {@code count} valid snapshots, at least 1, and deletes older files unless they are in use. Old
     * damaged files and partial transfers are deleted too.
     *
     * @throws StorageFault if a file cannot be deleted.
     */
    public synchronized void keepNewest(final int count)
    {
        checkWritable();
        if (count < 1)
        {
            throw new IllegalArgumentException("at least 1 snapshot must be kept, not " + count);
        }
        final List<SnapshotInfo> complete = catalog.valid();
        if (complete.size() < count)
        {
            return;
        }
        deleteBefore(complete.get(count - 1).head().slot());
    }

    /**
     * Deletes the snapshots that end before slot {@code firstSlot - 1}, because a log that starts at {@code firstSlot}
     * cannot be replayed on top of them. The newest snapshot and any files that are in use are always kept.
     */
    public synchronized void keepContinued(final long firstSlot)
    {
        checkWritable();
        final List<SnapshotInfo> complete = catalog.valid();
        if (!complete.isEmpty())
        {
            deleteBefore(Math.min(firstSlot - 1, complete.get(0).head().slot()));
        }
    }

    private void deleteBefore(final long oldestKept)
    {
        final long newest = catalog.valid().get(0).head().slot();
        try
        {
            for (final String name : storage.list())
            {
                final boolean isOld = SnapshotNames.isComplete(name) && SnapshotNames.slotOf(name) < oldestKept ||
                    SnapshotNames.isReceived(name) && SnapshotNames.slotOf(name) <= newest;
                if (isOld && !readers.containsKey(name) && !name.equals(receiving))
                {
                    catalog.remove(name);
                    storage.delete(name);
                    pool.release(SnapshotNames.isReceived(name) && receiving == null ? FilePool.TRANSFER : name);
                }
            }
            deleteUnheld();
        }
        catch (final IOException e)
        {
            throw new StorageFault("snapshots", StorageFault.NO_POSITION, "cannot be deleted: " + e, e);
        }
    }

    /** Sets how many bytes the {@code reserve} file sets aside for the next snapshot; initially 0. */
    public void reserve(final long length)
    {
        reserve.want(length);
    }

    /**
     * Sets a callback that runs before each new snapshot file is created, and may free disk space for it. The callback
     * gets the file's expected length, or 0 if that is unknown.
     */
    public void beforeEachFile(final LongConsumer newSpaceFreer)
    {
        spaceFreer = newSpaceFreer;
    }

    /** Creates the {@code reserve} file if it is missing and there is space for it. Blocks on the disk. */
    public synchronized void makeReserve()
    {
        if (!isClosed && !isWriting && receiving == null)
        {
            reserve.make();
        }
    }

    /** The length of the {@code reserve} file; 0 if it does not exist. */
    public long reservedBytes()
    {
        return reserve.length();
    }

    /**
     * Returns how many bytes the {@code reserve} file is short of its wanted length. Other files must leave this much
     * disk space free. Does not touch the disk.
     */
    public long lackingReserve()
    {
        return reserve.lacking();
    }

    /**
     * Starts to receive a peer's snapshot. If a partial file of the same snapshot exists, it is verified and the
     * transfer resumes. Partial files of other snapshots are deleted. Only one snapshot can be received at a time, and
     * the returned object must be closed.
     *
     * @throws SnapshotDamage if the offered length is impossible.
     * @throws SnapshotDiskFull if there is no space for it.
     */
    public IncomingSnapshot receive(final SnapshotInfo offered) throws IOException
    {
        final String name = SnapshotNames.received(offered);
        if (offered.length() < SnapshotFormat.MIN_FILE_LENGTH)
        {
            throw new SnapshotDamage(name, 0, "no snapshot is " + offered.length() + " bytes long: ask another peer.");
        }
        beginReceiving(name);
        IncomingSnapshot incoming = null;
        try
        {
            releaseReserveFor(offered.length());
            incoming = IncomingSnapshot.open(this, storage, offered, incomingPart, isForced);
            return incoming;
        }
        finally
        {
            if (incoming == null)
            {
                onIncomingClosed();
            }
        }
    }

    private synchronized void releaseReserveFor(final long length) throws IOException
    {
        reserve.releaseFor(length);
        spaceFreer.accept(length);
    }

    private synchronized void beginReceiving(final String name)
    {
        checkWritable();
        if (receiving != null)
        {
            throw new IllegalStateException("snapshot " + receiving + " is already being received: close it first");
        }
        if (incomingPart == null)
        {
            incomingPart = storage.buffer(SnapshotFormat.MAX_PIECE_LENGTH).order(SnapshotFormat.BYTE_ORDER);
        }
        receiving = name;
    }

    /**
     * Gives a complete and durable file its final name, and adds it to the list. A file that replaces a listed snapshot
     * of the same slot is verified first, because the log may have been truncated up to that slot.
     */
    void publish(final GrowingFile file, final SnapshotInfo info, final FileTable files) throws IOException
    {
        if (list().stream().anyMatch(listed -> listed.head().slot() == info.head().slot()))
        {
            file.verify(info);
        }
        rename(file, info, files);
    }

    private synchronized void rename(final GrowingFile file, final SnapshotInfo info, final FileTable files)
        throws IOException
    {
        checkWritable();
        final String name = SnapshotNames.complete(info.head().slot());
        if (files.length() > 0)
        {
            // The names of the attached files must be durable before the snapshot's name can be.
            forceNames(file.name);
        }
        try
        {
            storage.rename(file.name, name);
        }
        catch (final IOException e)
        {
            throw file.abandon(e);
        }
        forceNames(name);
        pool.hold(name, files.distinct());
        hasFiles = files.length() > 0;
        catalog.add(info);
    }

    private void forceNames(final String name)
    {
        try
        {
            if (isForced)
            {
                storage.forceDirectory();
            }
        }
        catch (final IOException e)
        {
            fault = new StorageFault(name, StorageFault.NO_POSITION, "its directory cannot be synced to disk " +
                "(fsync): " + e, e);
            throw fault;
        }
    }

    private void checkWritable()
    {
        if (isReadOnly)
        {
            throw new IllegalStateException("these snapshots are open read-only");
        }
        if (isClosed)
        {
            throw new IllegalStateException("the snapshots of this member are closed");
        }
        if (fault != null)
        {
            throw fault;
        }
    }

    /** Removes a damaged snapshot from the list. */
    synchronized SnapshotDamage onDamage(final SnapshotInfo info, final SnapshotDamage damage)
    {
        catalog.onDamage(info, damage);

        return damage;
    }

    /** Removes every snapshot that has a damaged file from the list. The cause may be null. */
    synchronized void onDamage(final PooledFile file, final String found, final IOException cause)
    {
        catalog.onDamage(file, found, cause);
    }

    void onFileAttached()
    {
        hasFiles = true;
    }

    synchronized void onReaderClosed(final String name)
    {
        readers.computeIfPresent(name, (key, count) -> count == 1 ? null : count - 1);
    }

    synchronized void onWriterClosed()
    {
        isWriting = false;
        deleteUnheld();
    }

    synchronized void onIncomingClosed()
    {
        final String name = receiving;
        receiving = null;
        if (!isClosed && !pool.heldBy(FilePool.TRANSFER).isEmpty() && !exists(name))
        {
            // The transfer is finished or abandoned, so nothing is left to resume.
            pool.release(FilePool.TRANSFER);
            deleteUnheld();
        }
    }

    private boolean exists(final String name)
    {
        try
        {
            return storage.list().contains(name);
        }
        catch (final IOException unknown)
        {
            return true;
        }
    }

    /** Rejects further changes. Open writers and readers must be closed by their owners. */
    @Override
    public synchronized void close()
    {
        isClosed = true;
    }
}
