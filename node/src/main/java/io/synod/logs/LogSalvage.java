// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;

import io.synod.backup.BackupWriter;
import io.synod.backup.Restore;
import io.synod.backup.RestoreMark;
import io.synod.journal.StorageFault;
import io.synod.member.config.MemberConfig;
import io.synod.retention.Survivor;

/**
 * Repairs and recovers the replicas of a {@link ReplicaManager}. It can set a replica's directory aside (rename it to
 * {@code <id>.old}), or rebuild the directory so that the replica becomes its log's only member. The caller must not
 * open or delete a log while a future for that log is incomplete.
 */
public final class LogSalvage
{
    private final ReplicaManager manager;
    private final NodeContext context;
    private final LogDirectories directories;
    private final Set<Integer> leftovers = new ConcurrentSkipListSet<>();

    LogSalvage(final ReplicaManager manager, final NodeContext context, final LogDirectories directories)
    {
        this.manager = manager;
        this.context = context;
        this.directories = directories;
    }

    /** Finds the unused directories. Call this once the manager lists all stored logs. */
    void findLeftovers() throws IOException
    {
        leftovers.addAll(directories.idsSetAside());
        directories.allIds().stream().filter(id -> manager.log(id) == null).forEach(leftovers::add);
    }

    /** The logs that have a directory which was set aside, or whose plan could not be read at startup. */
    public Collection<Integer> leftovers()
    {
        return List.copyOf(leftovers);
    }

    /** Closes an existing replica, and renames its directory. */
    public CompletableFuture<Void> setAside(final int id, final String cause)
    {
        final String name = manager.log(id).plan().name();
        return manager.remove(id, () ->
        {
            directories.setAside(id);
            leftovers.add(id);
            report(name, id, cause);
        });
    }

    private void report(final String name, final int id, final String what)
    {
        context.reports().accept(new IllegalStateException("this member's replica of log " + name + " " + what +
            ". Its old files are in " + directories.asideOf(id) + ", which you may delete; the member does so when " +
            "the log has had all its replicas for a day"));
    }

    /** Deletes the directory that was set aside. Also deletes the log's regular directory if no replica uses it. */
    public CompletableFuture<Void> discardLeftovers(final int id)
    {
        leftovers.remove(id);
        return CompletableFuture.runAsync(() ->
        {
            try
            {
                directories.deleteSetAside(id);
                if (manager.log(id) == null)
                {
                    directories.delete(id);
                }
            }
            catch (final IOException | RuntimeException ex)
            {
                context.reports().accept(ex);
            }
        }, manager.threads().disk);
    }

    /** Reads a replica's files on a disk thread. The replica may be running. */
    public <T> CompletableFuture<T> inspect(final int id, final Function<Survivor, T> reader)
    {
        return CompletableFuture.supplyAsync(() ->
        {
            try (Survivor survivor = Survivor.openOwn(directories.of(id), context.node().environment()))
            {
                return reader.apply(survivor);
            }
            catch (final IOException ex)
            {
                throw new UncheckedIOException(ex);
            }
        }, manager.threads().disk);
    }

    /**
     * Restores a replica from its own files, and opens it with a plan in which it is the only founder. This needs free
     * disk space for two copies of the replica. After a failure or a crash, the log's directory is either the old one
     * or the complete new one.
     *
     * @param epoch the log's minimum starting epoch. If the directory was already restored with at least this epoch, it
     *     is opened without another restore.
     */
    public CompletableFuture<Void> continueAlone(final LogPlan plan, final int epoch)
    {
        return manager.reopen(plan, () ->
        {
            directories.finishRebuild(plan.id());
            if (!isRestoredWith(plan.id(), epoch))
            {
                directories.rebuild(plan, (scratch, replica) -> restore(plan.id(), scratch, replica, epoch));
                leftovers.add(plan.id());
                report(plan.name(), plan.id(), "continues the log alone, as an operator has requested");
            }
        });
    }

    private boolean isRestoredWith(final int id, final int epoch)
    {
        try
        {
            return RestoreMark.read(directories.of(id)).epoch() >= epoch;
        }
        catch (final StorageFault ex)
        {
            // Treat an unreadable RestoreMark as absent. The restore can read the commands without that file.
            return false;
        }
    }

    private void restore(final int id, final Path file, final Path replica, final int epoch) throws IOException
    {
        if (Files.notExists(directories.of(id).resolve("journal")))
        {
            throw new StorageFault(directories.of(id).toString(), "was lost after this member was chosen to continue " +
                "the log: run 'synod log recover' again, to choose another replica");
        }
        try (Survivor survivor = Survivor.openOwn(directories.of(id), context.node().environment());
            BackupWriter writer = BackupWriter.create(file, false))
        {
            survivor.copy(writer);
            writer.finish();
        }
        final MemberConfig node = context.node();
        Restore.restore(file, replica, NamedConfig.journal(node.journal(), node.replica().limits(), id),
            node.environment());
        Files.delete(file);
        RestoreMark.raiseEpoch(replica, epoch);
    }
}
