// SPDX-License-Identifier: Apache-2.0
package io.synod.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;

import io.synod.journal.DiskStorage;
import io.synod.journal.StorageFault;
import io.synod.protocol.ConfigException;
import io.synod.protocol.Slot;

/**
 * Says that a data directory was made of a backup: the file {@code restoring} until it is whole, and {@code restored}
 * from then on.
 *
 * @param origin   a number that members have in common if they were restored from the same backup to the same command;
 *                 0 of a member that begins with an empty log.
 * @param epoch    with which the members of the new cluster begin. The log may have memberships of the old one, up to
 *                 this epoch: nobody takes those for its own.
 * @param nextSlot the first one behind the backup, whose entry tells state machines of the restore. {@link Slot#NONE}
 *                 if the first release has restored this log: it has no such entries.
 */
public record RestoreMark(long origin, int epoch, long nextSlot)
{
    private static final RestoreMark EMPTY_LOG = new RestoreMark(0, 1);
    private static final String UNFINISHED = "restoring";
    private static final String FINISHED = "restored";
    /** With origin and epoch, or the origin alone. The first release reads only this one, and refuses the other. */
    private static final String FIRST_HEAD = "synod-restored 1 ";
    /** With origin, epoch and next slot. */
    private static final String HEAD = "synod-restored 2 ";
    private static final String NEWER = "(?s)synod-restored [3-9] .*";
    private static final String DAMAGED = "cannot be read; copy it from another member of this cluster";

    /** The mark of a log without entries that tell of a restore. */
    public RestoreMark(final long origin, final int epoch)
    {
        this(origin, epoch, Slot.NONE);
    }

    /** Reads what a member was restored from; origin 0 and epoch 1 if it was not restored. */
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
            final String[] numbers = text.substring(Math.min(HEAD.length(), text.length())).split(" ", 3);
            final long origin = Long.parseUnsignedLong(numbers[0], 16);
            if (text.startsWith(HEAD) && numbers.length == 3)
            {
                return new RestoreMark(origin, Integer.parseInt(numbers[1]), Long.parseLong(numbers[2]));
            }
            if (text.startsWith(FIRST_HEAD) && numbers.length < 3)
            {
                return new RestoreMark(
                    origin, numbers.length == 1 ? 1 : Integer.parseInt(numbers[1]), Slot.NONE);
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

    /**
     * Refuses a directory in which a restore has ended before it was complete: a member would vouch for a log that is
     * only partly there.
     */
    public static void refuseUnfinished(final Path dataDirectory)
    {
        if (Files.exists(dataDirectory.resolve(UNFINISHED)))
        {
            throw new ConfigException("dataDirectory=" + dataDirectory + " is incomplete: 'synod restore' was " +
                "interrupted. Delete the directory's contents and restore again.");
        }
    }

    /**
     * Makes the members of a restored directory begin with at least this epoch. The directory has never been used, and
     * is incomplete after a crash in this method.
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
        BackupFile.forceDirectory(dataDirectory);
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
        Files.move(dataDirectory.resolve(UNFINISHED), dataDirectory.resolve(FINISHED),
            StandardCopyOption.ATOMIC_MOVE);
        BackupFile.forceDirectory(dataDirectory);
    }
}
