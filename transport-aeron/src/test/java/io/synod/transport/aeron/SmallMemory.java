// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.synod.testkit.JavaProcess;

/** A file system in memory, of the size wanted, that can be filled up and emptied. Making one needs root. */
final class SmallMemory implements AutoCloseable
{
    /** What is left free when it is full: less than any stream takes. */
    private static final int REST_LENGTH = 64 << 10;
    private static final int PAGE_LENGTH = 4 << 10;

    private final Path directory;
    private final Path filler;

    private SmallMemory(final Path directory)
    {
        this.directory = directory;
        filler = directory.resolve("filler");
    }

    /** Null if this user may not mount. */
    static SmallMemory mount(final Path directory, final String size)
    {
        return JavaProcess.isDone("mount", "-t", "tmpfs", "-o", "size=" + size, "tmpfs", directory.toString()) ?
            new SmallMemory(directory) : null;
    }

    String path(final String name)
    {
        return directory.resolve(name).toString();
    }

    void fill()
    {
        try (OutputStream out = Files.newOutputStream(filler))
        {
            final byte[] block = new byte[PAGE_LENGTH];
            while (Files.getFileStore(directory).getUsableSpace() > REST_LENGTH)
            {
                out.write(block);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    void ensureSpace()
    {
        try
        {
            Files.delete(filler);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Override
    public void close()
    {
        if (!JavaProcess.isDone("umount", directory.toString()))
        {
            throw new AssertionError("cannot unmount " + directory);
        }
    }
}
