// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.snapshots;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.logs.LogDirectories;
import io.synod.protocol.ConfigException;
import io.synod.snapshot.DiskSnapshotStorage;
import io.synod.snapshot.SnapshotDamage;
import io.synod.snapshot.SnapshotStore;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogNameOption;
import io.synod.tools.cli.ToolCommand;
import io.synod.tools.status.StatusCommand;

/** The base of the commands that read a member's snapshot files. The member may be running. */
abstract class SnapshotFilesTool extends ToolCommand
{
    @Parameters(paramLabel = "DIR", description = "A member's data directory or its snapshots directory.")
    private Path directory;

    @Option(
        names = "--log",
        paramLabel = "NAME",
        converter = LogNameOption.class,
        description = "Uses this member's replica of a named log. Default: the cluster's main log.")
    private String log;

    private DiskSnapshotStorage storage;

    SnapshotStore open()
    {
        final Path absolute = (log == null ? directory : replicaDirectory()).toAbsolutePath().normalize();
        final boolean isMember = Files.isDirectory(absolute.resolve("journal")) ||
            Files.isDirectory(absolute.resolve(DiskSnapshotStorage.DIRECTORY_NAME));
        if (!isMember && !absolute.endsWith(DiskSnapshotStorage.DIRECTORY_NAME) || !Files.isDirectory(absolute))
        {
            throw new ConfigException(
                "DIR=" + directory + " is not a member's data directory: it contains neither 'journal' nor " +
                    "'snapshots'");
        }
        storage = new DiskSnapshotStorage(isMember ? absolute : absolute.getParent());
        try
        {
            return SnapshotStore.inspect(storage);
        }
        catch (final IOException ex)
        {
            throw new ConfigException("DIR=" + directory + StatusCommand.problemOf(ex));
        }
    }

    /** Finds the log's directory. The highest id wins, as a dropped log of the same name may have left one too. */
    private Path replicaDirectory()
    {
        final LogDirectories logs = new LogDirectories(directory);
        try
        {
            final List<Integer> ids = logs.ids();
            for (int i = ids.size() - 1; i >= 0; i--)
            {
                if (logs.read(ids.get(i)).name().equals(log))
                {
                    return logs.of(ids.get(i));
                }
            }
        }
        catch (final IOException ex)
        {
            throw new ConfigException("DIR=" + directory + StatusCommand.problemOf(ex));
        }
        throw new ConfigException(
            "DIR=" + directory + " has no replica of the log '" + log + "': 'synod log list' shows its members");
    }

    /** Whether the directory has named logs that this command does not examine. */
    boolean omitsNamedLogs()
    {
        return log == null && Files.isDirectory(directory.resolve("logs"));
    }

    int printDamaged(final SnapshotStore store)
    {
        return store.damaged().stream().mapToInt(this::print).reduce(Exit.OK, Math::max);
    }

    /** Reports a damaged snapshot, unless a running member has removed the file meanwhile. Returns the exit code. */
    int print(final SnapshotDamage damage)
    {
        if (!Files.exists(storage.directory().resolve(damage.file())))
        {
            return Exit.OK;
        }
        out().println("damaged: " + damage.getMessage());
        return Exit.FINDING;
    }
}
