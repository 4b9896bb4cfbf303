// SPDX-License-Identifier: Apache-2.0
package io.synod.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.system.PortableFiles;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * The file {@code node.dat}: the counters and errors of a running node, for external tools.
 *
 * <pre>
 *   0           8         16        20        24        32        40
 *   +-----------+---------+---------+---------+---------+---------+------------------+-----------+-----------+
 *   | "SYNODND1"| pid     | memberId| zero    | startMs | birth   | metadata at 4096 | values    | errors    |
 *   +-----------+---------+---------+---------+---------+---------+------------------+-----------+-----------+
 * </pre>
 * Metadata and values have the layout of Agrona's CountersManager, and errors the layout of DistinctErrorLog. The file
 * is recreated at each startup, because the member does not need its old contents.
 * <p>
 * The node keeps this data in memory, and {@link MetricsWriter} copies it to the file.
 */
public final class MetricsFile implements AutoCloseable
{
    public static final String NAME = "node.dat";

    private static final long MAGIC = 0x31444E444F4E5953L;
    private static final int PID_OFFSET = 8;
    private static final int MEMBER_OFFSET = 16;
    private static final int START_OFFSET = 24;
    private static final int BIRTH_OFFSET = 32;
    private static final int METADATA_OFFSET = 4096;
    private static final int METADATA_LENGTH = 64 << 10;
    private static final int VALUES_LENGTH = 16 << 10;
    private static final int ERRORS_LENGTH = 256 << 10;
    private static final int LENGTH = METADATA_OFFSET + METADATA_LENGTH + VALUES_LENGTH + ERRORS_LENGTH;

    /** A node never frees it, because a tool or a callback may read counters after the node has stopped. */
    private final UnsafeBuffer buffer;
    /** Null if the file was opened read-only. */
    private final MetricsWriter writer;

    private MetricsFile(final UnsafeBuffer buffer, final MetricsWriter writer)
    {
        this.buffer = buffer;
        this.writer = writer;
    }

    /** Creates the file for a starting node, zeroed except for the header. Close it when the node has stopped. */
    public static MetricsFile create(final Path directory, final int memberId)
    {
        final Path path = directory.resolve(NAME);
        final ByteBuffer memory = ByteBuffer.allocateDirect(LENGTH);
        final UnsafeBuffer made = new UnsafeBuffer(memory);
        made.putLong(PID_OFFSET, ProcessHandle.current().pid(), ByteOrder.LITTLE_ENDIAN);
        made.putInt(MEMBER_OFFSET, memberId, ByteOrder.LITTLE_ENDIAN);
        made.putLong(START_OFFSET, System.currentTimeMillis(), ByteOrder.LITTLE_ENDIAN);
        made.putLong(BIRTH_OFFSET, birthOf(ProcessHandle.current().pid()), ByteOrder.LITTLE_ENDIAN);
        made.putLong(0, MAGIC, ByteOrder.LITTLE_ENDIAN);
        try
        {
            PortableFiles.delete(path);
            return new MetricsFile(made, MetricsWriter.start(path, memory, "synod-metrics-" + memberId));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(path + " cannot be created: " + ex.getMessage(), ex);
        }
    }

    /**
     * Maps the file of a node read-only. The node may be running.
     *
     * @throws IOException if there is no such file, or it is not a node's.
     */
    public static MetricsFile open(final Path directory) throws IOException
    {
        final Path path = directory.resolve(NAME);
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ))
        {
            if (channel.size() != LENGTH)
            {
                throw new IOException(path + " is not a node's metrics file");
            }
            final MetricsFile opened = new MetricsFile(
                new UnsafeBuffer(channel.map(FileChannel.MapMode.READ_ONLY, 0, LENGTH)), null);
            if (opened.buffer.getLong(0, ByteOrder.LITTLE_ENDIAN) != MAGIC)
            {
                opened.close();
                throw new IOException(path + " is not a node's metrics file");
            }
            return opened;
        }
    }

    /**
     * Whether the process that created the file is alive. This does not depend on the wall clock, which may have been
     * adjusted. False if it cannot be determined: without /proc, and for files of the first release.
     */
    public boolean isSurelyRunning()
    {
        final long birth = buffer.getLong(BIRTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
        return birth != 0 && birth == birthOf(pid());
    }

    /** A process's start time in clock ticks since boot. It distinguishes processes with the same pid. */
    private static long birthOf(final long pid)
    {
        try
        {
            final String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"), ISO_8859_1);
            // This is starttime in proc(5). Skip the command's name first, as it may contain blanks and parentheses.
            return Long.parseLong(stat.substring(stat.lastIndexOf(')') + 2).split(" ")[19]);
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }

    public long pid()
    {
        return buffer.getLong(PID_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    public int memberId()
    {
        return buffer.getInt(MEMBER_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    public long startMs()
    {
        return buffer.getLong(START_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    public AtomicBuffer countersMetadata()
    {
        return new UnsafeBuffer(buffer, METADATA_OFFSET, METADATA_LENGTH);
    }

    public AtomicBuffer countersValues()
    {
        return new UnsafeBuffer(buffer, METADATA_OFFSET + METADATA_LENGTH, VALUES_LENGTH);
    }

    public AtomicBuffer errors()
    {
        return new UnsafeBuffer(buffer, METADATA_OFFSET + METADATA_LENGTH + VALUES_LENGTH, ERRORS_LENGTH);
    }

    /**
     * In the node, writes the final values unless the disk is stalled, and the buffers stay readable. After {@link
     * #open}, unmaps the file, which Windows could not delete otherwise; the buffers must then no longer be used.
     */
    @Override
    public void close()
    {
        if (writer == null)
        {
            BufferUtil.free(buffer);
        }
        CloseHelper.close(writer);
    }
}
