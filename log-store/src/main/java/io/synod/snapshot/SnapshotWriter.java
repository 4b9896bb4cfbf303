// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;

import org.agrona.CloseHelper;

import static io.synod.snapshot.SnapshotFormat.END_LENGTH;
import static io.synod.snapshot.SnapshotFormat.PIECE_HEADER_LENGTH;
import static io.synod.snapshot.SnapshotFormat.TABLE_SECTION;

/**
 * Writes a new snapshot, section by section. If it is closed before {@link #finish}, or a write fails, the file is
 * deleted and the other snapshots are unaffected. Not thread-safe.
 */
public final class SnapshotWriter implements AutoCloseable
{
    /** The lowest rate limit allowed: one piece (64 KiB) per second. */
    public static final long MIN_BYTES_PER_SECOND = SnapshotFormat.MAX_PIECE_LENGTH;

    /** The rate for a background snapshot, low enough that clients do not notice it. */
    public static final long BACKGROUND_BYTES_PER_SECOND = 16L << 20;

    private final SnapshotStore store;
    private final GrowingFile file;
    private final SnapshotHead head;
    private final ByteBuffer piece;
    private final SectionTable sections = new SectionTable();
    private final NewFiles files;
    private final int headChecksum;
    private long bytesPerSecond = Long.MAX_VALUE;
    private long digest;
    private long pieces;
    private SectionOutput current;
    private boolean isFinished;
    private boolean isClosed;

    SnapshotWriter(final SnapshotStore store, final GrowingFile file, final SnapshotHead head, final ByteBuffer piece)
        throws IOException
    {
        this.store = store;
        this.file = file;
        this.head = head;
        files = new NewFiles(store, store.pool);
        this.piece = piece.clear().position(PIECE_HEADER_LENGTH);
        final ByteBuffer encoded = SnapshotFormat.encode(head);
        headChecksum = SnapshotFormat.headChecksum(encoded);
        digest = SnapshotFormat.addToDigest(0, headChecksum);
        file.write(encoded);
    }

    /**
     * Limits the rate of further writes by pausing the writing thread. The limit must be at least
     * {@link #MIN_BYTES_PER_SECOND}; {@link Long#MAX_VALUE} means no limit.
     */
    public void bytesPerSecond(final long limit)
    {
        if (limit < MIN_BYTES_PER_SECOND)
        {
            throw new IllegalArgumentException("a snapshot cannot be written at " + limit +
                " bytes per second: at least " + MIN_BYTES_PER_SECOND);
        }
        file.limitRate(limit);
        bytesPerSecond = limit;
    }

    /**
     * Attaches a file that is not empty and never changes, and returns its number for {@link SnapshotReader#extract}.
     * The file may be deleted afterward. Only a file on another file system is read now, because it has to be copied.
     * After a failure, the snapshot cannot be finished.
     */
    public int attach(final Path source, final Runnable onProgress) throws IOException
    {
        file.checkUsable();
        try
        {
            return files.attach(source, bytesPerSecond, onProgress);
        }
        catch (final IOException failure)
        {
            throw file.abandon(failure);
        }
    }

    /** As {@link SnapshotReader#extract}, for a trial restore of this snapshot before it is finished. */
    public void extract(final int number, final Path target, final Runnable onProgress) throws IOException
    {
        file.checkUsable();
        files.extract(number, target, onProgress);
    }

    /** See {@link SnapshotStorage#isOnDisk}. */
    public boolean isOnDisk()
    {
        return store.pool.storage.isOnDisk();
    }

    public boolean hasFiles()
    {
        return !files.isEmpty();
    }

    /**
     * Begins a section, and ends the previous one. Ids must not be negative, and each may be used only once. The stream
     * is buffered: closing it ends the section, and flushing it does nothing. It throws an {@link IOException} if the
     * snapshot cannot be written, which is a {@link SnapshotDiskFull} if the disk is full.
     */
    public OutputStream section(final int id) throws IOException
    {
        CloseHelper.close(current);
        if (id < 0 || sections.find(id) != null || sections.size() == SectionTable.MAX_SECTIONS)
        {
            throw new IllegalArgumentException("section " + id + " cannot be written: ids begin at 0, each is " +
                "written once, and there are at most " + SectionTable.MAX_SECTIONS);
        }
        current = new SectionOutput(id);
        return current;
    }

    /** Completes the file, makes it durable, and adds it to the store. */
    public SnapshotInfo finish() throws IOException
    {
        file.checkUsable();
        final FileTable table = files.finish();
        if (hasFiles())
        {
            section(FileTable.SECTION).write(table.encode());
        }
        CloseHelper.close(current);
        final long tableOffset = file.length();
        sections.encode(piece);
        writePiece(TABLE_SECTION);
        final long length = file.length() + END_LENGTH;
        final SnapshotInfo info = new SnapshotInfo(head, length + table.length(), file.timeMs(), digest);
        file.write(SnapshotFormat.encode(new SnapshotFormat.End(
            length, pieces, tableOffset, digest, info.writtenMs(), headChecksum, table.length())));
        file.finish();
        if (hasFiles())
        {
            file.overwrite(SnapshotFormat.FORMAT_OFFSET, SnapshotFormat.buffer(4).putInt(0, SnapshotFormat.FORMAT));
        }
        store.publish(file, info, table);
        isFinished = true;
        close();
        return info;
    }

    private void writePiece(final int section) throws IOException
    {
        final int bodyLength = piece.position() - PIECE_HEADER_LENGTH;
        final int checksum = SnapshotFormat.sealPiece(piece, headChecksum, file.length(), section, bodyLength);
        digest = SnapshotFormat.addToDigest(digest, checksum);
        pieces++;
        file.write(piece.flip());
        piece.clear().position(PIECE_HEADER_LENGTH);
    }

    @Override
    public void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            try
            {
                if (!isFinished)
                {
                    file.abandon(new IOException("it was closed before it was finished"));
                }
            }
            finally
            {
                files.close();
                store.onWriterClosed();
            }
        }
    }

    /** Splits a section's bytes into checksummed pieces ({@link SnapshotFormat}). */
    private final class SectionOutput extends OutputStream
    {
        private final int id;

        private SectionOutput(final int id)
        {
            this.id = id;
        }

        @Override
        public void write(final int b) throws IOException
        {
            checkOpen();
            piece.put((byte)b);
            writeIfFull();
        }

        @Override
        public void write(final byte[] bytes, final int offset, final int length) throws IOException
        {
            Objects.checkFromIndexSize(offset, length, bytes.length);
            checkOpen();
            int written = 0;
            while (written < length)
            {
                final int count = Math.min(length - written, piece.remaining());
                piece.put(bytes, offset + written, count);
                written += count;
                writeIfFull();
            }
        }

        private void writeIfFull() throws IOException
        {
            if (!piece.hasRemaining())
            {
                writeOut();
            }
        }

        private void writeOut() throws IOException
        {
            sections.addPiece(id, file.length(), piece.position() - PIECE_HEADER_LENGTH);
            writePiece(id);
        }

        private void checkOpen() throws IOException
        {
            file.checkUsable();
            if (current != this)
            {
                throw new IOException("section " + id + " of snapshot " + file.name + " is already closed");
            }
        }

        @Override
        public void close() throws IOException
        {
            if (current == this)
            {
                if (piece.position() > PIECE_HEADER_LENGTH)
                {
                    writeOut();
                }
                current = null;
            }
        }
    }
}
