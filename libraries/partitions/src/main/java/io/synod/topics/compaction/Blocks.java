// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

import net.jpountz.lz4.LZ4Exception;
import net.jpountz.lz4.LZ4Factory;

/**
 * Writes and reads the blocks of one {@link Segment}'s file, and reuses its buffers. Numbers are little-endian. It uses
 * {@link RandomAccessFile}, which an interrupt does not close.
 * <pre>
 * int32  CRC32C of the rest of the header, the file's number and the block's position
 * int32  CRC32C of the body
 * int32  the length of the body
 * int32  the length of the entries. If that is greater, the body is compressed with LZ4.
 * int64  the sequence of the last entry
 *        the body
 * </pre>
 */
final class Blocks
{
    static final int HEADER_LENGTH = 24;

    /** Looked up once, because each lookup would try to load the native code again if that has failed. */
    private static final LZ4Factory LZ4 = LZ4Factory.fastestInstance();
    private static final int BODY_CHECKSUM_OFFSET = 4;
    private static final int STORED_OFFSET = 8;
    private static final int PLAIN_OFFSET = 12;
    private static final int SEQUENCE_OFFSET = 16;
    /** A longer block has a large record, and is not worth a second buffer. */
    private static final int MAX_COMPRESSED_LENGTH = 4 << 20;

    /** The header, followed by the two values that only its checksum covers. */
    private final ByteBuffer header =
        ByteBuffer.allocate(HEADER_LENGTH + 2 * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final CRC32C checksum = new CRC32C();
    private final SegmentFiles files;
    private final long number;
    private byte[] stored = Segment.NO_BYTES;

    Blocks(final SegmentFiles files, final long number)
    {
        this.files = files;
        this.number = number;
    }

    /** Writes a block, and returns its length. The entries in {@code block} follow space for the header. */
    int write(
        final long position, final byte[] block, final int plainLength, final long lastSequence,
        final boolean mayCompress) throws IOException
    {
        final int length = mayCompress ? compress(block, plainLength) : plainLength;
        final byte[] bytes = length < plainLength ? stored : block;
        header.putInt(BODY_CHECKSUM_OFFSET, checksumOf(bytes, HEADER_LENGTH, length)).putInt(STORED_OFFSET, length)
            .putInt(PLAIN_OFFSET, plainLength).putLong(SEQUENCE_OFFSET, lastSequence);
        header.putInt(0, headerChecksum(position)).get(0, bytes, 0, HEADER_LENGTH);
        // A node may have thousands of partitions, so none keeps a file open.
        try (RandomAccessFile file = new RandomAccessFile(files.pathOf(number).toFile(), "rw"))
        {
            file.seek(position);
            file.write(bytes, 0, HEADER_LENGTH + length);
        }
        return HEADER_LENGTH + length;
    }

    private int compress(final byte[] block, final int plainLength)
    {
        if (plainLength > MAX_COMPRESSED_LENGTH)
        {
            return plainLength;
        }
        final int maxLength = LZ4.fastCompressor().maxCompressedLength(plainLength);
        stored = withCapacity(stored, HEADER_LENGTH + maxLength);
        return Math.min(plainLength, LZ4.fastCompressor()
            .compress(block, HEADER_LENGTH, plainLength, stored, HEADER_LENGTH, maxLength));
    }

    /** Reads and verifies the header of the block at a position. */
    void readHeader(final RandomAccessFile file, final long position, final long fileLength) throws IOException
    {
        file.seek(position);
        read(file, position, header.array(), HEADER_LENGTH);
        final int length = header.getInt(STORED_OFFSET);
        if (header.getInt(0) != headerChecksum(position) ||
            length <= 0 || length > fileLength - position - HEADER_LENGTH ||
            plainLength() < length || plainLength() > Math.max(length, MAX_COMPRESSED_LENGTH))
        {
            throw damageAt(position);
        }
    }

    /** Reads the entries after {@link #readHeader}, into {@code buffer} if they fit. Returns the array used. */
    byte[] readBody(final RandomAccessFile file, final long position, final byte[] buffer) throws IOException
    {
        final int length = header.getInt(STORED_OFFSET);
        final byte[] plain = withCapacity(buffer, plainLength());
        final boolean isCompressed = length < plainLength();
        stored = isCompressed ? withCapacity(stored, length) : stored;
        read(file, position, isCompressed ? stored : plain, length);
        try
        {
            if (checksumOf(isCompressed ? stored : plain, 0, length) != header.getInt(BODY_CHECKSUM_OFFSET) ||
                isCompressed && plainLength() != LZ4.safeDecompressor()
                    .decompress(stored, 0, length, plain, 0, plainLength()))
            {
                throw damageAt(position);
            }
        }
        catch (final LZ4Exception ex)
        {
            throw damageAt(position);
        }
        return plain;
    }

    /** The length of the block whose header was read last. */
    int length()
    {
        return HEADER_LENGTH + header.getInt(STORED_OFFSET);
    }

    int plainLength()
    {
        return header.getInt(PLAIN_OFFSET);
    }

    long lastSequence()
    {
        return header.getLong(SEQUENCE_OFFSET);
    }

    RandomAccessFile open() throws IOException
    {
        return new RandomAccessFile(files.pathOf(number).toFile(), "r");
    }

    /** Reads all blocks of a file, and throws if one is damaged. */
    void verify(final long fileLength) throws IOException
    {
        try (RandomAccessFile file = open())
        {
            byte[] buffer = Segment.NO_BYTES;
            for (long position = 0; position < fileLength; position += length())
            {
                readHeader(file, position, fileLength);
                buffer = readBody(file, position, buffer);
            }
        }
    }

    private void read(final RandomAccessFile file, final long position, final byte[] to, final int length)
        throws IOException
    {
        try
        {
            file.readFully(to, 0, length);
        }
        catch (final EOFException ex)
        {
            throw damageAt(position);
        }
    }

    DamagedSegmentException damageAt(final long position) throws IOException
    {
        return new DamagedSegmentException(files.pathOf(number), "is damaged at byte " + position);
    }

    private int headerChecksum(final long position)
    {
        header.putLong(HEADER_LENGTH, number).putLong(HEADER_LENGTH + Long.BYTES, position);
        return checksumOf(header.array(), Integer.BYTES, header.capacity() - Integer.BYTES);
    }

    private int checksumOf(final byte[] bytes, final int offset, final int length)
    {
        checksum.reset();
        checksum.update(bytes, offset, length);
        return (int)checksum.getValue();
    }

    private static byte[] withCapacity(final byte[] bytes, final int length)
    {
        return bytes.length >= length ? bytes : new byte[length + Math.min(length / 4, 64 << 10)];
    }
}
