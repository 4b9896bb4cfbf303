// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

import org.agrona.DirectBuffer;

import io.synod.support.BoundedReader;

/**
 * The parts of a record, and the command that contains them. Numbers are little-endian.
 * <pre>
 * int8   version, 1 or 2
 * int8   flags, only in version 2: 1 = there is a timestamp, 2 = the value is null
 * int64  the timestamp in milliseconds since 1970, if there is one
 * int32  length of the key, or -1 for none; then the key
 * int32  number of headers; then for each its name in UTF-8, and its value, each after an int32 length (-1 for null)
 *        the value, up to the end of the command
 * </pre>
 * A record has version 1 unless it has a flag, a repeated header, or a header whose value
 * is null or not UTF-8. So each record has exactly one encoding.
 * <p>
 * The arrays are not copied. The key and the value are null if the record has none, and the headers are in the order in
 * which they were written.
 */
@SuppressWarnings("ArrayRecordComponent")
public record RecordFormat(byte[] key, List<Field> headers, OptionalLong timestampMs, byte[] value)
{
    /** Why an empty command that belongs to no {@link StoredBatch} cannot be read. */
    public static final String EMPTY_COMMAND = "the command is not a record, but empty: it was appended without a " +
        "producer, or belongs to a batch that is damaged or cut off";

    static final byte PLAIN = 1;
    static final byte EXTENDED = 2;
    static final int HAS_TIMESTAMP = 1;
    static final int NULL_VALUE = 2;
    static final int NULL_LENGTH = -1;
    static final int MIN_LENGTH = 1 + 2 * Integer.BYTES;

    /** A header. Its value may be null. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Field(String name, byte[] value)
    {
    }

    /**
     * Returns the command for this record.
     *
     * @throws IllegalArgumentException if the name of a header is not valid Unicode, or the record exceeds 2 GiB.
     */
    public byte[] encode()
    {
        final byte version = version();
        final byte[][] names = new byte[headers.size()][];
        long length = (long)MIN_LENGTH + (version == EXTENDED ? 1 : 0) + (timestampMs.isPresent() ? Long.BYTES : 0) +
            lengthOf(key) + lengthOf(value);
        for (int index = 0; index < names.length; index++)
        {
            names[index] = utf8(headers.get(index).name());
            length += 2L * Integer.BYTES + names[index].length + lengthOf(headers.get(index).value());
        }
        if (length > Integer.MAX_VALUE)
        {
            throw new IllegalArgumentException("a record of " + length + " bytes is too long");
        }

        final ByteBuffer out = ByteBuffer.allocate((int)length).order(ByteOrder.LITTLE_ENDIAN).put(version);
        if (version == EXTENDED)
        {
            out.put((byte)flags());
        }
        if (timestampMs.isPresent())
        {
            out.putLong(timestampMs.getAsLong());
        }
        put(out, key).putInt(names.length);
        for (int index = 0; index < names.length; index++)
        {
            put(put(out, names[index]), headers.get(index).value());
        }
        return (value == null ? out : out.put(value)).array();
    }

    private static int lengthOf(final byte[] bytes)
    {
        return bytes == null ? 0 : bytes.length;
    }

    private static ByteBuffer put(final ByteBuffer out, final byte[] bytes)
    {
        return bytes == null ? out.putInt(NULL_LENGTH) : out.putInt(bytes.length).put(bytes);
    }

    private int flags()
    {
        return (timestampMs.isPresent() ? HAS_TIMESTAMP : 0) | (value == null ? NULL_VALUE : 0);
    }

    private byte version()
    {
        return flags() == 0 && (headers.isEmpty() || areDistinctTexts(headers)) ? PLAIN : EXTENDED;
    }

    /** Whether the headers fit in a map of strings. */
    private static boolean areDistinctTexts(final List<Field> headers)
    {
        final Set<String> names = new HashSet<>();
        for (final Field header : headers)
        {
            if (!names.add(header.name()) || header.value() == null || !isUtf8(header.value()))
            {
                return false;
            }
        }
        return true;
    }

