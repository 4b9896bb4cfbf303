// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.format;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.agrona.DirectBuffer;

import io.synod.Codec;

/**
 * The parts of a record, and the command that contains them. Numbers are little-endian.
 * <pre>
 * int8   version, 1
 * int32  length of the key, or -1 for none; then the key
 * int32  number of headers; then for each its name and its value, as an int32 length and UTF-8
 *        the value, up to the end of the command
 * </pre>
 */
public final class RecordFormat
{
    private static final byte VERSION = 1;
    private static final int NO_KEY = -1;
    private static final int FIXED_LENGTH = 1 + 2 * Integer.BYTES;
    private static final Codec<String> UTF8 = Codec.utf8();

    private final byte[] key;
    private final Map<String, String> headers;
    private final byte[] value;

    private RecordFormat(final byte[] key, final Map<String, String> headers, final byte[] value)
    {
        this.key = key;
        this.headers = headers;
        this.value = value;
    }

    /** Null if the record has no key. */
    public byte[] key()
    {
        return key;
    }

    /** Unmodifiable, and in the order in which they were written. */
    public Map<String, String> headers()
    {
        return headers;
    }

    public byte[] value()
    {
        return value;
    }

    /**
     * Returns the command for a record, whose key may be null.
     *
     * @throws IllegalArgumentException if a header is not valid Unicode, or the record exceeds 2 GiB.
     */
    public static byte[] encode(final byte[] key, final Map<String, String> headers, final byte[] value)
    {
        final List<byte[]> texts = new ArrayList<>(2 * headers.size());
        headers.forEach((name, text) ->
        {
            texts.add(utf8(Objects.requireNonNull(name, "the name of a header must not be null")));
            texts.add(utf8(Objects.requireNonNull(text, "the value of a header must not be null")));
        });
        long length = (long)FIXED_LENGTH + (key == null ? 0 : key.length) + value.length;
        for (final byte[] text : texts)
        {
            length += (long)Integer.BYTES + text.length;
        }
        if (length > Integer.MAX_VALUE)
        {
            throw new IllegalArgumentException("a record of " + length + " bytes is too long");
        }

        final ByteBuffer out = ByteBuffer.allocate((int)length).order(ByteOrder.LITTLE_ENDIAN).put(VERSION);
        if (key == null)
        {
            out.putInt(NO_KEY);
        }
        else
        {
            out.putInt(key.length).put(key);
        }
        out.putInt(texts.size() / 2);
        for (final byte[] text : texts)
        {
            out.putInt(text.length).put(text);
        }
        return out.put(value).array();
    }

    /**
     * Reads a command, and copies its parts.
     *
     * @throws IllegalArgumentException if the command is not a record of a known version.
     */
    public static RecordFormat decode(final DirectBuffer buffer, final int offset, final int length)
    {
        if (length < FIXED_LENGTH || buffer.getByte(offset) != VERSION)
        {
            throw new IllegalArgumentException("the command is not a record of format " + VERSION +
                ": it was appended without a producer, or by a later release");
        }
        final Input in = new Input(buffer, offset + 1, offset + length);
        final int keyLength = in.readInt();
        final byte[] key = keyLength == NO_KEY ? null : in.read(keyLength);
        final Map<String, String> headers = readHeaders(in);
        return new RecordFormat(key, headers, in.read(in.limit - in.offset));
    }

    /**
     * Encodes a key or header without substituting characters.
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

    private static Map<String, String> readHeaders(final Input in)
    {
        final int count = in.readInt();
        if (count == 0)
        {
            return Map.of();
        }
        final Map<String, String> headers = new LinkedHashMap<>();
        for (int index = 0; index < count; index++)
        {
            headers.put(in.readText(), in.readText());
        }
        if (headers.size() != count)
        {
            throw new IllegalArgumentException("the record has a repeated header, or a negative number of headers");
        }
        return Collections.unmodifiableMap(headers);
    }

    private static final class Input
    {
        private final DirectBuffer buffer;
        private final int limit;
        private int offset;

        Input(final DirectBuffer buffer, final int offset, final int limit)
        {
            this.buffer = buffer;
            this.offset = offset;
            this.limit = limit;
        }

        int readInt()
        {
            return buffer.getInt(skip(Integer.BYTES), ByteOrder.LITTLE_ENDIAN);
        }

        byte[] read(final int length)
        {
            final int from = skip(length);
            final byte[] bytes = new byte[length];
            buffer.getBytes(from, bytes);
            return bytes;
        }

        String readText()
        {
            final byte[] bytes = read(readInt());
            try
            {
                return UTF8.decode(bytes);
            }
            catch (final Exception ex)
            {
                throw new IllegalArgumentException("a header of the record is not UTF-8", ex);
            }
        }

        private int skip(final int length)
        {
            if (length < 0 || length > limit - offset)
            {
                throw new IllegalArgumentException("a length in the record exceeds the command");
            }
            offset += length;
            return offset - length;
        }
    }
}
