// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

import io.synod.protocol.ConfigException;

/**
 * The file {@code responses}, in which a member notes what its raw state machines have computed up to a slot. It is
 * overwritten in place and never synced, because an older note is still true, and a torn one is ignored.
 */
record ResponsesFile(Path path)
{
    /**
     * The contents of the file.
     *
     * @param timeNs  the slot's replicated time, which tells this log from one that has replaced it.
     * @param skipped a hash of the commands and timers that an operator has skipped.
     */
    record Note(long slot, long timeNs, long skipped, List<Row> rows)
    {
    }

    /** A state machine's digest at the note's slot, and a hash of its responses after the slot {@code base}. */
    record Row(long key, long digest, long base, long responses)
    {
    }

    private static final int ROW_LENGTH = 4 * Long.BYTES;

    /** Returns null if the file is missing or torn. */
    Note read()
    {
        try
        {
            final ByteBuffer in = ByteBuffer.wrap(Files.readAllBytes(path));
            final Note note = new Note(in.getLong(), in.getLong(), in.getLong(), new ArrayList<>());
            for (long left = in.getLong(); left > 0; left--)
            {
                note.rows().add(new Row(in.getLong(), in.getLong(), in.getLong(), in.getLong()));
            }
            return checksumOf(in) == in.getLong() ? note : null;
        }
        catch (final NoSuchFileException | BufferUnderflowException ex)
        {
            return null;
        }
        catch (final IOException ex)
        {
            throw new ConfigException(path + " cannot be read: " + ex);
        }
    }

    void write(final Note note) throws IOException
    {
        final ByteBuffer out = ByteBuffer.allocate(5 * Long.BYTES + ROW_LENGTH * note.rows().size());
        out.putLong(note.slot()).putLong(note.timeNs()).putLong(note.skipped()).putLong(note.rows().size());
        for (final Row row : note.rows())
        {
            out.putLong(row.key()).putLong(row.digest()).putLong(row.base()).putLong(row.responses());
        }
        out.putLong(checksumOf(out));
        Files.write(path, out.array(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Covers the bytes before the buffer's position. */
    private static long checksumOf(final ByteBuffer buffer)
    {
        final CRC32C checksum = new CRC32C();
        checksum.update(buffer.duplicate().flip());
        return checksum.getValue();
    }
}
