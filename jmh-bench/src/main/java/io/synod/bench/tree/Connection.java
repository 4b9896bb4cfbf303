// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.tree;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A ZooKeeper client connection with a session. It checks that replies come in order, and that none is an error. */
final class Connection implements AutoCloseable
{
    static final int NODE_EXISTS = -110;

    private static final int TIMEOUT_MS = 40_000;
    private static final int EVENT_XID = -1;
    /** The offset of a reply's error code, after the length, the xid and the zxid. */
    private static final int ERROR_AT = 2 * Integer.BYTES + Long.BYTES;

    final SocketChannel channel;
    private final ByteBuffer in = ByteBuffer.allocateDirect(1 << 16);
    private int sent;
    private int answered;
    private int events;

    Connection(final InetSocketAddress server) throws IOException
    {
        channel = SocketChannel.open(server);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        write(Request.connect(TIMEOUT_MS));
        // The session id follows the length, the protocol version and the timeout.
        if (takeFrame().getLong(3 * Integer.BYTES) == 0)
        {
            throw new IOException(server + " has refused a session");
        }
    }

    int inFlight()
    {
        return sent - answered;
    }

    int events()
    {
        return events;
    }

    private void write(final ByteBuffer request) throws IOException
    {
        request.rewind();
        while (request.hasRemaining())
        {
            channel.write(request);
        }
    }

    /** Gives a request the next xid and sends it, without waiting for its reply. */
    void send(final ByteBuffer request) throws IOException
    {
        request.putInt(Integer.BYTES, ++sent);
        write(request);
    }

    /** Sends a request and waits for its reply. The channel must be in blocking mode. Returns the error code, or 0. */
    int call(final ByteBuffer request) throws IOException
    {
        send(request);
        ByteBuffer frame = takeFrame();
        while (frame.getInt(Integer.BYTES) == EVENT_XID)
        {
            events++;
            frame = takeFrame();
        }
        answered++;
        return frame.getInt(ERROR_AT);
    }

    /** Waits for the next frame, and returns a copy of it that includes the length prefix. */
    private ByteBuffer takeFrame() throws IOException
    {
        while (in.position() < Integer.BYTES || in.position() < Integer.BYTES + in.getInt(0))
        {
            fill();
        }
        final byte[] frame = new byte[Integer.BYTES + in.getInt(0)];
        in.flip().get(frame).compact();
        return ByteBuffer.wrap(frame);
    }

    private void fill() throws IOException
    {
        if (channel.read(in) < 0)
        {
            throw new EOFException("the server has closed a connection");
        }
    }

    void read(final Runnable onReply) throws IOException
    {
        fill();
        final int end = in.position();
        int at = 0;
        while (end - at >= Integer.BYTES && end - at >= Integer.BYTES + in.getInt(at))
        {
            final int length = in.getInt(at);
            final int xid = in.getInt(at + Integer.BYTES);
            final int error = in.getInt(at + ERROR_AT);
            at += Integer.BYTES + length;
            if (xid == EVENT_XID)
            {
                events++;
                continue;
            }
            if (xid != ++answered || error != 0)
            {
                throw new IOException("reply " + xid + " with error " + error + " instead of " + answered);
            }
            onReply.run();
        }
        in.position(at).limit(end).compact();
    }

    @Override
    public void close() throws IOException
    {
        channel.close();
    }
}
