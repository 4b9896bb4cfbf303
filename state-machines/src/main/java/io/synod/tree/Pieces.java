// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Records that may be longer than an answer: then they come in pieces, each with the checksum of the whole. So a record
 * that has changed meanwhile begins again. Beside the static method, this is the side that puts them together.
 */
final class Pieces
{
    private byte[] begun = new byte[0];
    private int length;
    private int checksum;

    /**
     * Writes a record, or up to {@code limit} bytes of it, at least 1, after the {@code offset} bytes that the reader
     * has. Returns whether that was the end of the record.
     */
    static boolean write(final RecordWriter out, final byte[] record, final int offset, final int limit)
    {
        final int from = offset < record.length ? offset : 0;
        final int to = Math.min(record.length, from + limit);
        final boolean isWhole = to - from == record.length;
        out.writeInt(record.length).writeInt(isWhole ? 0 : checksumOf(record)).writeInt(from)
            .writeBytes(isWhole ? record : Arrays.copyOfRange(record, from, to));
        return to == record.length;
    }

    private static int checksumOf(final byte[] record)
    {
        final CRC32C crc = new CRC32C();
        crc.update(record);
        return (int)crc.getValue();
    }

    /** How much of the next record is known. */
    int offset()
    {
        return length;
    }

    void forget()
    {
        begun = new byte[0];
        length = 0;
    }

    /** Reads what {@link #write} has written. Returns null if the record is not whole yet. */
    RecordReader read(final RecordReader in)
    {
        final int wholeLength = in.readInt();
        final int wholeChecksum = in.readInt();
        final int offset = in.readInt();
        final byte[] piece = in.readBytes();
        if (piece.length == wholeLength)
        {
            forget();
            return RecordReader.of(piece);
        }
        if (offset == 0)
        {
            begun = new byte[wholeLength];
            length = 0;
            checksum = wholeChecksum;
        }
        if (offset != length || wholeLength != begun.length || wholeChecksum != checksum)
        {
            forget();
            return null;
        }
        System.arraycopy(piece, 0, begun, offset, piece.length);
        length += piece.length;
        if (length < begun.length)
        {
            return null;
        }
        final RecordReader whole = RecordReader.of(begun);
        forget();
        return whole;
    }
}