    /**
     * Reads a command, and copies its parts.
     *
     * @throws IllegalArgumentException if the command is not a record of a known version.
     */
    public static RecordFormat decode(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte version = length < MIN_LENGTH ? 0 : buffer.getByte(offset);
        if (LargeRecord.ofStub(Long.MAX_VALUE, buffer, offset, length) != null)
        {
            throw new IllegalArgumentException("the command refers to fragments that the partition does not have");
        }
        if (StoredBatch.isPlaceholder(length) || StoredBatch.isPayload(buffer, offset, length))
        {
            throw new IllegalArgumentException(
                StoredBatch.isPlaceholder(length) ? EMPTY_COMMAND :
                "the command is a batch of records that is damaged or incomplete");
        }
        if (TransactionTag.isTagged(buffer, offset, length) || TransactionTag.isMarker(buffer, offset, length))
        {
            throw new IllegalArgumentException("the command belongs to a Kafka transaction: read it with a consumer");
        }
        if (version != PLAIN && version != EXTENDED)
        {
            throw new IllegalArgumentException("the command is not a record of format " + PLAIN + " or " + EXTENDED +
                ": it was appended without a producer, or by a later release");
        }
        final Input in = new Input(buffer, offset + 1, length - 1);
        final int flags = version == EXTENDED ? in.readByte() : 0;
        if ((flags & ~(HAS_TIMESTAMP | NULL_VALUE)) != 0)
        {
            throw new IllegalArgumentException("the record has unknown flags: it may be from a later release");
        }
        final OptionalLong timestampMs =
            (flags & HAS_TIMESTAMP) == 0 ? OptionalLong.empty() : OptionalLong.of(in.readLong());
        final byte[] key = in.readBytesOrNull();
        final List<Field> headers = readHeaders(in);
        final byte[] rest = new byte[in.unread()];
        buffer.getBytes(offset + length - rest.length, rest);
        final RecordFormat parts =
            new RecordFormat(key, headers, timestampMs, (flags & NULL_VALUE) != 0 && rest.length == 0 ? null : rest);
        if (parts.flags() != flags || parts.version() != version)
        {
            throw new IllegalArgumentException("the headers or the value of the record do not fit its format");
        }
        return parts;
    }

    /**
     * Encodes a key or header as UTF-8. Unlike {@link String#getBytes}, it never replaces invalid characters.
     *
     * @throws IllegalArgumentException if the text has an unpaired surrogate.
     */
    public static byte[] utf8(final String text)
    {
        for (int index = 0; index < text.length(); index = text.offsetByCodePoints(index, 1))
        {
            final int codePoint = text.codePointAt(index);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE)
            {
                throw new IllegalArgumentException("keys and headers must be valid Unicode");
            }
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static boolean isUtf8(final byte[] bytes)
    {
        int ascii = 0;
        while (ascii < bytes.length && bytes[ascii] >= 0)
        {
            ascii++;
        }
        try
        {
            if (ascii < bytes.length)
            {
                StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            }
            return true;
        }
        catch (final CharacterCodingException ex)
        {
            return false;
        }
    }

    private static List<Field> readHeaders(final Input in)
    {
        final int count = in.readInt();
        if (count == 0)
        {
            return List.of();
        }
        if (count < 0)
        {
            throw new IllegalArgumentException("the record has a negative number of headers");
        }
        final List<Field> headers = new ArrayList<>();
        for (int index = 0; index < count; index++)
        {
            final byte[] name = in.readBytesOrNull();
            if (name == null)
            {
                throw in.overrun(NULL_LENGTH);
            }
            if (!isUtf8(name))
            {
                throw new IllegalArgumentException("the name of a header of the record is not UTF-8");
            }
            headers.add(new Field(new String(name, StandardCharsets.UTF_8), in.readBytesOrNull()));
        }
        return Collections.unmodifiableList(headers);
    }

    private static final class Input extends BoundedReader
    {
        Input(final DirectBuffer buffer, final int offset, final int length)
        {
            super(buffer, offset, length, ByteOrder.LITTLE_ENDIAN);
        }

        int unread()
        {
            return remaining();
        }

        @Override
        protected RuntimeException overrun(final int length)
        {
            return new IllegalArgumentException("a length in the record exceeds the command");
        }
    }
}
