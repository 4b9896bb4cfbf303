// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.synod.journal.StorageFault;
import io.synod.member.config.MemberConfig;
import io.synod.protocol.ConfigException;
import io.synod.support.PrivateFiles;
import io.synod.system.PortableFiles;

/**
 * The empty file {@code secured}, which records that a data directory has been used with credentials. The option {@code
 * open} does not override it, because that option may be left over from before.
 */
final class SecuredMark
{
    private static final String NAME = "secured";

    private SecuredMark()
    {
    }

    /** Refuses a member that has lost its credentials. */
    static void check(final MemberConfig config)
    {
        final Path mark = config.directory().resolve(NAME);
        if (!config.transport().hasCredentials() && Files.exists(mark))
        {
            throw new ConfigException("dataDirectory=" + config.directory() + " has been used with credentials, but " +
                "this member has none: set keys, or SYNOD_SECRET, as before. To run without credentials, delete " +
                mark);
        }
    }

    /** Call this while the directory is locked. */
    static void record(final MemberConfig config)
    {
        final Path mark = config.directory().resolve(NAME);
        try
        {
            if (config.transport().hasCredentials() && !Files.exists(mark))
            {
                PrivateFiles.createFile(mark);
                PortableFiles.syncDirectory(config.directory());
            }
        }
        catch (final IOException ex)
        {
            throw new StorageFault(mark.toString(), StorageFault.NO_POSITION, "cannot be written: " + ex, ex);
        }
    }
}
