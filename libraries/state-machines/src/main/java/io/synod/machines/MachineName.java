// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The name of one of several state machines on a log. Each command and query for that machine starts with the name, as
 * 8 bytes of ASCII padded with zeros. {@link MachineLog} adds this prefix.
 */
public final class MachineName
{
    /** Length in bytes of the prefix of each command and query. */
    public static final int PREFIX_LENGTH = Long.BYTES;

    private final String text;
    final long key;

    private MachineName(final String text, final long key)
    {
        this.text = text;
        this.key = key;
    }

    /**
     * Validates a name.
     *
     * @param text 1 to 8 visible ASCII characters.
     */
    public static MachineName of(final String text)
    {
        if (text.isEmpty() || text.length() > PREFIX_LENGTH || !text.chars().allMatch(c -> c > ' ' && c < 0x7f))
        {
            throw new IllegalArgumentException("the name of a state machine, '" + text + "', must have 1 to " +
                PREFIX_LENGTH + " visible ASCII characters, and no blanks");
        }
        final UnsafeBuffer prefix = new UnsafeBuffer(new byte[PREFIX_LENGTH]);
        prefix.putStringWithoutLengthAscii(0, text);
        return new MachineName(text, keyAt(prefix, 0));
    }

    /** The prefix of a command as a number. */
    static long keyAt(final DirectBuffer buffer, final int offset)
    {
        return buffer.getLong(offset, ByteOrder.BIG_ENDIAN);
    }

    /** The characters of a prefix, without its padding. */
    static String decode(final long key)
    {
        final byte[] prefix = new byte[PREFIX_LENGTH];
        new UnsafeBuffer(prefix).putLong(0, key, ByteOrder.BIG_ENDIAN);
        return new String(prefix, StandardCharsets.ISO_8859_1).replaceFirst("\0+$", "");
    }

    /** Formats a prefix for error messages, even if it is not a valid name. */
    static String textOf(final long key)
    {
        final String text = decode(key);
        return !text.isEmpty() && text.chars().allMatch(c -> c >= ' ' && c < 0x7f) ? "'" + text + "'" :
            String.format("0x%016x", key);
    }

    /**
     * Returns a copy of a command or query, prefixed with this name.
     *
     * @param command the command or query as the state machine should receive it.
     */
    public byte[] address(final byte[] command)
    {
        final byte[] addressed = new byte[PREFIX_LENGTH + command.length];
        putPrefix(new UnsafeBuffer(addressed), 0);
        System.arraycopy(command, 0, addressed, PREFIX_LENGTH, command.length);
        return addressed;
    }

    /**
     * Writes the prefix into a buffer, for commands that are encoded in place.
     *
     * @param buffer the command's buffer.
     * @param offset where the prefix goes. The state machine's part starts {@link #PREFIX_LENGTH} bytes later.
     */
    public void putPrefix(final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putLong(offset, key, ByteOrder.BIG_ENDIAN);
    }

    @Override
    public boolean equals(final Object other)
    {
        return other instanceof MachineName name && name.key == key;
    }

    @Override
    public int hashCode()
    {
        return Long.hashCode(key);
    }

    @Override
    public String toString()
    {
        return text;
    }
}
