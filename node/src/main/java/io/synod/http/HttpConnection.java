// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

import com.sun.net.httpserver.Headers;
import org.agrona.CloseHelper;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** One client's connection: reads a request, waits for its handler, writes the response. Never blocks. */
final class HttpConnection
{
    static final int MAX_HEAD_LENGTH = 32 << 10;

    /** The placeholder for a request that cannot be parsed. It is HTTP/1.0, so the connection is closed after it. */
    private static final RequestHead MALFORMED = new RequestHead("GET", URI.create("/"), "HTTP/1.0", new Headers());

    private enum State
    {
        READING, HANDLING, WRITING,

        /** Discards input after the last response: closing with unread input would reset the connection. */
        DRAINING
    }

    private final SocketChannel channel;
    private final SelectionKey key;
    private ByteBuffer input = ByteBuffer.allocate(1 << 10);
    /** The input before this index does not contain the end of the request's headers. */
    private int scanned;
    private State state = State.READING;
    private BufferedExchange exchange;
    private ByteBuffer output;

    HttpConnection(final SocketChannel channel, final Selector selector) throws IOException
    {
        this.channel = channel;
        channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        key = channel.keyFor(selector);
    }

    /** Reads or writes what is possible now. Returns a request for a handler, or null. */
    BufferedExchange advance() throws IOException
    {
        if (state == State.WRITING)
        {
            write();
        }
        if (state == State.DRAINING && channel.read(input.clear()) < 0)
        {
            close();
        }
        return state == State.READING ? read() : null;
    }

    private BufferedExchange read() throws IOException
    {
        if (!input.hasRemaining() && input.capacity() < MAX_HEAD_LENGTH)
        {
            input = ByteBuffer.allocate(2 * input.capacity()).put(input.flip());
        }
        final boolean hasEnded = channel.read(input) < 0;
        final int length = headLength();
        if (length > 0)
        {
            final RequestHead head = RequestHead.parse(new String(input.array(), 0, length, ISO_8859_1));
            input.flip().position(length).compact();
            scanned = 0;
            return head == null ? reject(400, "malformed HTTP request\n") : begin(head);
        }
        if (input.position() == MAX_HEAD_LENGTH)
        {
            return reject(431, "the request's headers exceed " + MAX_HEAD_LENGTH + " bytes\n");
        }
        if (hasEnded)
        {
            close();
        }
        return null;
    }

    /** The length of the request line and headers, including the empty line; 0 if they are incomplete. */
    private int headLength()
    {
        for (scanned = Math.max(scanned, 2); scanned < input.position(); scanned++)
        {
            if (input.get(scanned) == '\n' && input.get(scanned - (input.get(scanned - 1) == '\r' ? 2 : 1)) == '\n')
            {
                return scanned + 1;
            }
        }
        return 0;
    }

    private BufferedExchange begin(final RequestHead head) throws IOException
    {
        exchange = new BufferedExchange(
            head, (InetSocketAddress)channel.getLocalAddress(), (InetSocketAddress)channel.getRemoteAddress());
        state = State.HANDLING;
        key.interestOps(0);
        return exchange;
    }

    private BufferedExchange reject(final int status, final String reason) throws IOException
    {
        final BufferedExchange rejected = begin(MALFORMED);
        rejected.sendResponseHeaders(status, reason.length());
        rejected.getResponseBody().write(reason.getBytes(ISO_8859_1));
        respond();
        return null;
    }

    /** Starts sending the response, after the handler has returned. */
    void respond()
    {
        output = exchange.response();
        state = State.WRITING;
        key.interestOps(SelectionKey.OP_WRITE);
    }

    private void write() throws IOException
    {
        channel.write(output);
        if (!output.hasRemaining())
        {
            state = exchange.keepsConnection() ? State.READING : State.DRAINING;
            output = null;
            exchange = null;
            key.interestOps(SelectionKey.OP_READ);
            if (state == State.DRAINING)
            {
                channel.shutdownOutput();
            }
        }
    }

    boolean isOpen()
    {
        return channel.isOpen();
    }

    void close()
    {
        CloseHelper.quietClose(channel);
    }
}
