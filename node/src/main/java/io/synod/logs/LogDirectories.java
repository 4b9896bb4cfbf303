// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.LogOptions;
import io.synod.backup.Disks;
import io.synod.environment.NodeEnvironment;
import io.synod.journal.DiskReserves;
import io.synod.journal.DiskStorage;
import io.synod.journal.SharedDescriptors;
import io.synod.journal.StorageFault;
import io.synod.journal.WriteAhead;
import io.synod.member.config.MemberConfig;
import io.synod.member.membership.ChecksummedText;
import io.synod.support.FileTrees;
import io.synod.system.PortableFiles;

/**
 * Manages the directories {@code logs/<id>} of a node, one for each replica of a named log. Each has the same contents
 * as a member's directory, plus the file {@code plan}, which stores the {@link LogPlan}:
 * <pre>
 *   synod-log 1
 *   id 7
 *   name orders
 *   founders 7
 *   joining false
 *   options replicas=3
 *   crc 5e1f09aa
 * </pre>
 * {@code <id>.old} is a directory that was <i>set aside</i>: it is out of use, but not yet deleted. A recovery builds a
 * new directory in {@code <id>.scratch}. The finished directory is renamed to {@code <id>.new}, and then replaces
 * {@code <id>}.
 */
public final class LogDirectories
{
    private static final String PLAN = "plan";
    private static final String HEAD = "synod-log 1";
    private static final String DELETED = ".deleted";
    private static final String ASIDE = ".old";
    private static final String SCRATCH = ".scratch";
    private static final String REBUILT = ".new";
    private static final int LINES = 7;
    private static final String ID = "[1-9][0-9]{0,8}";
    private static final int WRITE_AHEAD_LENGTH = 16 << 20;

    private final Path root;
    private final Disks disks;

    /** Creates a replica's directory. The builder may create a temporary file at {@code scratch}. */
    @FunctionalInterface
    interface Builder
    {
        void build(Path scratch, Path replica) throws IOException;
    }

    /** Creates nothing on the disk. */
    public LogDirectories(final Path dataDirectory)
    {
        this(dataDirectory, NodeEnvironment.SYSTEM);
    }

    LogDirectories(final Path dataDirectory, final Disks disks)
    {
        this.disks = disks;
        root = dataDirectory.resolve("logs");
    }

    /** The directory of a log, which need not exist. */
    public Path of(final int id)
    {
        return root.resolve(Integer.toString(id));
    }

    /** The ids of the logs that have a plan, in ascending order. A directory without a plan was never opened. */
    public List<Integer> ids() throws IOException
    {
        return allIds().stream().filter(id -> Files.exists(of(id).resolve(PLAN))).sorted().toList();
    }

    /** The ids of all directories, with or without a plan. */
    List<Integer> allIds() throws IOException
    {
        return idsWith("");
    }

    List<Integer> idsSetAside() throws IOException
    {
        return idsWith(ASIDE);
    }

    private List<Integer> idsWith(final String suffix) throws IOException
    {
        return names(ID + Pattern.quote(suffix)).stream().map(name -> Integer.valueOf(name.replace(suffix, "")))
            .toList();
    }

    Path asideOf(final int id)
    {
        return root.resolve(id + ASIDE);
    }

    private List<String> names(final String pattern) throws IOException
    {
        if (!Files.exists(root))
        {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(root))
        {
            return entries.map(entry -> entry.getFileName().toString()).filter(name -> name.matches(pattern)).toList();
        }
    }

    /** Reads the plan of a log. Throws {@link StorageFault} if the file is damaged. */
    public LogPlan read(final int id) throws IOException
    {
        final Path path = of(id).resolve(PLAN);
        final List<String> lines = Files.readAllLines(path, StandardCharsets.ISO_8859_1);
        if (lines.size() != LINES || !HEAD.equals(lines.get(0)) || !ChecksummedText.isSealed(lines) ||
            !lines.get(1).equals("id " + id))
        {
            throw new StorageFault(path.toString(), "is damaged, belongs to another log, or is from a newer release.");
        }
        final List<String> values = lines.stream().map(line -> line.substring(line.indexOf(' ') + 1)).toList();
        return new LogPlan(id, values.get(2), Long.parseUnsignedLong(values.get(3), 16),
            Boolean.parseBoolean(values.get(4)), LogOptions.parse(values.get(5)));
    }

