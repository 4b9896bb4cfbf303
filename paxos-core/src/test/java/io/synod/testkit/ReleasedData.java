// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The files in a module's {@code src/test/resources/released}, which earlier releases have written. */
public final class ReleasedData
{
    /** The options of the members that wrote the data of 0.0.2 and 0.0.3. */
    public static final Map<String, String> MAIN_LOG_OPTIONS = Map.of("segmentLength", "2m",
        "limits.maxBatchLength", "256k", "limits.maxCommandLength", "128k", "limits.windowBytes", "1m");

    /** The options of the members that wrote the data of later releases. */
    public static final Map<String, String> NAMED_LOGS_OPTIONS = Map.of("namedLogs", "true", "segmentLength", "2m",
        "limits.maxBatchLength", "512k", "limits.maxCommandLength", "384k", "limits.windowBytes", "1m");

    private ReleasedData()
    {
    }

    public static Path file(final String name)
    {
        return Path.of("src/test/resources/released", name);
    }

    public static void unpack(final String zip, final Path directory) throws IOException
    {
        try (ZipInputStream entries = new ZipInputStream(Files.newInputStream(file(zip))))
        {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry())
            {
                final Path path = directory.resolve(entry.getName());
                Files.createDirectories(path.getParent());
                Files.copy(entries, path);
                // Synod rejects a key file that other users can read.
                if (entry.getName().endsWith(".keys") &&
                    path.getFileSystem().supportedFileAttributeViews().contains("posix"))
                {
                    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
                }
            }
        }
    }
}
