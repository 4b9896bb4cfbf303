// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.restore;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.ReplicatedStateMachine;
import io.synod.backup.BackupInput;
import io.synod.backup.BackupWriter;
import io.synod.backup.Restore;
import io.synod.backup.SyntheticBackup;
import io.synod.journal.StorageFault;
import io.synod.logs.NamedConfig;
import io.synod.node.NodeSetup;
import io.synod.recovery.copy.LogCopy;
import io.synod.retention.Survivor;
import io.synod.spi.PartitionMarks;
import io.synod.support.FileTrees;
import io.synod.tools.backup.BackupSet;
import io.synod.tools.backup.StoredBackup;
import io.synod.topics.format.TopicLogs;

/**
 * A named log in a backup, which can be repaired before it is restored. Each read unpacks it into a scratch directory,
 * and deletes that again, because a member may lack the space for all logs.
 */
final class BackedUpCopy implements LogCopy
{
    private interface Use<T>
    {
        T apply(Survivor unpacked) throws IOException;
    }

    private final StoredBackup from;
    private final BackupSet.Log log;
    private final NodeSetup setup;
    private final Path scratch;
    private final long lastSequence;
    private final List<byte[]> repairs = new ArrayList<>();
    private RuntimeException failure;

    BackedUpCopy(final StoredBackup from, final BackupSet.Log log, final NodeSetup setup) throws IOException
    {
        this.from = from;
        this.log = log;
        this.setup = setup;
        scratch = setup.dataDirectory().resolve("repair");
        lastSequence = Math.min(log.through(), from.verify(log).lastSequence());
    }

    @Override
    public int id()
    {
        return log.id();
    }

    @Override
    public String name()
    {
        return log.name();
    }

    @Override
    public LogOptions options()
    {
        return log.options();
    }

    @Override
    public long lastSequence()
    {
        return lastSequence;
    }

    @Override
    public boolean isShortened()
    {
        return from.set().logs().stream().anyMatch(whole -> whole.id() == log.id() && whole.through() > log.through());
    }

    @Override
    public void replay(final ReplicatedStateMachine machine)
    {
        unpack(unpacked ->
        {
            unpacked.replay(machine);
            return machine;
        });
    }

    @Override
    public long read(final CommandHandler handler)
    {
        return unpack(unpacked -> unpacked.read(handler));
    }

    @Override
    public void append(final byte[] command)
    {
        repairs.add(command);
    }

    /** Marks where the log ends, if it is a topic's partition. */
    LogOptions withCut(final LogOptions options)
    {
        return TopicLogs.partitionsOf(log.info()) == 0 ?
            options : new PartitionMarks(name(), options).withCut(lastSequence);
    }

    /** Throws if this member's disk has failed a read. A repair passes over that, and other members would not. */
    void checkReads()
    {
        if (failure != null)
        {
            throw failure;
        }
    }

    /** Creates a replica with the log and its repairs. */
    void restoreTo(final Path directory) throws IOException
    {
        if (repairs.isEmpty())
        {
            restoreOriginal(directory);
            return;
        }
        unpack(unpacked ->
        {
            try (BackupWriter writer = BackupWriter.create(generated(), true))
            {
                unpacked.copy(writer, repairs, from.set().writtenMs());
                return writer.finish();
            }
        });
        restoreGenerated(directory);
    }

    private void restoreOriginal(final Path directory) throws IOException
    {
        if (log.through() == 0)
        {
            SyntheticBackup.write(generated(), from.set().writtenMs(), List.of());
            restoreGenerated(directory);
        }
        else
        {
            restore(from.input(log), directory, log.through());
        }
    }

    private Path generated()
    {
        return scratch.resolveSibling("repair.synod");
    }

    private void restoreGenerated(final Path directory) throws IOException
    {
        restore(BackupInput.of(generated()), directory, Restore.ALL);
        Files.delete(generated());
    }

    private void restore(final BackupInput input, final Path directory, final long through) throws IOException
    {
        Restore.restore(
            input, directory, NamedConfig.journal(setup.journalConfig(), setup.limits(), id()), through, () -> {});
    }

    private <T> T unpack(final Use<T> use)
    {
        try
        {
            restoreOriginal(scratch);
            try (Survivor unpacked = Survivor.open(scratch))
            {
                return use.apply(unpacked);
            }
        }
        catch (final IOException ex)
        {
            failure = new UncheckedIOException(ex);
            throw failure;
        }
        catch (final StorageFault ex)
        {
            failure = ex;
            throw ex;
        }
        finally
        {
            FileTrees.tryDelete(scratch);
        }
    }
}
