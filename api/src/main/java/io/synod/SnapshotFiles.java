// SPDX-License-Identifier: Apache-2.0
package io.synod;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.synod.support.AttachedFiles;
import io.synod.support.PrivateFiles;

/**
 * Puts a directory of immutable files into a snapshot, for a state machine that keeps its state on disk. A member keeps
 * hard links to the files, checksums each file once, and sends a peer only the files that it lacks.
 * <pre>{@code
 * public Snapshot snapshot()
 * {
 *     Path checkpoint = database.checkpoint();
 *     return out -> SnapshotFiles.write(checkpoint, out);
 * }
 *
 * public void restore(InputStream in) throws IOException
 * {
 *     database.closeAndDelete();
 *     SnapshotFiles.read(in, database.directory());
 *     database.open();
 * }
 * }</pre>
 * <b>A file of 64 KiB or more must never change</b> once it has been written to a snapshot or read from one, because it
 * shares its contents with the snapshot. It may be renamed or deleted. Smaller files are copied into each snapshot.
 * <p>
 * A snapshot may contain other data before and after the directory, and several directories. Outside a member, as in a
 * unit test or a simulation, the stream itself carries the contents of all files.
 */
public final class SnapshotFiles
{
    private static final int MIN_ATTACHED_LENGTH = 64 << 10;
    /** "SYNODDIR" with the last letter replaced by the format, which is 1. */
    private static final long MAGIC = 0x53594e4f44444901L;
    private static final int END = 0;
    private static final int DIRECTORY = 1;
    private static final int INLINE = 2;
    private static final int ATTACHED = 3;

    private SnapshotFiles()
    {
    }

    /**
     * Writes a directory, with its subdirectories, to a snapshot. Only names and contents are kept, not permissions or
     * times. The directory must not change during the call, and may be deleted afterward.
     *
     * @param directory should be on the file system of the member's data directory. Otherwise new files are copied.
     * @param out       the stream of {@link ReplicatedStateMachine.Snapshot#writeTo}, or one that wraps it. It is
     *                  neither flushed nor closed. On another thread than that of {@code writeTo}, every file is
     *                  copied into the stream.
     * @throws IOException if a file cannot be read or stored, or is a symbolic link or a special file.
     */
    public static void write(final Path directory, final OutputStream out) throws IOException
    {
        final DataOutputStream data = new DataOutputStream(out);
        data.writeLong(MAGIC);
        writeEntries(directory, "", data);
        data.writeByte(END);
    }

    private static void writeEntries(final Path directory, final String prefix, final DataOutputStream out)
        throws IOException
    {
        final List<Path> paths;
        try (Stream<Path> listed = Files.list(directory))
        {
            paths = listed.sorted().toList();
        }
        for (final Path path : paths)
        {
            final String name = prefix + path.getFileName();
            final BasicFileAttributes attributes =
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (attributes.isDirectory())
            {
                out.writeByte(DIRECTORY);
                out.writeUTF(name);
                writeEntries(path, name + '/', out);
            }
            else if (attributes.isRegularFile())
            {
                writeFile(path, name, attributes.size(), out);
            }
            else
            {
                throw new IOException(path + " is a symbolic link or a special file, which a snapshot cannot " +
                    "contain: use a hard link or a copy");
            }
        }
    }

    private static void writeFile(final Path file, final String name, final long length, final DataOutputStream out)
        throws IOException
    {
        final Optional<AttachedFiles.Sink> sink = AttachedFiles.sink();
        final boolean isAttached = sink.isPresent() && length >= MIN_ATTACHED_LENGTH;
        out.writeByte(isAttached ? ATTACHED : INLINE);
        out.writeUTF(name);
        if (isAttached)
        {
            out.writeInt(sink.get().attach(file));
            return;
        }

        out.writeLong(length);
        if (Files.copy(file, out) != length)
        {
            throw new IOException(file + " has changed while it was written to a snapshot: write a checkpoint " +
                "instead of files that are in use");
        }
    }

    /**
     * Recreates a directory that {@link #write} has written. The files are not synced to disk, and need not be: after a
     * crash, the member restores the snapshot again. If this method throws, the directory may be incomplete.
     *
     * @param in        the stream of {@link ReplicatedStateMachine#restore}, or one that wraps it. Call this method on
     *                  the thread of {@code restore}. It reads exactly what {@link #write} wrote.
     * @param directory must be empty, or not exist.
     * @throws IOException if the directory is not empty, the snapshot is malformed, or a file cannot be created.
     */
    public static void read(final InputStream in, final Path directory) throws IOException
    {
        final DataInputStream data = new DataInputStream(in);
        if (data.readLong() != MAGIC)
        {
            throw new IOException("the snapshot has no directory at this position, or one from a newer release: " +
                "read the snapshot in the order in which it was written");
        }
        createEmpty(directory);
        for (int kind = data.readUnsignedByte(); kind != END; kind = data.readUnsignedByte())
        {
            final Path path = resolve(directory, data.readUTF());
            switch (kind)
            {
                case DIRECTORY -> Files.createDirectory(path);
                case INLINE -> readInline(data, path);
                case ATTACHED -> readAttached(data, path);
                default -> throw malformed("an entry of kind " + kind);
            }
        }
    }

    private static void createEmpty(final Path directory) throws IOException
    {
        if (!Files.isDirectory(directory))
        {
            Files.createDirectories(directory);
        }
        try (Stream<Path> listed = Files.list(directory))
        {
            if (listed.findAny().isPresent())
            {
                throw new IOException(directory + " is not empty: delete the old state before reading a snapshot");
            }
        }
    }

    /** The directory has no symbolic links, so a path of plain names cannot lead out of it. */
    private static Path resolve(final Path directory, final String name) throws IOException
    {
        Path path = directory;
        try
        {
            for (final String part : name.split("/", -1))
            {
                path = path.resolve(part);
                if (part.isEmpty() || ".".equals(part) || "..".equals(part) ||
                    !part.equals(String.valueOf(path.getFileName())))
                {
                    throw malformed("the file name '" + name + "'");
                }
            }
        }
        catch (final InvalidPathException invalid)
        {
            throw new IOException("this system does not allow the snapshot's file name '" + name + "'", invalid);
        }

        return path;
    }

    private static void readInline(final DataInputStream in, final Path file) throws IOException
    {
        final long length = in.readLong();
        if (length < 0)
        {
            throw malformed("a file of " + length + " bytes");
        }

        final byte[] chunk = new byte[(int)Math.min(length, MIN_ATTACHED_LENGTH)];
        try (OutputStream out = Files.newOutputStream(PrivateFiles.createFile(file)))
        {
            for (long left = length; left > 0; left -= chunk.length)
            {
                final int count = (int)Math.min(left, chunk.length);
                in.readFully(chunk, 0, count);
                out.write(chunk, 0, count);
            }
        }
    }

    private static void readAttached(final DataInputStream in, final Path file) throws IOException
    {
        AttachedFiles.source()
            .orElseThrow(() -> new IOException("the snapshot's files are not available: call SnapshotFiles.read " +
                "from restore, on the same thread"))
            .extract(in.readInt(), file);
    }

    private static IOException malformed(final String found)
    {
        return new IOException("the directory in the snapshot is malformed: it has " + found);
    }
}
