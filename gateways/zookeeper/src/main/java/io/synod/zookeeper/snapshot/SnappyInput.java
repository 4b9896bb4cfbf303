// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper.snapshot;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Decompresses the stream format of snappy-java: a 16-byte header, then length-prefixed blocks. */
final class SnappyInput extends InputStream
{
    private static final String MAGIC = "\u0082SNAPPY\0";
    private static final int MAX_BLOCK = 1 << 26;
    private static final int LITERAL = 0;
    private static final int NEAR = 1;
    private static final int FAR = 2;
    /** From this value up, the size in a literal's tag encodes how many following bytes contain the length. */
    private static final int LONG_LITERAL = 60;

    private final DataInputStream in;
    private InputStream block = InputStream.nullInputStream();

    SnappyInput(final InputStream from) throws IOException
    {
        in = new DataInputStream(from);
        final byte[] magic = in.readNBytes(MAGIC.length());
        if (!new String(magic, StandardCharsets.ISO_8859_1).equals(MAGIC))
        {
            throw new IOException("it is not compressed with Snappy");
        }
        in.readLong();
    }

    @Override
    public int read() throws IOException
    {
        final byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(final byte[] bytes, final int offset, final int length) throws IOException
    {
        int count = block.read(bytes, offset, length);
        while (count < 0 && nextBlock())
        {
            count = block.read(bytes, offset, length);
        }
        return count;
    }

    private boolean nextBlock() throws IOException
    {
        final byte[] head = in.readNBytes(Integer.BYTES);
        if (head.length == 0)
        {
            return false;
        }
        final int length = head.length < Integer.BYTES ? 0 : ByteBuffer.wrap(head).getInt();
        final byte[] packed = in.readNBytes(Math.max(0, Math.min(length, MAX_BLOCK)));
        if (packed.length == 0 || packed.length < length)
        {
            throw new EOFException();
        }
        try
        {
            block = new ByteArrayInputStream(unpack(ByteBuffer.wrap(packed).order(ByteOrder.LITTLE_ENDIAN)));
            return true;
        }
        catch (final BufferUnderflowException | IndexOutOfBoundsException ex)
        {
            throw new IOException("a Snappy block is damaged", ex);
        }
    }

    /** Decompresses a block of literals and copies of earlier output. A copy's source and target may overlap. */
    private static byte[] unpack(final ByteBuffer packed) throws IOException
    {
        final long length = readVarint(packed);
        if (length > MAX_BLOCK)
        {
            throw new IOException("a Snappy block has " + length + " bytes");
        }
        final byte[] bytes = new byte[(int)length];
        int at = 0;
        while (packed.hasRemaining())
        {
            final int tag = packed.get() & 0xff;
            final int size = tag >>> 2;
            final int kind = tag & 3;
            if (kind == LITERAL)
            {
                final int count = 1 + (size < LONG_LITERAL ? size : readLittleEndian(packed, size - LONG_LITERAL + 1));
                packed.get(bytes, at, count);
                at += count;
                continue;
            }
            final int count = kind == NEAR ? (size & 7) + 4 : size + 1;
            final int distance = kind == NEAR ? (size >>> 3 << 8) + (packed.get() & 0xff) :
                readLittleEndian(packed, kind == FAR ? 2 : 4);
            for (int i = 0; i < count; i++, at++)
            {
                bytes[at] = bytes[at - distance];
            }
        }
        if (at != length)
        {
            throw new EOFException();
        }
        return bytes;
    }

    /** Reads a varint: seven bits per byte, the lowest first. */
    private static long readVarint(final ByteBuffer in)
    {
        long number = 0;
        int shift = 0;
        byte next;
        do
        {
            next = in.get();
            number |= (next & 0x7fL) << shift;
            shift += 7;
        }
        while (next < 0 && shift < Integer.SIZE);
        return number;
    }

    private static int readLittleEndian(final ByteBuffer in, final int count)
    {
        int number = 0;
        for (int i = 0; i < count; i++)
        {
            number |= (in.get() & 0xff) << i * Byte.SIZE;
        }
        return number;
    }

    @Override
    public void close() throws IOException
    {
        in.close();
    }
}
