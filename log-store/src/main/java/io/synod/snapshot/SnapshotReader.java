// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;

import org.agrona.MutableDirectBuffer;

import io.synod.snapshot.SnapshotStorage.SnapshotFile;

import static io.synod.snapshot.SnapshotFormat.ADVICE;
import static io.synod.snapshot.SnapshotFormat.MAX_PIECE_LENGTH;
import static io.synod.snapshot.SnapshotFormat.PIECE_HEADER_LENGTH;
import static io.synod.snapshot.SnapshotFormat.TABLE_SECTION;

/** Reads a snapshot file. The store does not delete the file while a reader is open. Not thread-safe. */
public final class SnapshotReader implements AutoCloseable
{
    private final SnapshotStore store;
    private final String name;
    private final SnapshotFile file;
    private final SnapshotInfo info;
    private final int headChecksum;
    private final SectionTable sections;
    /** The length of the snapshot file, without the attached files. */
    private final long fileLength;
    private final StoredFiles files;
    private final ByteBuffer raw = SnapshotFormat.buffer(MAX_PIECE_LENGTH);
    private boolean isClosed;

    SnapshotReader(
        final SnapshotStore store, final String name, final SnapshotFile file, final SnapshotInfo info)
        throws IOException
    {
        this.store = store;
        this.name = name;
        this.file = file;
        this.info = info;
        final FileEnds ends = FileEnds.read(name, file);
        if (!ends.info().equals(info))
        {
            throw new SnapshotDamage(name, 0, "is no longer the snapshot that was asked for. Choose a listed " +
                "snapshot.");
        }
        headChecksum = ends.end().headChecksum();
        fileLength = ends.end().length();
        final int bodyLength = readPiece(ends.end().tableOffset(), TABLE_SECTION, raw);
        sections = SectionTable.decode(
            raw.slice(PIECE_HEADER_LENGTH, bodyLength).order(SnapshotFormat.BYTE_ORDER));
        if (!sections.liesWithin(SnapshotFormat.HEAD_LENGTH, ends.end().tableOffset()))
        {
            throw new SnapshotDamage(
                name, ends.end().tableOffset(), "the section table points outside the file's data. " + ADVICE);
        }
        files = new StoredFiles(store, store.pool, readFileTable(ends.end().filesLength()), name);
    }

    private FileTable readFileTable(final long filesLength) throws IOException
    {
        if (filesLength == 0)
        {
            return FileTable.EMPTY;
        }

        final FileTable table = FileTable.decode(
            section(FileTable.SECTION).readNBytes(FileTable.MAX_FILES * FileTable.ENTRY_LENGTH + 1), filesLength);
        if (table == null)
        {
            throw rejectSection(FileTable.SECTION, "the table of attached files is malformed");
        }

        return table;
    }

    FileTable fileTable()
    {
        return files.table();
    }

    /**
     * Verifies the checksums of the attached files.
     *
     * @throws SnapshotDamage if one is missing or damaged. No snapshot that has this file is listed any longer.
     */
    public void verifyFiles() throws IOException
    {
        files.verifyExcept(Set.of());
    }

    /**
     * Creates a file with the verified contents of an attached file. After {@link #verifyFiles}, it is a hard link if
     * possible. A read-only store always copies, so that the caller cannot damage the store by changing the file.
     */
    public void extract(final int number, final Path target, final Runnable onProgress) throws IOException
    {
        files.extract(number, target, !store.isReadOnly(), onProgress);
    }

    public SnapshotHead head()
    {
        return info.head();
    }

    /** Returns the description that a peer needs in order to receive the snapshot. */
    public SnapshotInfo info()
    {
        return info;
    }

    /**
     * Opens a section, or returns an empty stream if there is no such section. Several sections can be open at once.
     * The stream never returns bytes from a chunk with a wrong checksum. The read that reaches such a chunk throws
     * {@link SnapshotDamage}, as do all later reads.
     */
    public InputStream section(final int id)
    {
        final SectionTable.Section section = sections.find(id);
        return section == null ? InputStream.nullInputStream() : new SectionInput(section);
    }

    /** The length of a section in bytes; 0 if there is no such section. */
    public long sectionLength(final int id)
    {
        final SectionTable.Section section = sections.find(id);
        return section == null ? 0 : section.length();
    }

    /**
     * Reads raw bytes of the file, and after it of the attached files, for a peer, which verifies them. Returns the
     * number of bytes read: at most 64 KiB, and 0 if the offset is outside the snapshot.
     */
    public int readPiece(final long offset, final MutableDirectBuffer into, final int index, final int maxLength)
        throws IOException
    {
        if (offset < 0 || offset >= info.length())
        {
            return 0;
        }
        final int length = readRaw(offset, raw.clear().limit(Math.min(maxLength, MAX_PIECE_LENGTH)));
        into.putBytes(index, raw, 0, length);
        return length;
    }

