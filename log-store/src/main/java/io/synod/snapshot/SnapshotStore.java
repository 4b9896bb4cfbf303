// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

import io.synod.journal.StorageFault;
import io.synod.snapshot.SnapshotStorage.SnapshotFile;

/**
 * The snapshot files of one member. A snapshot appears in the list when it is complete and durable, and never before.
 * Thread-safe: one thread may write a snapshot and one receive another while others read or list.
 *
 * <p>
 * Only a failure that leaves it unknown which snapshots a crash would leave throws a {@link StorageFault}: then the
 * member stops. Every other failure costs one snapshot, and is an {@link IOException}.
 */
public final class SnapshotStore implements AutoCloseable
{
    private final SnapshotStorage storage;
    private final boolean isForced;
    private final boolean isReadOnly;
    private final SnapshotCatalog catalog = new SnapshotCatalog();
    private final SnapshotReserve reserve;

    /** Number of readers of each file that has any. */
    private final Map<String, Integer> readers = new HashMap<>();

    private ByteBuffer writersPiece;
    private ByteBuffer incomingPart;
    private boolean isWriting;
    private String receiving;
    private boolean isClosed;
    private StorageFault fault;
    private volatile LongConsumer roomMaker = length ->
    {
        // There is no reserve but this store's own.
    };

    private SnapshotStore(final SnapshotStorage storage, final boolean isForced, final boolean isReadOnly)
    {
        this.storage = storage;
        this.isForced = isForced;
        this.isReadOnly = isReadOnly;
        reserve = new SnapshotReserve(storage, isForced);
    }

    /**
     * Opens the snapshots of a member, and removes what a crash has left unfinished. No other process or store may use
     * the directory. Forced files survive a failure of the machine.
     *
     * @throws StorageFault if the directory cannot be read or forced.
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
            return store;
        }
        catch (final IOException e)
        {
            throw new StorageFault("snapshots", StorageFault.NO_POSITION, "cannot be opened: " + e, e);
        }
    }

    /**
     * Opens the snapshots of a member only to list, read and verify them, also while the member runs. The directory may
     * be missing.
     *
     * @throws IOException if the directory cannot be read.
     */
    public static SnapshotStore inspect(final SnapshotStorage storage) throws IOException
    {
        final SnapshotStore store = new SnapshotStore(storage, false, true);
        store.catalog.readAll(storage, false);
        return store;
    }

    /** A received part is kept if it is newer than all complete snapshots: then the member may still need it. */
    private void removeUnfinished() throws IOException
    {
        final List<String> names = storage.list();
        final List<SnapshotInfo> complete = catalog.sound();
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
    }

    /** The complete snapshots whose heads and ends are sound, newest first. Does not touch the disk. */
    public List<SnapshotInfo> list()
    {
        return catalog.sound();
    }

    /**
     * The first damage of each snapshot that cannot be used, sorted by name. Those that are damaged inside are known
     * only after they were read or verified.
     */
    public synchronized List<SnapshotDamage> damaged()
    {
        return catalog.damaged();
    }

    /**
     * Begins a new snapshot. Only one can be written at a time, and its writer must be closed.
     *
     * @throws SnapshotDiskFull if there is no room for it.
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
        giveUpReserveFor(expectedLength());
        final String name = SnapshotNames.unfinished(head.slot());
        final SnapshotWriter writer = new SnapshotWriter(
            this, new GrowingFile(storage, name, storage.create(name), isForced), head, writersPiece);
        isWriting = true;
        return writer;
    }

    /**
     * How many bytes the next snapshot may have: a quarter more than the last one, or 0 if there is none yet. Does not
     * touch the disk.
     */
    public long expectedLength()
    {
        final List<SnapshotInfo> complete = catalog.sound();
        return complete.isEmpty() ? 0 : complete.get(0).length() / 4 * 5;
    }

