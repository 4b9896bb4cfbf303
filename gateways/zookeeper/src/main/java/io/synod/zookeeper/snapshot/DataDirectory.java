// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.snapshot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.synod.tree.MalformedRecordException;

/** Rebuilds a ZooKeeper server's tree from its newest readable snapshot and its transaction logs. */
final class DataDirectory
{
    private static final Pattern NAME = Pattern.compile("(snapshot|log)\\.([0-9a-f]{1,16})(\\.gz|\\.snappy)?");
    private static final int EPOCH_BITS = 32;

    /**
     * A snapshot or log file, and the zxid in its name. For a snapshot, that is the last transaction before the
     * snapshot began. For a log, it is the first transaction.
     */
    private record DataFile(Path path, long zxid)
    {
    }

    private final Path directory;
    private final Path logDirectory;
    private final Consumer<String> warnings;

    /**
     * The directories are the server's {@code dataDir} and {@code dataLogDir}, or the {@code version-2} directory in
     * each. Harmless problems are reported to {@code warnings}.
     */
    DataDirectory(final Path directory, final Path logDirectory, final Consumer<String> warnings)
    {
        this.directory = filesOf(directory);
        this.logDirectory = filesOf(logDirectory);
        this.warnings = warnings;
    }

    private static Path filesOf(final Path directory)
    {
        final Path inner = directory.resolve("version-2");
        return Files.isDirectory(inner) ? inner : directory;
    }

    private static List<DataFile> list(final Path from, final String kind) throws IOException
    {
        try (Stream<Path> all = Files.list(from))
        {
            return all.map(path -> NAME.matcher(path.getFileName().toString()))
                .filter(name -> name.matches() && name.group(1).equals(kind))
                .map(name -> new DataFile(from.resolve(name.group()), Long.parseUnsignedLong(name.group(2), 16)))
                .sorted(Comparator.comparingLong(DataFile::zxid)).toList();
        }
    }

    /** Returns the tree after the last transaction. */
    SourceTree read() throws IOException
    {
        final ActiveServerCheck writers = new ActiveServerCheck(List.of(directory, logDirectory));
        final SourceTree tree = readTree();
        writers.checkUnchanged();
        return tree;
    }

    private SourceTree readTree() throws IOException
    {
        final List<DataFile> snapshots = list(directory, "snapshot");
        if (snapshots.isEmpty())
        {
            throw new IOException("there is no snapshot in " + directory + ": specify the dataDir from zoo.cfg");
        }
        IOException reason = null;
        for (int i = snapshots.size() - 1; i >= 0; i--)
        {
            final DataFile snapshot = snapshots.get(i);
            final SourceTree tree = new SourceTree();
            final long lastZxid;
            try
            {
                lastZxid = SnapshotFile.read(snapshot.path, tree);
            }
            catch (final IOException ex)
            {
                // A killed server may leave an incomplete snapshot. ZooKeeper also falls back to the previous one.
                warnings.accept(snapshot.path + " is not used: " + ex.getMessage());
                if (reason == null)
                {
                    reason = ex;
                }
                continue;
            }
            tree.zxid(snapshot.zxid);
            replay(tree, lastZxid);
            return tree;
        }
        throw new IOException("no snapshot in " + directory + " can be read: use another server's data", reason);
    }

    /** Applies all transactions after the snapshot. */
    private void replay(final SourceTree tree, final long lastZxid) throws IOException
    {
        final List<DataFile> logs = list(logDirectory, "log");
        if (logs.isEmpty() && tree.zxid() > 0)
        {
            throw new IOException("there is no transaction log in " + logDirectory + ", and a snapshot alone is not " +
                "complete: pass the dataLogDir from zoo.cfg with --log-directory");
        }
        for (int i = 0; i < logs.size(); i++)
        {
            if (i == logs.size() - 1 || logs.get(i + 1).zxid > tree.zxid() + 1)
            {
                replay(logs.get(i).path, tree);
            }
        }
        // The logs must reach the newest zxid in the snapshot. A zxid whose lower 32 bits are 0 is exempt: it marks the
        // start of an epoch, and is not a transaction.
        if (tree.zxid() < lastZxid && (int)lastZxid != 0)
        {
            throw missing(tree.zxid(), lastZxid + 1);
        }
    }

    private void replay(final Path path, final SourceTree tree) throws IOException
    {
        try (LogFile log = new LogFile(path))
        {
            for (Transaction next = log.next(); next != null; next = log.next())
            {
                if (next.zxid > tree.zxid())
                {
                    if (!follows(next.zxid, tree.zxid()))
                    {
                        throw missing(tree.zxid(), next.zxid);
                    }
                    next.applyTo(tree);
                }
            }
        }
        catch (final MalformedRecordException ex)
        {
            throw new IOException(path + " has a transaction after zxid 0x" + Long.toHexString(tree.zxid()) +
                " that cannot be read: " + ex.getMessage(), ex);
        }
    }

    /**
     * Whether {@code zxid} directly follows {@code last}. The upper 32 bits of a zxid are the leader's epoch. In each
     * new epoch, the lower bits count from 1.
     */
    private static boolean follows(final long zxid, final long last)
    {
        return zxid == last + 1 || zxid >>> EPOCH_BITS > last >>> EPOCH_BITS && (int)zxid == 1;
    }

    private IOException missing(final long before, final long after)
    {
        return new IOException("the transactions between zxid 0x" + Long.toHexString(before) + " and 0x" +
            Long.toHexString(after) + " are missing in " + logDirectory + ": copy all log.* files, or use " +
            "another server's data");
    }
}