    /**
     * Creates the directory of a log if needed, and writes its plan durably. A damaged plan is replaced.
     *
     * @throws StorageFault if the directory has a plan in the format of a newer release.
     */
    public void write(final LogPlan plan) throws IOException
    {
        final Path path = of(plan.id()).resolve(PLAN);
        final List<String> old = Files.exists(path) ? Files.readAllLines(path, StandardCharsets.ISO_8859_1) : List.of();
        if (ChecksummedText.isSealed(old) && !HEAD.equals(old.get(0)))
        {
            throw new StorageFault(path.toString(), "was written by a newer release. Use that release.");
        }
        write(plan, of(plan.id()));
    }

    private static void write(final LogPlan plan, final Path directory) throws IOException
    {
        DiskStorage.makeDirectory(directory);
        ChecksummedText.store(directory, PLAN, new StringBuilder(HEAD)
            .append("\nid ").append(plan.id())
            .append("\nname ").append(plan.name())
            .append("\nfounders ").append(Long.toHexString(plan.founders()))
            .append("\njoining ").append(plan.isJoining())
            .append("\noptions ").append(plan.options()).append('\n'));
    }

    /** Deletes the directory of a closed log. It is renamed first, so that a crash cannot leave a partial replica. */
    void delete(final int id) throws IOException
    {
        delete(of(id), id);
    }

    void deleteSetAside(final int id) throws IOException
    {
        delete(asideOf(id), id);
    }

    private void delete(final Path directory, final int id) throws IOException
    {
        if (Files.exists(directory))
        {
            final Path deleted = root.resolve(id + DELETED);
            FileTrees.delete(deleted);
            rename(directory, deleted);
            FileTrees.delete(deleted);
        }
    }

    /** Moves a directory into {@code logs}, atomically and durably. */
    public void rename(final Path from, final Path to) throws IOException
    {
        PortableFiles.rename(from, to);
        PortableFiles.syncDirectory(root);
    }

    /**
     * Renames the directory of a closed log to {@code <id>.old}. Any previous directory of that name is deleted, which
     * bounds the disk usage.
     */
    void setAside(final int id) throws IOException
    {
        if (Files.exists(of(id)))
        {
            deleteSetAside(id);
            rename(of(id), asideOf(id));
        }
    }

    /** Builds a new directory for a closed log, then sets the old one aside and moves the new one in its place. */
    void rebuild(final LogPlan plan, final Builder builder) throws IOException
    {
        final Path scratch = root.resolve(plan.id() + SCRATCH);
        final Path replica = scratch.resolve("replica");
        FileTrees.delete(scratch);
        try
        {
            DiskStorage.makeDirectory(scratch);
            builder.build(scratch.resolve("backup"), replica);
            write(plan, replica);
            rename(replica, root.resolve(plan.id() + REBUILT));
        }
        finally
        {
            FileTrees.tryDelete(scratch);
        }
        finishRebuild(plan.id());
    }

    /** If a complete rebuild exists, sets the log's directory aside and replaces it with the rebuilt directory. */
    void finishRebuild(final int id) throws IOException
    {
        final Path rebuilt = root.resolve(id + REBUILT);
        if (Files.exists(rebuilt))
        {
            setAside(id);
            rename(rebuilt, of(id));
        }
    }

    /**
     * Opens the write-ahead file that the journals share, and restores their last records from it. Call this before any
     * journal is opened. The file is smaller if the node's journal segments are small.
     */
    WriteAhead openWriteAhead(final MemberConfig node, final DiskReserves reserves) throws IOException
    {
        final Set<Integer> withJournal =
            allIds().stream().filter(id -> Files.isDirectory(journalOf(id))).collect(Collectors.toSet());
        final int length = Math.max(
            node.tuning().minWriteAheadLength(), Math.min(WRITE_AHEAD_LENGTH, node.journal().segmentLength() / 4));
        return WriteAhead.open(disks.openSmallJournal(root, new SharedDescriptors(2), null, false), length,
            disks.randomLong(), withJournal,
            id -> disks.openSmallJournal(journalOf(id), new SharedDescriptors(1), reserves, false));
    }

    private Path journalOf(final int id)
    {
        return of(id).resolve("journal");
    }

    /** Completes the deletions and rebuilds that a crash has interrupted, and deletes incomplete rebuilds. */
    void finishDeletions() throws IOException
    {
        for (final String name : names("[0-9]+(\\" + DELETED + "|\\" + SCRATCH + ")"))
        {
            FileTrees.delete(root.resolve(name));
        }

        for (final int id : idsWith(REBUILT))
        {
            finishRebuild(id);
        }
    }
}
