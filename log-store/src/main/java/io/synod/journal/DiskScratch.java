// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The file to which a {@link SlotIndex} evicts pages from memory. It is read through mappings, but written with system
 * calls. A system call reports a full disk, whereas a store into a mapping would crash the JVM with SIGBUS.
 */
final class DiskScratch implements Storage.ScratchFile
{
    /** Opens a file that is left on disk for the next process. */
    static final Set<StandardOpenOption> KEPT =
        Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);

    /** Opens a new file that is deleted when it is closed or the process exits. */
    static final Set<StandardOpenOption> TEMPORARY = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ,
        StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);

    /**
     * The length of each mapping. It is large, because the operating system limits the number of mappings. Unwritten
     * parts take no disk space.
     */
    private static final int MAPPING_LENGTH = 64 << 20;
    private static final int SMALL_MAPPING_LENGTH = 4 << 20;

    private final Path path;
    private final Set<StandardOpenOption> options;
    private final int pageLength;
    private final int mappingLength;
    private final List<MappedByteBuffer> mappings = new ArrayList<>();
    private FileChannel channel;

    /**
     * The limit on open files that {@linkplain Storage#isSmall small} journals share; null for other journals. It may
     * close the channel at any time.
     */
    private final SharedDescriptors descriptors;

    DiskScratch(
        final Path path, final Set<StandardOpenOption> options, final int pageLength,
        final SharedDescriptors descriptors)
    {
        this.path = path;
        this.options = options;
        this.pageLength = pageLength;
        this.descriptors = descriptors;
        this.mappingLength = Math.max(descriptors == null ? MAPPING_LENGTH : SMALL_MAPPING_LENGTH, pageLength);
    }

    @Override
    public UnsafeBuffer write(final int place, final UnsafeBuffer page)
    {
        final long position = (long)place * pageLength;
        final ByteBuffer bytes = page.byteBuffer().duplicate().clear();
        try
        {
            if (channel == null || descriptors != null && !channel.isOpen())
            {
                channel = FileChannel.open(path, options, DiskStorage.rights("rw-------"));
                if (descriptors != null)
                {
                    descriptors.add(channel);
                }
            }
            while (bytes.hasRemaining())
            {
                channel.write(bytes, position + bytes.position());
            }
            return new UnsafeBuffer(mappingOf(position), (int)(position % mappingLength), pageLength);
        }
        catch (final IOException refused)
        {
            return null;
        }
    }

    @Override
    public void trim()
    {
        try
        {
            if (channel == null)
            {
                Files.deleteIfExists(path);
            }
            else
            {
                channel.truncate((long)mappings.size() * mappingLength);
            }
        }
        catch (final IOException refused)
        {
            // The file keeps its length, which only wastes disk space.
        }
    }

    private ByteBuffer mappingOf(final long position) throws IOException
    {
        final int number = (int)(position / mappingLength);
        while (mappings.size() <= number)
        {
            mappings.add(channel.map(
                FileChannel.MapMode.READ_ONLY, (long)mappings.size() * mappingLength, mappingLength));
        }
        return mappings.get(number);
    }

    @Override
    public void close()
    {
        mappings.forEach(BufferUtil::free);
        mappings.clear();
        CloseHelper.close(channel);
    }
}
