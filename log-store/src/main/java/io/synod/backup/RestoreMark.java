// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;

import io.synod.journal.DiskStorage;
import io.synod.journal.StorageFault;
import io.synod.journal.oldformats.OldRestoreMark;
import io.synod.protocol.ConfigException;
import io.synod.protocol.Slot;
import io.synod.system.PortableFiles;

/**
 * A file in a data directory, which records that the directory was restored from a backup. It is named {@code
 * restoring} until the directory is complete, and then {@code restored}.
 *
 * @param origin a hash that is equal on members that were restored from the same backup to the same command; 0 for a
 *     member that began with an empty log.
 * @param epoch the new cluster's first epoch (membership number). The log may contain memberships of the old cluster up
 *     to this epoch, which the new members ignore.
 * @param nextSlot the first slot after the backup. The entry in that slot notifies state machines of the restore. The
 *     value is {@link Slot#NONE} if the file has format 1, and so the log has no such entry.
 */
public record RestoreMark(long origin, int epoch, long nextSlot)
{
    private static final RestoreMark EMPTY_LOG = new RestoreMark(0, 1, Slot.NONE);
    private static final String UNFINISHED = "restoring";
    private static final String FINISHED = "restored";
    /** The prefix of format 2, which continues with the origin, the epoch and the next slot. */
    private static final String HEAD = "synod-restored 2 ";
    private static final String NEWER = "(?s)synod-restored [3-9] .*";
    private static final String DAMAGED = "cannot be read; copy it from another member of this cluster";

    /** Reads the file in a data directory. Returns origin 0 and epoch 1 if the directory was not restored. */
    public static RestoreMark read(final Path dataDirectory)
    {
        final Path file = dataDirectory.resolve(FINISHED);
        if (!Files.exists(file))
        {
            return EMPTY_LOG;
        }
        try
        {
            final String text = Files.readString(file, StandardCharsets.US_ASCII).strip();
            final Optional<OldRestoreMark> old = OldRestoreMark.parse(text);
            if (old.isPresent())
            {
                return new RestoreMark(old.get().origin(), old.get().epoch(), Slot.NONE);
            }
            final String[] numbers = text.substring(Math.min(HEAD.length(), text.length())).split(" ", 3);
            final long origin = Long.parseUnsignedLong(numbers[0], 16);
            if (text.startsWith(HEAD) && numbers.length == 3)
            {
                return new RestoreMark(origin, Integer.parseInt(numbers[1]), Long.parseLong(numbers[2]));
            }
            final StorageFault fault = new StorageFault(file.toString(), DAMAGED);
            throw text.matches(NEWER) ? fault : fault.asDamage();
        }
        catch (final IOException | NumberFormatException ex)
        {
            final StorageFault fault =
                new StorageFault(file.toString(), StorageFault.NO_POSITION, DAMAGED + ": " + ex, ex);
            throw ex instanceof IOException ? fault : fault.asDamage();
        }
    }

    /** Rejects a directory whose restore was interrupted, because a member would treat its partial log as complete. */
    public static void refuseUnfinished(final Path dataDirectory)
    {
        if (Files.exists(dataDirectory.resolve(UNFINISHED)))
        {
            throw new ConfigException("dataDirectory=" + dataDirectory + " is incomplete: 'synod restore' was " +
                "interrupted. Delete the directory's contents and restore again.");
        }
    }

    /**
     * Raises the first epoch of a restored directory to at least this value. The directory must never have been used. A
     * crash in this method leaves the directory marked as incomplete.
     */
    public static void raiseEpoch(final Path dataDirectory, final int leastEpoch) throws IOException
    {
        final RestoreMark mark = read(dataDirectory);
        begin(dataDirectory);
        new RestoreMark(mark.origin, Math.max(mark.epoch, leastEpoch), mark.nextSlot).finish(dataDirectory);
    }

    /** Notes durably that a restore has begun. */
    static void begin(final Path dataDirectory) throws IOException
    {
        try (FileChannel channel = FileChannel.open(dataDirectory.resolve(UNFINISHED),
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), DiskStorage.rights("rw-------")))
        {
            channel.force(true);
        }
        catch (final FileAlreadyExistsException other)
        {
            throw new ConfigException("dataDirectory=" + dataDirectory + " is being restored by another process");
        }
        PortableFiles.syncDirectory(dataDirectory);
    }

    /** Notes durably that the restore is complete. */
    void finish(final Path dataDirectory) throws IOException
    {
        try (FileChannel channel = FileChannel.open(dataDirectory.resolve(UNFINISHED), StandardOpenOption.WRITE))
        {
            final ByteBuffer text = StandardCharsets.US_ASCII.encode(
                HEAD + Long.toHexString(origin) + " " + epoch + " " + nextSlot + "\n");
            while (text.hasRemaining())
            {
                channel.write(text);
            }
            channel.force(true);
        }
        PortableFiles.rename(dataDirectory.resolve(UNFINISHED), dataDirectory.resolve(FINISHED));
        PortableFiles.syncDirectory(dataDirectory);
    }
}
