// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/** Explains why a user may not read a key file, and how to fix that. */
final class DeniedAccess
{
    private DeniedAccess()
    {
    }

    /** Returns the explanation, worded to follow the file's name in a sentence. */
    static String explain(final Path file, final String userName)
    {
        // Java reports "?" for a user id without a name, which is common in containers.
        final String user = "?".equals(userName) ? "USER" : userName;
        final String denied = "cannot be read by " + ("?".equals(userName) ? "this process" : "user " + user) + ": ";
        final String owner = ownerOf(file);
        if (owner != null)
        {
            return denied + "it belongs to " + owner + ". Run 'chown " + user + " " + file + " && chmod 600 " + file +
                "', or run Synod as the owner";
        }
        Path directory = file.toAbsolutePath().getParent();
        while (directory != null && ownerOf(directory) == null)
        {
            directory = directory.getParent();
        }
        return directory == null || Files.isExecutable(directory) ?
            denied + "check the permissions of the file and of the directories that lead to it" :
            denied + "the directory " + directory + " belongs to " + ownerOf(directory) +
                ". Give this user execute permission on the directory, or move the file";
    }

    /** Returns text such as {@code root:root (rw-------)}, or null if the attributes cannot be read either. */
    private static String ownerOf(final Path path)
    {
        try
        {
            final PosixFileAttributes attributes = Files.readAttributes(path, PosixFileAttributes.class);
            return attributes.owner().getName() + ':' + attributes.group().getName() + " (" +
                PosixFilePermissions.toString(attributes.permissions()) + ')';
        }
        catch (final IOException | UnsupportedOperationException ex)
        {
            return null;
        }
    }
}
