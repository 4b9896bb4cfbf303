// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

import static io.synod.snapshot.SnapshotFormat.ADVICE;
import static io.synod.snapshot.SnapshotFormat.END_LENGTH;
import static io.synod.snapshot.SnapshotFormat.HEAD_LENGTH;
import static io.synod.snapshot.SnapshotFormat.MAX_BODY_LENGTH;
import static io.synod.snapshot.SnapshotFormat.PIECE_HEADER_LENGTH;
import static io.synod.snapshot.SnapshotFormat.TABLE_SECTION;

/**
 * Verifies the parts of a snapshot file in order: head, pieces, section table and end block (see {@link
 * SnapshotFormat}). A rejected part changes no state, so the caller can fetch that part again and retry.
 */
final class PartCheck
{
    private static final long NONE = -1;

    private final String file;
    private final SnapshotInfo expected;
    private final SectionTable sections = new SectionTable();
    private int headChecksum;
    private long offset;
    private long pieces;
    private long digest;
    private long tableOffset = NONE;
    /** Collects the table of attached files; null if the snapshot has none. */
    private ByteArrayOutputStream fileTable;
    /** Null until the end block is verified. */
    private FileTable files;

    PartCheck(final String file, final SnapshotInfo expected)
    {
        this.file = file;
        this.expected = expected;
    }

    /** Returns the offset of the next part. All bytes before it are verified. */
    long offset()
    {
        return offset;
    }

    /** Whether the snapshot file is complete. Its attached files follow it. */
    boolean isComplete()
    {
        return files != null;
    }

    FileTable files()
    {
        return files;
    }

    /**
     * Returns the next part's length, as far as its first {@code available} bytes reveal it. Until a piece's header is
     * complete, the result is only the header's length. So the caller must add bytes and ask again, until the result no
     * longer exceeds {@code available}.
     */
    int partLength(final ByteBuffer part, final int available) throws SnapshotDamage
    {
        if (offset == 0)
        {
            return HEAD_LENGTH;
        }
        if (tableOffset != NONE)
        {
            return END_LENGTH;
        }
        if (available < PIECE_HEADER_LENGTH)
        {
            return PIECE_HEADER_LENGTH;
        }
        final int bodyLength = SnapshotFormat.bodyLength(part);
        if (bodyLength < 0 || bodyLength > MAX_BODY_LENGTH ||
            offset + PIECE_HEADER_LENGTH + bodyLength > expected.length() - END_LENGTH)
        {
            throw damage("a piece cannot be " + bodyLength + " bytes long here.");
        }
        return PIECE_HEADER_LENGTH + bodyLength;
    }

    /** Verifies the next part, which begins at index 0 of the buffer, and advances past it. */
    void accept(final ByteBuffer part) throws SnapshotDamage
    {
        if (offset == 0)
        {
            acceptHead(part);
        }
        else if (tableOffset == NONE)
        {
            acceptPiece(part);
        }
        else
        {
            acceptEnd(part);
        }
    }

    private void acceptHead(final ByteBuffer part) throws SnapshotDamage
    {
        final SnapshotHead head = SnapshotFormat.decodeHead(file, part);
        if (!head.equals(expected.head()))
        {
            throw damage("it is the snapshot for " + head + " and not for " + expected.head() + ".");
        }
        headChecksum = SnapshotFormat.headChecksum(part);
        fileTable = SnapshotFormat.hasFiles(part) ? new ByteArrayOutputStream() : null;
        digest = SnapshotFormat.addToDigest(0, headChecksum);
        offset = HEAD_LENGTH;
    }

    private void acceptPiece(final ByteBuffer part) throws SnapshotDamage
    {
        if (!SnapshotFormat.isIntact(part, headChecksum, offset))
        {
            throw damage("a piece has a checksum mismatch.");
        }
        final int section = SnapshotFormat.section(part);
        final int bodyLength = SnapshotFormat.bodyLength(part);
        if (section == TABLE_SECTION)
        {
            acceptTable(part.slice(PIECE_HEADER_LENGTH, bodyLength));
        }
        else if (sections.size() > SectionTable.MAX_SECTIONS)
        {
            throw damage("there are more than " + SectionTable.MAX_SECTIONS + " sections.");
        }
        else
        {
            collectFiles(section, part, bodyLength);
            sections.addPiece(section, offset, bodyLength);
        }
        digest = SnapshotFormat.addToDigest(digest, SnapshotFormat.checksumOf(part));
        pieces++;
        offset += PIECE_HEADER_LENGTH + bodyLength;
    }

    private void collectFiles(final int section, final ByteBuffer part, final int bodyLength) throws SnapshotDamage
    {
        if (fileTable != null && section == FileTable.SECTION)
        {
            if (fileTable.size() + bodyLength > FileTable.MAX_FILES * FileTable.ENTRY_LENGTH)
            {
                throw damage("there are more than " + FileTable.MAX_FILES + " attached files.");
            }
            final byte[] body = new byte[bodyLength];
            part.get(PIECE_HEADER_LENGTH, body);
            fileTable.writeBytes(body);
        }
    }

    private void acceptTable(final ByteBuffer body) throws SnapshotDamage
    {
        if (!SectionTable.decode(body.order(SnapshotFormat.BYTE_ORDER)).isSame(sections) ||
            fileTable == null && offset + PIECE_HEADER_LENGTH + body.capacity() != expected.length() - END_LENGTH)
        {
            throw damage("the section table does not match the pieces before it.");
        }
        tableOffset = offset;
    }

    private void acceptEnd(final ByteBuffer part) throws SnapshotDamage
    {
        final SnapshotFormat.End end =
            SnapshotFormat.decodeEnd(file, offset + END_LENGTH, headChecksum, fileTable != null, part);
        if (end.pieces() != pieces || end.digest() != digest || end.tableOffset() != tableOffset ||
            digest != expected.digest())
        {
            throw damage("the trailer does not match the " + pieces + " pieces before it.");
        }
        final FileTable table =
            fileTable == null ? FileTable.EMPTY : FileTable.decode(fileTable.toByteArray(), end.filesLength());
        if (table == null || end.length() + end.filesLength() != expected.length())
        {
            throw damage("the table of attached files does not match the trailer.");
        }
        files = table;
        offset = end.length();
    }

    private SnapshotDamage damage(final String found)
    {
        return new SnapshotDamage(file, offset, found + " " + ADVICE);
    }
}
