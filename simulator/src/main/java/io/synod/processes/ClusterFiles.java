// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;

import org.agrona.IoUtil;

import io.synod.journal.DiskStorage;

/** The directories of a cluster. Those that are not the user's are removed at the end. */
final class ClusterFiles
{
    private static final Path MEMORY = Path.of("/dev/shm");
    /** Bytes that the media driver of one member may need. */
    private static final long MEMORY_NEEDED = 512L << 20;

    private final List<Path> temporary = new ArrayList<>();
    private final Path directory;
    private final Path drivers;
    private int driverCount;

    /**
     * Makes directories for {@code size} members. All but the media drivers go into the given one, or into a temporary
     * one if that is null.
     */
    ClusterFiles(final Path given, final int size) throws IOException
    {
        final Path temporaryFiles = Path.of(System.getProperty("java.io.tmpdir"));
        directory = given == null ? newTemporary(temporaryFiles) : Files.createDirectories(given);
        final boolean hasMemory = Files.isDirectory(MEMORY) && Files.isWritable(MEMORY) &&
            DiskStorage.usableBytes(MEMORY) >= size * MEMORY_NEEDED;
        drivers = newTemporary(hasMemory ? MEMORY : temporaryFiles);
    }

    private Path newTemporary(final Path base) throws IOException
    {
        final Path made = Files.createTempDirectory(base, "synod-processes-");
        temporary.add(made);
        return made;
    }

    /** The node's own directory. */
    Path data(final int memberId)
    {
        return directory.resolve("member-" + memberId);
    }

    /** What the process prints. */
    Path log(final int memberId)
    {
        return directory.resolve("member-" + memberId + ".log");
    }

    Path factory()
    {
        return directory.resolve("machine");
    }

    /** Which links are cut: in memory, since each member reads it for each datagram. */
    Path links()
    {
        return drivers.resolve("links");
    }

    /** The media driver of a killed process counts as alive for a while, so each start uses another directory. */
    Path newDriverDirectory()
    {
        return drivers.resolve(Integer.toString(driverCount++));
    }

    /** Writes the options file of a member, and removes what an earlier test has left in its place. */
    Path writeOptions(final int memberId, final String members, final Properties others) throws IOException
    {
        delete(data(memberId).toFile());
        delete(log(memberId).toFile());
        final Properties options = new Properties();
        options.putAll(others);
        options.setProperty("memberId", Integer.toString(memberId));
        options.setProperty("members", members);
        options.setProperty("dataDirectory", data(memberId).toString());
        final Path file = directory.resolve("member-" + memberId + ".properties");
        try (Writer writer = Files.newBufferedWriter(file))
        {
            options.store(writer, null);
        }
        return file;
    }

    void deleteTemporary()
    {
        temporary.forEach(made -> delete(made.toFile()));
    }

    private static void delete(final File file)
    {
        IoUtil.delete(file, true);
    }
}