    /**
     * Opens a snapshot of {@link #list}. The reader must be closed.
     *
     * @throws SnapshotDamage if the file is damaged or not there any more.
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
     * Checks every byte of a snapshot of {@link #list}. One that is damaged is not listed any more.
     *
     * @throws SnapshotDamage if it is damaged.
     */
    public void verify(final SnapshotInfo info) throws IOException
    {
        try (SnapshotReader reader = open(info))
        {
            reader.verify();
        }
    }

    /**
     * Deletes the files that are older than the newest ones, also if they are damaged or were received in part, but
     * none that is in use. The count of sound snapshots that stay must be at least 1.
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
        final List<SnapshotInfo> complete = catalog.sound();
        if (complete.size() < count)
        {
            return;
        }
        deleteBefore(complete.get(count - 1).head().slot());
    }

    /**
     * Deletes the snapshots that the log does not continue any more, except for the newest one. Otherwise as
     * {@link #keepNewest}.
     */
    public synchronized void keepContinued(final long firstSlot)
    {
        checkWritable();
        final List<SnapshotInfo> complete = catalog.sound();
        if (!complete.isEmpty())
        {
            deleteBefore(Math.min(firstSlot - 1, complete.get(0).head().slot()));
        }
    }

    private void deleteBefore(final long oldestKept)
    {
        final long newest = catalog.sound().get(0).head().slot();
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
                }
            }
        }
        catch (final IOException e)
        {
            throw new StorageFault("snapshots", StorageFault.NO_POSITION, "cannot be deleted: " + e, e);
        }
    }

    /** Sets how many bytes of the disk are kept for the next snapshot, in the file {@code reserve}; 0 at first. */
    public void reserve(final long length)
    {
        reserve.want(length);
    }

    /** Announces the expected length of each new file, 0 if unknown, to somebody who can free space for it. */
    public void beforeEachFile(final LongConsumer newRoomMaker)
    {
        roomMaker = newRoomMaker;
    }

    /** Makes the reserve if it is missing and there is room for it. Waits for the disk. */
    public synchronized void makeReserve()
    {
        if (!isClosed && !isWriting && receiving == null)
        {
            reserve.make();
        }
    }

    /** Length of the reserve; 0 if it is not there. */
    public long reservedBytes()
    {
        return reserve.length();
    }

    /**
     * The bytes that others must leave free until the reserve is there; 0 if it is, or if none is wanted. Does not
     * touch the disk.
     */
    public long lackingReserve()
    {
        return reserve.lacking();
    }

    /**
     * Receives a snapshot of a peer, and continues it if a part of the same one is there: then that part is read and
     * checked first. Parts of others are deleted. Only one can be received at a time. The result must be closed.
     *
     * @throws SnapshotDamage if there can be no such snapshot.
     * @throws SnapshotDiskFull if there is no room for it.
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
            giveUpReserveFor(offered.length());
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

    private synchronized void giveUpReserveFor(final long length) throws IOException
    {
        reserve.giveUpFor(length);
        roomMaker.accept(length);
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

    /** Gives a file that is complete and durable its name. */
    synchronized void publish(final GrowingFile file, final SnapshotInfo info) throws IOException
    {
        checkWritable();
        final String name = SnapshotNames.complete(info.head().slot());
        try
        {
            storage.rename(file.name, name);
        }
        catch (final IOException e)
        {
            throw file.giveUp(e);
        }
        forceNames(name);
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

    /** Takes a damaged snapshot off the list. */
    synchronized SnapshotDamage onDamage(final SnapshotInfo info, final SnapshotDamage damage)
    {
        catalog.onDamage(info, damage);
        return damage;
    }

    synchronized void onReaderClosed(final String name)
    {
        readers.computeIfPresent(name, (key, count) -> count == 1 ? null : count - 1);
    }

    synchronized void onWriterClosed()
    {
        isWriting = false;
    }

    synchronized void onIncomingClosed()
    {
        receiving = null;
    }

    /** Refuses further changes. Writers and readers are closed by those who opened them. */
    @Override
    public synchronized void close()
    {
        isClosed = true;
    }
}
