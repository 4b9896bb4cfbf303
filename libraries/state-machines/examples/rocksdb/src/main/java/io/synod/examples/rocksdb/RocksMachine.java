// SPDX-License-Identifier: Apache-2.0
package io.synod.examples.rocksdb;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.rocksdb.Checkpoint;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatchWithIndex;
import org.rocksdb.WriteOptions;

import io.synod.ReplicatedStateMachine;
import io.synod.SnapshotFiles;

/**
 * A replicated map in RocksDB. A command is a {@link #put}, and a query is a key.
 * <p>
 * The database has no write-ahead log and no record of the last applied command. Each startup discards it: the member
 * then restores the last checkpoint, and replays its own log from there.
 */
public final class RocksMachine implements ReplicatedStateMachine, AutoCloseable
{
    private static final int SNAPSHOT_FORMAT = 1;
    private static final byte[] MALFORMED = "malformed".getBytes(StandardCharsets.US_ASCII);

    static
    {
        RocksDB.loadLibrary();
    }

    private final Path live;
    private final Path checkpoint;
    /** Files are written back a megabyte at a time, because one large fsync would delay the journal's. */
    private final Options options =
        new Options().setCreateIfMissing(true).setAvoidFlushDuringShutdown(true).setBytesPerSync(1 << 20);
    private final WriteOptions writeOptions = new WriteOptions().setDisableWAL(true);
    private final ReadOptions readOptions = new ReadOptions();
    /** The writes that the database does not have yet. They are outside the heap, and queries see them. */
    private final WriteBatchWithIndex pending = new WriteBatchWithIndex(true);
    private final CRC32C checksum = new CRC32C();
    /** While a checkpoint is due, the database must stay as it was at {@link #snapshot}. */
    private volatile boolean isCheckpointDue;
    /** Replaced only under this object's lock, so that it is never closed during a checkpoint. */
    private RocksDB database;
    private long digest;

    /** The directory belongs to this instance, and should be on the file system of the member's data directory. */
    public RocksMachine(final Path directory) throws IOException
    {
        live = Files.createDirectories(directory).resolve("live");
        checkpoint = directory.resolve("checkpoint");
        delete(live);
        delete(checkpoint);
        open();
    }

    /** Encodes a command that sets a key, or deletes it if the value is empty. */
    public static byte[] put(final byte[] key, final byte[] value)
    {
        return ByteBuffer.allocate(Integer.BYTES + key.length + value.length)
            .putInt(key.length).put(key).put(value).array();
    }

    @Override
    public void onCommand(final Command command, final Reply reply)
    {
        final byte[] bytes = new byte[command.length()];
        command.buffer().getBytes(command.offset(), bytes);
        final int keyLength = bytes.length < Integer.BYTES ? -1 : ByteBuffer.wrap(bytes).getInt();
        if (keyLength < 0 || keyLength > bytes.length - Integer.BYTES)
        {
            reply.reply(new UnsafeBuffer(MALFORMED), 0, MALFORMED.length);
            return;
        }

        final int valueOffset = Integer.BYTES + keyLength;
        try
        {
            write(Arrays.copyOfRange(bytes, Integer.BYTES, valueOffset),
                Arrays.copyOfRange(bytes, valueOffset, bytes.length));
        }
        catch (final RocksDBException ex)
        {
            // This stops the member, whose state would otherwise differ from the others'.
            throw new IllegalStateException("RocksDB cannot write to " + live, ex);
        }
        checksum.reset();
        checksum.update(bytes);
        digest = digest * 31 + checksum.getValue();
    }

    private void write(final byte[] key, final byte[] value) throws RocksDBException
    {
        if (value.length == 0)
        {
            pending.delete(key);
        }
        else
        {
            pending.put(key, value);
        }
        if (!isCheckpointDue)
        {
            writePending();
        }
    }

    private void writePending() throws RocksDBException
    {
        database.write(writeOptions, pending);
        pending.clear();
    }

    /** Replies with the key's value, or with nothing. */
    @Override
    public void onQuery(final Query query, final Reply reply)
    {
        final byte[] key = new byte[query.length()];
        query.buffer().getBytes(query.offset(), key);
        try
        {
            final byte[] value = pending.getFromBatchAndDB(database, readOptions, key);
            if (value != null)
            {
                reply.reply(new UnsafeBuffer(value), 0, value.length);
            }
        }
        catch (final RocksDBException ex)
        {
            throw new IllegalStateException("RocksDB cannot read from " + live, ex);
        }
    }

    /** Covers the writes. The files cannot be compared, because each member compacts them at different times. */
    @Override
    public long digest()
    {
        return digest;
    }

    /** Two checkpoints of one state differ, which rules out a spare instance. Tests with real members restore them. */
    @Override
    public boolean needsTrialRestore()
    {
        return false;
    }

    /** A checkpoint must flush the memtable, which is slow. So it is made on the snapshot thread. */
    @Override
    public Snapshot snapshot()
    {
        try
        {
            writePending();
        }
        catch (final RocksDBException ex)
        {
            throw new IllegalStateException("RocksDB cannot write to " + live, ex);
        }
        isCheckpointDue = true;
        final RocksDB captured = database;
        final long capturedDigest = digest;

        return new Snapshot()
        {
            @Override
            public void writeTo(final OutputStream out) throws IOException
            {
                makeCheckpoint(captured);
                isCheckpointDue = false;
                final DataOutputStream data = new DataOutputStream(out);
                data.writeInt(SNAPSHOT_FORMAT);
                data.writeLong(capturedDigest);
                SnapshotFiles.write(checkpoint, data);
            }

            @Override
            public void close()
            {
                isCheckpointDue = false;
                delete(checkpoint);
            }
        };
    }

    private synchronized void makeCheckpoint(final RocksDB captured) throws IOException
    {
        if (!captured.isOwningHandle())
        {
            throw new IOException("the database was closed, or replaced by a peer's snapshot");
        }
        try (Checkpoint maker = Checkpoint.create(captured))
        {
            maker.createCheckpoint(checkpoint.toString());
        }
        catch (final RocksDBException ex)
        {
            throw new IOException("RocksDB cannot create " + checkpoint, ex);
        }
    }

    @Override
    public synchronized void restore(final InputStream in) throws IOException
    {
        final DataInputStream data = new DataInputStream(in);
        final int format = data.readInt();
        if (format != SNAPSHOT_FORMAT)
        {
            throw new IOException("the snapshot has the unknown format " + format);
        }
        digest = data.readLong();
        pending.clear();
        database.close();
        delete(live);
        SnapshotFiles.read(data, live);
        open();
    }

    private void open() throws IOException
    {
        try
        {
            database = RocksDB.open(options, live.toString());
        }
        catch (final RocksDBException ex)
        {
            throw new IOException("RocksDB cannot open " + live, ex);
        }
    }

    private static void delete(final Path directory)
    {
        IoUtil.delete(directory.toFile(), false);
    }

    /** Call this after the member has been closed. */
    @Override
    public synchronized void close()
    {
        CloseHelper.closeAll(database, pending, readOptions, writeOptions, options);
    }
}
