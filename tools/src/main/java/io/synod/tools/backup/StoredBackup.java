// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import io.synod.LogOptions;
import io.synod.backup.BackupInput;
import io.synod.backup.BackupReader;
import io.synod.backup.BackupSummary;
import io.synod.backup.Restore;
import io.synod.protocol.ConfigException;

/**
 * Reads a backup in any of its forms: a directory, a {@linkplain SetStream stream} that was saved to a file, or the
 * file of a single log. Such a file is treated as a set that has only the main log. This class keeps no file open.
 */
public final class StoredBackup
{
    private final BackupSet set;
    private final Function<BackupSet.Log, BackupInput> inputs;
    private final Map<Integer, BackupSummary> verified = new HashMap<>();
    private final boolean isSingleLog;

    private StoredBackup(
        final BackupSet set, final Function<BackupSet.Log, BackupInput> inputs, final boolean isSingleLog)
    {
        this.set = set;
        this.inputs = inputs;
        this.isSingleLog = isSingleLog;
    }

    /**
     * Reads the manifest.
     *
     * @throws ConfigException if the path is neither a file nor the directory of a set.
     * @throws IOException if the backup is damaged, or cannot be read.
     */
    public static StoredBackup open(final Path path) throws IOException
    {
        if (BackupSet.isSet(path))
        {
            return new StoredBackup(
                BackupSet.read(path), log -> BackupInput.of(BackupSet.fileOf(path, log.id())), false);
        }
        if (!Files.isRegularFile(path))
        {
            throw new ConfigException("there is no file " + path + ": specify a file written by 'synod backup'");
        }
        if (SetStream.isStream(path))
        {
            final SetStream stream = new SetStream(path);
            return new StoredBackup(stream.set(), stream::input, false);
        }
        final BackupSummary main = BackupReader.verify(path);
        final StoredBackup single = new StoredBackup(new BackupSet(main.head().writtenMs(),
            List.of(new BackupSet.Log(0, Restore.ALL, main.digest(), BackupSet.MAIN, LogOptions.defaults()))),
            log -> BackupInput.of(path), true);
        single.verified.put(0, main);
        return single;
    }

    public BackupSet set()
    {
        return set;
    }

    /** Whether the backup is the file of a single log. Restoring such a backup creates no catalog. */
    public boolean isSingleLog()
    {
        return isSingleLog;
    }

    /** The backup file of a log of the set. It may contain commands beyond {@link BackupSet.Log#through}. */
    public BackupInput input(final BackupSet.Log log)
    {
        return inputs.apply(log);
    }

    /** Checks every byte of a log, and that the log belongs to this set. The result is cached. */
    public BackupSummary verify(final BackupSet.Log log) throws IOException
    {
        if (!verified.containsKey(log.id()))
        {
            final BackupSummary summary = BackupReader.verify(input(log));
            if (summary.digest() != log.digest())
            {
                throw new IOException(
                    input(log).name() + " belongs to another backup. Use a complete copy of the directory.");
            }
            verified.put(log.id(), summary);
        }
        return verified.get(log.id());
    }

    /** Checks all logs, and returns the sum of their lengths. */
    public long verify() throws IOException
    {
        long length = 0;
        for (final BackupSet.Log log : set.logs())
        {
            length += verify(log).length();
        }
        return length;
    }
}
