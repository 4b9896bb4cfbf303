// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.nio.charset.StandardCharsets;
import java.util.List;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;

/**
 * Splits a byte stream into length-prefixed requests. A connection may instead start with a four-letter word, which is
 * a plain-text monitoring command such as {@code ruok}.
 */
final class FrameDecoder extends ByteToMessageDecoder
{
    /** The same limit as ZooKeeper's. */
    static final int MAX_LENGTH = 0xfffff;

    private boolean hasBegun;
    private boolean hasWord;

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // A failed close needs no handling.
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out)
    {
        if (hasWord)
        {
            // Ignores what follows the word, such as a line break, so that the connection stays open for the response.
            in.skipBytes(in.readableBytes());
        }
        if (in.readableBytes() < Integer.BYTES)
        {
            return;
        }
        final int length = in.getInt(in.readerIndex());
        if (!hasBegun && isWord(length) && !isHttp(in))
        {
            hasWord = true;
            out.add(in.readCharSequence(Integer.BYTES, StandardCharsets.US_ASCII).toString());
            in.skipBytes(in.readableBytes());
            return;
        }
        if (length < 0 || length > MAX_LENGTH)
        {
            in.skipBytes(in.readableBytes());
            context.close();
            return;
        }
        hasBegun = true;
        if (in.readableBytes() >= Integer.BYTES + length)
        {
            in.skipBytes(Integer.BYTES);
            final byte[] frame = new byte[length];
            in.readBytes(frame);
            out.add(frame);
        }
    }

    /** A web page can choose a word as the method of a request, as in {@code crst / HTTP/1.1}. */
    private static boolean isHttp(final ByteBuf in)
    {
        return in.indexOf(in.readerIndex(), in.writerIndex(), (byte)'/') >= 0;
    }

    private static boolean isWord(final int letters)
    {
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE)
        {
            final int letter = letters >> shift & 0xff;
            if (letter < 'a' || letter > 'z')
            {
                return false;
            }
        }
        return true;
    }
}
