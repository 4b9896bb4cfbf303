// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import org.agrona.concurrent.UnsafeBuffer;

/**
 * Shares one mapping of each growing segment file among all threads. Such a file is shorter than its mapping. When Java
 * maps a file, it extends the file to the mapping's length, so the file must be cut back afterwards. Cutting is safe
 * only while no other thread has the file open, so each file is mapped only once. Thread-safe.
 */
final class SharedMapping
{
    private final SharedDescriptors descriptors;
    private final Map<Path, DiskMapping> mappings = new HashMap<>(2);
    private final Map<Path, Integer> users = new HashMap<>(2);

    SharedMapping(final SharedDescriptors descriptors)
    {
        this.descriptors = descriptors;
    }

    /** Returns a handle to the file's mapping. The file is unmapped when its last handle is closed. */
    synchronized Storage.MappedFile open(final Path path, final int length)
    {
        final DiskMapping mapping = mappings.computeIfAbsent(
            path, unmapped -> DiskMapping.open(path, FileChannel.MapMode.READ_WRITE, length, descriptors));
        users.merge(path, 1, Integer::sum);
        return new Use(path, mapping);
    }

    private synchronized void release(final Path path)
    {
        if (users.computeIfPresent(path, (mapped, count) -> count == 1 ? null : count - 1) == null)
        {
            mappings.remove(path).close();
        }
    }

    private final class Use implements Storage.MappedFile
    {
        private final Path path;
        private final DiskMapping file;
        private final UnsafeBuffer buffer;

        private Use(final Path path, final DiskMapping file)
        {
            this.path = path;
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
                release(path);
            }
        }
    }
}
