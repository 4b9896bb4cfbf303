// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Builds a backup without a consistent cut, as if some of its logs had been copied from lagging replicas. */
public final class MixedBackups
{
    private MixedBackups()
    {
    }

    /** Takes the lagging logs from the earlier backup, and the others from the later one. */
    public static void write(final Path later, final Path earlier, final Set<String> lagging, final Path target)
        throws IOException
    {
        Files.createDirectory(target);
        final BackupSet set = BackupSet.read(later);
        final List<BackupSet.Log> logs = new ArrayList<>();
        for (final BackupSet.Log log : set.logs())
        {
            final Path source = lagging.contains(log.name()) ? earlier : later;
            Files.copy(BackupSet.fileOf(source, log.id()), BackupSet.fileOf(target, log.id()));
            logs.add(BackupSet.read(source).logs().get(logs.size()));
        }
        new BackupSet(set.writtenMs(), logs, BackupSet.Cut.NONE, List.of(), List.of()).write(target);
    }
}
