// SPDX-License-Identifier: Apache-2.0
package io.synod.snapshot;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

import org.agrona.DirectBuffer;

import static io.synod.snapshot.SnapshotFormat.MAX_PIECE_LENGTH;

/** Verifies a snapshot that is embedded in another file. It takes the bytes in order, and does not store them. */
public final class SnapshotCheck
{
    private final String file;
    private final CRC32C checksum = new CRC32C();
    private final PartCheck check;
    private final ByteBuffer part = SnapshotFormat.buffer(MAX_PIECE_LENGTH);
    /** The index of the current attached file, and how many of its bytes have arrived. */
    private int fileIndex;
    private long fileOffset;

    /** Creates a check for the expected snapshot. The file name is for error messages. */
    public SnapshotCheck(final String file, final SnapshotInfo expected)
    {
        this.file = file;
        check = new PartCheck(file, expected);
    }

    /**
     * Verifies the next bytes, which must not extend beyond the end of the snapshot.
     *
     * @throws SnapshotDamage if they are damaged.
     */
    public void accept(final DirectBuffer buffer, final int index, final int length) throws SnapshotDamage
    {
        int taken = 0;
        while (taken < length)
        {
            if (check.isComplete())
            {
                taken += acceptFile(buffer, index + taken, length - taken);
                continue;
            }
            final int missing = check.partLength(part, part.position()) - part.position();
            final int count = Math.min(missing, length - taken);
            buffer.getBytes(index + taken, part, count);
            taken += count;
            if (part.position() == check.partLength(part, part.position()))
            {
                check.accept(part);
                part.clear();
            }
        }
    }

    private int acceptFile(final DirectBuffer buffer, final int index, final int length) throws SnapshotDamage
    {
        final PooledFile expected = check.files().distinct().get(fileIndex);
        final int count = (int)Math.min(Math.min(length, part.capacity()), expected.length() - fileOffset);
        buffer.getBytes(index, part.clear(), count);
        checksum.update(part.flip());
        fileOffset += count;
        if (fileOffset == expected.length())
        {
            expected.check(checksum, file);
            checksum.reset();
            fileIndex++;
            fileOffset = 0;
        }

        return count;
    }

    /** Whether the bytes so far are the complete snapshot. */
    public boolean isComplete()
    {
        return check.isComplete() && fileIndex == check.files().distinct().size();
    }
}
