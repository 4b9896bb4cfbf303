// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.cluster;

import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import org.agrona.DirectBuffer;
import org.agrona.LangUtil;

import io.synod.backup.Disks;
import io.synod.backup.Restore;
import io.synod.journal.DiskReserves;
import io.synod.journal.Incarnation;
import io.synod.journal.JournalConfig;
import io.synod.journal.JournalInspection;
import io.synod.journal.MappedJournal;
import io.synod.journal.SharedDescriptors;
import io.synod.journal.Storage;
import io.synod.journal.memory.BlockStorage;
import io.synod.logs.LogDirectories;
import io.synod.logs.NamedConfig;
import io.synod.member.membership.KnownMembers;
import io.synod.member.membership.MembershipFile;
import io.synod.port.Journal;
import io.synod.snapshot.SnapshotStorage;
import io.synod.support.FileTrees;

/**
 * A node's data directory. Small files are on a file system in memory, on which each write is durable at once. A
 * directory with a journal gets a {@link SimDisk}, which follows it when it is renamed.
 */
public class NodeDisks implements Disks
{
    final SimNode node;
    public final Path directory;
    /** By the key of the journal's directory. */
    private final Map<Object, SimDisk> disks = new LinkedHashMap<>();
    private SimDisk next;

    NodeDisks(final SimNode node, final FileSystem files)
    {
        this.node = node;
        directory = files.getPath("/node" + node.memberId);
    }

    public Path directoryOf(final int logId)
    {
        return logId == 0 ? directory : new LogDirectories(directory).of(logId);
    }

    /** Returns the disk of a log's current directory; null if there is none. */
    public SimDisk find(final int logId)
    {
        final Path journal = directoryOf(logId).resolve("journal");
        return Files.exists(journal) ? at(journal) : null;
    }

    /** The ids of the named logs that have a directory. */
    public List<Integer> ids()
    {
        return io(new LogDirectories(directory)::ids);
    }

    /** Deletes a log's directory; for the main log, that includes all others. */
    public void delete(final int logId)
    {
        FileTrees.tryDelete(directoryOf(logId));
    }

    /** Creates a log's directory on a given disk, empty or from a backup, with the membership that it starts with. */
    void install(final int logId, final SimDisk disk, final DirectBuffer backup, final KnownMembers members)
    {
        final Path installed = directoryOf(logId);
        delete(logId);
        next = disk;
        node.crashPoint.disarm();
        if (backup == null)
        {
            at(installed.resolve("journal"));
        }
        else
        {
            disk.mend();
            disk.freeSpace();
            final byte[] bytes = new byte[backup.capacity()];
            backup.getBytes(0, bytes);
            final Path file = io(() -> Files.write(directory.resolveSibling("backup"), bytes));
            final JournalConfig main = NodeConfigs.journal(node);
            io(() -> Restore.restore(
                file, installed, logId == 0 ? main : NamedConfig.journal(main, node.options.limits(), logId), this));
        }
        new MembershipFile(installed).write(members);
    }

    public SimDisk at(final Path journalDirectory)
    {
        final Object key = io(() ->
            Files.readAttributes(Files.createDirectories(journalDirectory), BasicFileAttributes.class).fileKey());
        final SimDisk disk =
            disks.computeIfAbsent(key, absent -> next == null ? new SimDisk(node, node.nodes.newIncarnation()) : next);
        next = null;
        return disk;
    }

    public Collection<SimDisk> all()
    {
        return disks.values();
    }

    public void replace(final SimDisk disk, final SimDisk replacement)
    {
        disks.replaceAll((key, each) -> each == disk ? replacement : each);
    }

    /** The disk of the write-ahead file, which the named logs share. */
    SimDisk shared()
    {
        return at(directory.resolve("logs"));
    }

    public static <T> T io(final Callable<T> operation)
    {
        try
        {
            return operation.call();
        }
        catch (final Exception ex)
        {
            LangUtil.rethrowUnchecked(ex);
            return null;
        }
    }

    @Override
    public long nanoTime()
    {
        return node.clock.localNs();
    }

    @Override
    public long randomLong()
    {
        return node.random.nextLong();
    }

    @Override
    public Incarnation newIncarnation(final Path journalDirectory)
    {
        // With these halves, the digest is the lower one.
        final long digest = at(journalDirectory).digest();
        return new Incarnation(Long.rotateLeft(digest, Integer.SIZE), digest);
    }

    @Override
    public Storage openJournal(final Path journalDirectory)
    {
        final BlockStorage storage = at(journalDirectory).open();
        return Boolean.getBoolean("synod.small") ? storage.small() : storage;
    }

    @Override
    public Storage openSmallJournal(
        final Path journalDirectory,
        final SharedDescriptors descriptors,
        final DiskReserves reserves,
        final boolean isCatalog)
    {
        return at(journalDirectory).open().small();
    }

    @Override
    public JournalInspection inspectJournal(final Path journalDirectory)
    {
        return JournalInspection.open(journalDirectory, at(journalDirectory).storage);
    }

    @Override
    public SnapshotStorage openSnapshots(final Path dataDirectory)
    {
        return at(dataDirectory.resolve("journal")).snapshotFiles;
    }

    @Override
    public DiskReserves newReserves(final Path logs, final int segmentLength)
    {
        return null;
    }

    @Override
    public Journal forRestore(final Path dataDirectory, final MappedJournal journal)
    {
        return at(dataDirectory.resolve("journal")).start(journal, record -> {});
    }
}
