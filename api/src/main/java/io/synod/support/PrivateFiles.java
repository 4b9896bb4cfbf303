// SPDX-License-Identifier: Apache-2.0
package io.synod.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;

/** Creates files and directories that only their owner can use, where the file system has POSIX permissions. */
public final class PrivateFiles
{
    private static final String FILE = "rw-------";
    private static final String DIRECTORY = "rwx------";

    private PrivateFiles()
    {
    }

    /** Creates an empty file, which must not exist. */
    public static Path createFile(final Path file) throws IOException
    {
        return Files.createFile(file, attributes(file, FILE));
    }

    /** Creates an empty file in place of any file or link with its name, which others may have opened. */
    public static Path recreateFile(final Path file) throws IOException
    {
        Files.deleteIfExists(file);
        return createFile(file);
    }

    /** Creates a directory, which must not exist. */
    public static Path createDirectory(final Path directory) throws IOException
    {
        return Files.createDirectory(directory, attributes(directory, DIRECTORY));
    }

    /** Closes a directory that other code has created to other users. */
    public static void restrictDirectory(final Path directory) throws IOException
    {
        if (isPosix(directory))
        {
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(DIRECTORY));
        }
    }

    /** Whether a path, and not the target of a link, belongs to this process's user. Its parent must be writable. */
    public static boolean isOwn(final Path path) throws IOException
    {
        final UserPrincipal owner = Files.getOwner(path, LinkOption.NOFOLLOW_LINKS);
        // The user may have no name, as in a container. A new file shows who it is.
        final Path probe = Files.createTempFile(path.toAbsolutePath().getParent(), "synod-", ".owner");
        try
        {
            return owner.equals(Files.getOwner(probe));
        }
        finally
        {
            Files.delete(probe);
        }
    }

    private static FileAttribute<?>[] attributes(final Path path, final String permissions)
    {
        return isPosix(path) ?
            new FileAttribute<?>[]{PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))} :
            new FileAttribute<?>[0];
    }

    private static boolean isPosix(final Path path)
    {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
