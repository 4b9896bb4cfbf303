// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;

import org.agrona.concurrent.UnsafeBuffer;

/** One mapped file of the journal. Its first byte has the position {@code basePosition}. "Force" means fsync. */
final class Segment implements AutoCloseable
{
    final String name;
    final long basePosition;
    private final Storage.MappedFile file;
    final UnsafeBuffer buffer;
    final int length;

    Segment(final String name, final Storage.MappedFile file)
    {
        this.name = name;
        this.basePosition = SegmentDescriptor.basePositionOf(name);
        this.file = file;
        this.buffer = file.buffer();
        this.length = buffer.capacity();
    }

    static Segment open(final ReadableStorage storage, final String name)
    {
        return new Segment(name, storage.open(name));
    }

    long limit()
    {
        return basePosition + length;
    }

    long firstRecord()
    {
        return basePosition + SegmentDescriptor.HEADER_LENGTH;
    }

    int offset(final long position)
    {
        return (int)(position - basePosition);
    }

    /** Writes a record with a system call. It is then visible in {@link #buffer}. */
    void write(final long position, final ByteBuffer record)
    {
        file.writeThrough(offset(position), record);
    }

    /** Releases the file descriptor that {@link #write} uses. Called when the writer has moved to the next segment. */
    void endWriting()
    {
        file.endWriting();
    }

    /** Syncs the part of a range of positions that lies in this segment. */
    void force(final long from, final long limit)
    {
        final int offset = offset(Math.max(from, basePosition));
        final int end = offset(Math.min(limit, limit()));
        if (end > offset)
        {
            file.force(offset, end - offset);
        }
    }

    /** Dirties this segment's part of a range, so that the next fsync writes it even after a failed fsync. */
    void rewrite(final long from, final long limit)
    {
        final int offset = offset(Math.max(from, basePosition));
        final int end = offset(Math.min(limit, limit()));
        if (end > offset)
        {
            file.rewrite(offset, end - offset);
        }
    }

    @Override
    public void close()
    {
        file.close();
    }
}
