// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;

import static io.synod.journal.RecordDescriptor.HEADER_LENGTH;

/**
 * Overwrites the unreadable blocks after a segment's last record at startup, which makes the disk replace their
 * sectors. A block that may hold a record is never overwritten, because the error may be temporary, and the record may
 * be the only copy.
 *
 * @param durablePosition the end of a record, from the mark file.
 */
record UnusedBlocks(RecordVerifier verifier, long durablePosition)
{
    private static final int BLOCK_LENGTH = 4096;

    /** Like {@link Storage.MappedFile#readThrough}, but throws only for a block that cannot be replaced. */
    void readThrough(final Storage.MappedFile file, final long basePosition)
    {
        int replaced = 0;
        while (true)
        {
            try
            {
                file.readThrough(basePosition);
                return;
            }
            catch (final StorageFault unreadable)
            {
                final int block = (int)(unreadable.position() - basePosition) & -BLOCK_LENGTH;
                if (!unreadable.isDamage() || block <= replaced || !isUnused(file.buffer(), basePosition, block))
                {
                    throw unreadable;
                }
                replace(file, block);
                replaced = block;
                System.getLogger("io.synod").log(System.Logger.Level.WARNING, "an unused block of the journal file " +
                    unreadable.file() + " could not be read, and was overwritten: check 'dmesg' and the disk's health");
            }
        }
    }

    /** Whether the records end before a block, with at least a header's length of zeros. Reads nothing beyond it. */
    private boolean isUnused(final UnsafeBuffer bytes, final long basePosition, final int block)
    {
        long offset = Math.max(durablePosition - basePosition, SegmentDescriptor.HEADER_LENGTH);
        while (offset + HEADER_LENGTH <= block && verifier.isHeader(bytes, (int)offset, basePosition + offset))
        {
            offset += RecordDescriptor.alignedLength(RecordDescriptor.length(bytes, (int)offset));
        }
        return offset + HEADER_LENGTH <= block && Recovery.isZero(bytes, (int)offset, block);
    }

    private static void replace(final Storage.MappedFile file, final int block)
    {
        final int length = Math.min(BLOCK_LENGTH, file.buffer().capacity() - block);
        file.writeThrough(block, ByteBuffer.allocate(length));
        file.endWriting();
        file.force(block, length);
    }
}
