// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Splits records that may exceed one response into fragments. Each fragment carries the checksum of the whole record,
 * so the transfer restarts if the record changes meanwhile. The sender calls {@link #write}, and the receiver uses an
 * instance to reassemble the record.
 */
final class Fragments
{
    private byte[] partial = new byte[0];
    private int length;
    private int checksum;

    /**
     * Writes between 1 and {@code limit} bytes of a record, skipping the {@code offset} bytes that the reader already
     * has. Returns whether the end of the record was written.
     */
    static boolean write(final RecordWriter out, final byte[] record, final int offset, final int limit)
    {
        final int from = offset < record.length ? offset : 0;
        final int to = Math.min(record.length, from + limit);
        final boolean isComplete = to - from == record.length;
        out.writeInt(record.length).writeInt(isComplete ? 0 : checksumOf(record)).writeInt(from)
            .writeBytes(isComplete ? record : Arrays.copyOfRange(record, from, to));
        return to == record.length;
    }

    private static int checksumOf(final byte[] record)
    {
        final CRC32C crc = new CRC32C();
        crc.update(record);
        return (int)crc.getValue();
    }

    /** Bytes of the next record received so far. */
    int offset()
    {
        return length;
    }

    void forget()
    {
        partial = new byte[0];
        length = 0;
    }

    /** Reads a fragment written by {@link #write}. Returns null until the record is complete. */
    RecordReader read(final RecordReader in)
    {
        final int wholeLength = in.readInt();
        final int wholeChecksum = in.readInt();
        final int offset = in.readInt();
        final byte[] piece = in.readBytesOrNull();
        if (piece.length == wholeLength)
        {
            forget();
            return RecordReader.of(piece);
        }
        if (offset == 0)
        {
            partial = new byte[wholeLength];
            length = 0;
            checksum = wholeChecksum;
        }
        if (offset != length || wholeLength != partial.length || wholeChecksum != checksum)
        {
            forget();
            return null;
        }
        System.arraycopy(piece, 0, partial, offset, piece.length);
        length += piece.length;
        if (length < partial.length)
        {
            return null;
        }
        final RecordReader complete = RecordReader.of(partial);
        forget();
        return complete;
    }
}
