// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.synod.catalog.Catalog;
import io.synod.logs.LogDirectories;
import io.synod.protocol.ConfigException;

/**
 * Decides whether a member hosts named logs. One that has them on its disk must: otherwise those logs lack a replica
 * unnoticed, and a backup omits them.
 */
final class NamedLogsHosting
{
    private NamedLogsHosting()
    {
    }

    static boolean isOn(final NodeSetup setup)
    {
        if (setup.get(NodeOptions.NAMED_LOGS))
        {
            return true;
        }
        final Path directory = setup.dataDirectory();
        final List<Integer> stored = storedIn(directory);
        if (!setup.values().isSet(NodeOptions.NAMED_LOGS))
        {
            return !stored.isEmpty();
        }
        if (stored.stream().anyMatch(id -> id != Catalog.ID))
        {
            throw new ConfigException("namedLogs=false, but dataDirectory=" + directory + " has named logs or " +
                "topics, which would be unavailable and missing from backups: remove the option, or drop them first");
        }
        return false;
    }

    private static List<Integer> storedIn(final Path directory)
    {
        try
        {
            return new LogDirectories(directory).ids();
        }
        catch (final IOException ex)
        {
            throw new ConfigException("the named logs in dataDirectory=" + directory + " cannot be listed (" + ex +
                "): check the directory's permissions");
        }
    }
}