    private int readRaw(final long offset, final ByteBuffer into) throws IOException
    {
        if (offset >= fileLength)
        {
            return files.read(offset - fileLength, into);
        }
        read(offset, into.limit((int)Math.min(into.limit(), fileLength - offset)));

        return into.limit();
    }

    /**
     * Marks this snapshot as damaged because a section has valid checksums but invalid contents. The store no longer
     * lists it. Returns the exception to throw.
     */
    public SnapshotDamage rejectSection(final int id, final String reason)
    {
        final SectionTable.Section section = sections.find(id);
        return store.onDamage(
            info, new SnapshotDamage(name, section == null ? 0 : section.offset(), reason + ". " + ADVICE));
    }

    void verifyExcept(final Set<PooledFile> skipped) throws IOException
    {
        final PartCheck check = new PartCheck(name, info);
        while (!check.isComplete())
        {
            final int length = (int)Math.min(MAX_PIECE_LENGTH, fileLength - check.offset());
            read(check.offset(), raw.clear().limit(length));
            try
            {
                check.partLength(raw, length);
                check.accept(raw);
            }
            catch (final SnapshotDamage damage)
            {
                throw store.onDamage(info, damage);
            }
        }
        files.verifyExcept(skipped);
    }

    private void read(final long offset, final ByteBuffer into) throws IOException
    {
        try
        {
            FileEnds.readFully(name, file, offset, into);
        }
        catch (final SnapshotDamage damage)
        {
            throw store.onDamage(info, damage);
        }
    }

    /** Reads and checks a piece, and returns the length of its body. */
    private int readPiece(final long offset, final int section, final ByteBuffer into) throws IOException
    {
        read(offset, into.clear().limit((int)Math.min(MAX_PIECE_LENGTH, fileLength - offset)));
        final int bodyLength = SnapshotFormat.bodyLength(into);
        if (bodyLength < 0 || bodyLength > fileLength - SnapshotFormat.END_LENGTH - offset - PIECE_HEADER_LENGTH ||
            bodyLength > SnapshotFormat.MAX_BODY_LENGTH ||
            !SnapshotFormat.isIntact(into, headChecksum, offset) || SnapshotFormat.section(into) != section)
        {
            throw store.onDamage(
                info, new SnapshotDamage(name, offset, "a piece of section " + section + " is damaged. " + ADVICE));
        }
        return bodyLength;
    }

    @Override
    public void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            FileEnds.close(file);
            files.close();
            store.onReaderClosed(name);
        }
    }

    /** Reads a section piece by piece. */
    private final class SectionInput extends InputStream
    {
        private final SectionTable.Section section;
        private final ByteBuffer piece = SnapshotFormat.buffer(MAX_PIECE_LENGTH).limit(0);
        private long nextOffset;
        private long left;

        private SectionInput(final SectionTable.Section section)
        {
            this.section = section;
            this.nextOffset = section.offset();
            this.left = section.length();
        }

        @Override
        public int read() throws IOException
        {
            return fillPiece() ? piece.get() & 0xFF : -1;
        }

        @Override
        public int read(final byte[] into, final int offset, final int length) throws IOException
        {
            Objects.checkFromIndexSize(offset, length, into.length);
            if (length == 0)
            {
                return 0;
            }
            if (!fillPiece())
            {
                return -1;
            }
            final int count = Math.min(length, piece.remaining());
            piece.get(into, offset, count);
            return count;
        }

        @Override
        public int available()
        {
            return piece.remaining();
        }

        /** Reads the next piece if this one is used up. Returns false at the end of the section. */
        private boolean fillPiece() throws IOException
        {
            while (!piece.hasRemaining() && left > 0)
            {
                readNext();
            }
            return piece.hasRemaining();
        }

        private void readNext() throws IOException
        {
            try
            {
                final int bodyLength = readPiece(nextOffset, section.id(), piece);
                if (bodyLength > left)
                {
                    throw rejectSection(section.id(), "section " + section.id() + " is longer than its table entry");
                }
                piece.limit(PIECE_HEADER_LENGTH + bodyLength).position(PIECE_HEADER_LENGTH);
                nextOffset += PIECE_HEADER_LENGTH + bodyLength;
                left -= bodyLength;
            }
            catch (final IOException e)
            {
                piece.limit(0);
                throw e;
            }
        }
    }
}
