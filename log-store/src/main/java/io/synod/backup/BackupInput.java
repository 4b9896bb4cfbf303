// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The source of one log's backup, such as a file or a part of a file. It can be read more than once.
 *
 * @param name identifies the backup in messages.
 */
public record BackupInput(String name, Opener opener)
{
    /** Opens a channel that reads the backup from its first byte. */
    @FunctionalInterface
    public interface Opener
    {
        ReadableByteChannel open() throws IOException;
    }

    public static BackupInput of(final Path file)
    {
        return new BackupInput(file.toString(), () -> FileChannel.open(file, StandardOpenOption.READ));
    }
}
