// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;
import java.nio.file.Path;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * One mapping of a growing file for all threads. Java extends a file to the length that is mapped, so the file is cut
 * back afterwards, which is safe only while nobody else has it open. Thread-safe.
 */
final class SharedMapping
{
    private final SharedDescriptors descriptors;
    private DiskMapping mapping;
    private int users;

    SharedMapping(final SharedDescriptors descriptors)
    {
        this.descriptors = descriptors;
    }

    /** All calls must name the same file. It is unmapped when the last result is closed. */
    synchronized Storage.MappedFile open(final Path path, final int length)
    {
        if (users == 0)
        {
            mapping = DiskMapping.openGrowing(path, length).sharing(descriptors);
        }
        users++;
        return new Use(mapping);
    }

    private synchronized void release()
    {
        if (--users == 0)
        {
            mapping.close();
            mapping = null;
        }
    }

    private final class Use implements Storage.MappedFile
    {
        private final DiskMapping file;
        private final UnsafeBuffer buffer;

        private Use(final DiskMapping file)
        {
            this.file = file;
            this.buffer = new UnsafeBuffer(file.buffer());
        }

        @Override
        public UnsafeBuffer buffer()
        {
            return buffer;
        }

        @Override
        public void writeThrough(final int offset, final ByteBuffer bytes)
        {
            file.writeThrough(offset, bytes);
        }

        @Override
        public void endWriting()
        {
            file.endWriting();
        }

        @Override
        public void force(final int offset, final int length)
        {
            file.force(offset, length);
        }

        @Override
        public void rewrite(final int offset, final int length)
        {
            file.rewrite(offset, length);
        }

        @Override
        public void readThrough(final long position)
        {
            file.readThrough(position);
        }

        @Override
        public void close()
        {
            if (buffer.capacity() > 0)
            {
                buffer.wrap(0, 0);
                release();
            }
        }
    }
}
