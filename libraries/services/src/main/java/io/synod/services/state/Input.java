// SPDX-License-Identifier: Apache-2.0
package io.synod.services.state;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads what {@link Output} writes. It allocates only in proportion to the bytes that have arrived. */
final class Input
{
    /** The hash of a large state ends after a chunk, so the members must agree on this. */
    static final int CHUNK_LENGTH = 16 << 10;
    static final int ITEMS_PER_PADDING = 256;

    /** A source of bytes. */
    interface Chunks
    {
        /** Returns the next bytes, which are valid until the next call; none at the end. */
        ByteBuffer next() throws IOException;
    }

    private final List<String> names = new ArrayList<>();
    private final Chunks chunks;
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private char[] chars = new char[64];

    Input(final Chunks chunks)
    {
        this.chunks = chunks;
    }

    static Input of(final InputStream in)
    {
        final byte[] bytes = new byte[CHUNK_LENGTH];
        return new Input(() -> ByteBuffer.wrap(bytes, 0, in.readNBytes(bytes, 0, bytes.length)));
    }

    static void require(final boolean isValid)
    {
        if (!isValid)
        {
            throw new StateException("the snapshot is malformed");
        }
    }

    boolean hasMore() throws IOException
    {
        if (!chunk.hasRemaining())
        {
            chunk = chunks.next();
        }
        return chunk.hasRemaining();
    }

    long unsigned() throws IOException
    {
        long number = 0;
        for (int shift = 0; ; shift += 7)
        {
            require(shift < Long.SIZE && hasMore());
            final byte next = chunk.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0)
            {
                return number;
            }
        }
    }

    long signed() throws IOException
    {
        final long number = unsigned();
        return (number >>> 1) ^ -(number & 1);
    }

    int below(final int limit) throws IOException
    {
        final long number = unsigned();
        require(number >= 0 && number < limit);
        return (int)number;
    }

    <T> T oneOf(final List<T> choices) throws IOException
    {
        return choices.get(below(choices.size()));
    }

    String text() throws IOException
    {
        final int length = below(Integer.MAX_VALUE);
        for (int i = 0; i < length; i++)
        {
            if (i == chars.length)
            {
                chars = Arrays.copyOf(chars, (int)Math.min(length, 2L * i));
            }
            chars[i] = (char)unsigned();
        }
        return new String(chars, 0, length);
    }

    String name() throws IOException
    {
        final int number = below(names.size() + 1);
        if (number == names.size())
        {
            names.add(text());
        }
        return names.get(number);
    }

    byte[] block() throws IOException
    {
        final int length = below(Integer.MAX_VALUE);
        byte[] block = {};
        while (block.length < length)
        {
            final int filled = block.length;
            block = Arrays.copyOf(block, (int)Math.min(length, 2L * filled + CHUNK_LENGTH));
            fill(block, filled);
        }
        return block;
    }

    void fill(final byte[] target, final int from) throws IOException
    {
        int filled = from;
        while (filled < target.length)
        {
            require(hasMore());
            final int count = Math.min(chunk.remaining(), target.length - filled);
            chunk.get(target, filled, count);
            filled += count;
        }
    }

    int arrayLength() throws IOException
    {
        final int items = below(Integer.MAX_VALUE);
        for (int i = 0; i < items / ITEMS_PER_PADDING; i++)
        {
            require(unsigned() == 0);
        }
        return items;
    }
}
