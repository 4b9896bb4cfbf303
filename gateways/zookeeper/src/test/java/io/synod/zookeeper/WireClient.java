// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

import io.synod.tree.RecordReader;
import io.synod.tree.RecordWriter;

/** Speaks the protocol byte by byte, so that nothing of an answer is hidden. */
final class WireClient implements AutoCloseable
{
    /** Of a session: this client does not ping by itself, and no test takes so long. */
    static final int LONG_TIMEOUT_MS = 3_600_000;
    private static final int PING_XID = -2;
    private static final int LIMIT_MS = 20_000;

    /** An answer, or an event. */
    record Frame(int xid, long zxid, int error, RecordReader body)
    {
    }

    final List<Frame> events = new ArrayList<>();
    final byte[] password;
    final long session;
    final int timeoutMs;
    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private int xid;

    WireClient(final int port) throws IOException
    {
        this(port, LONG_TIMEOUT_MS, 0, new byte[16], 0);
    }

    WireClient(final int port, final int timeoutMs, final long oldSession, final byte[] oldPassword, final long zxid)
        throws IOException
    {
        this(new Socket(InetAddress.getLoopbackAddress(), port), timeoutMs, oldSession, oldPassword, zxid);
    }

    WireClient(
        final Socket socket, final int timeoutMs, final long oldSession, final byte[] oldPassword, final long zxid)
        throws IOException
    {
        this.socket = socket;
        socket.setSoTimeout(LIMIT_MS);
        in = new DataInputStream(socket.getInputStream());
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        write(new RecordWriter().writeInt(0).writeLong(zxid).writeInt(timeoutMs).writeLong(oldSession)
            .writeBytes(oldPassword).writeBoolean(false));
        final RecordReader answer = readFrame();
        answer.readInt();
        this.timeoutMs = answer.readInt();
        session = answer.readLong();
        password = answer.readBytesOrNull();
    }

    private void write(final RecordWriter frame) throws IOException
    {
        out.writeInt(frame.length());
        out.write(frame.toBytes());
        out.flush();
    }

    private RecordReader readFrame() throws IOException
    {
        final byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return RecordReader.of(frame);
    }

    private Frame read() throws IOException
    {
        final RecordReader frame = readFrame();
        return new Frame(frame.readInt(), frame.readLong(), frame.readInt(), frame);
    }

    /** Sends a request, and does not wait for its answer. */
    int send(final int type, final RecordWriter body) throws IOException
    {
        final int own = type == OpCode.PING ? PING_XID : type == OpCode.AUTH ? OpCode.AUTH_XID : ++xid;
        write(new RecordWriter().writeInt(own).writeInt(type).writeRecord(body));
        return own;
    }

    /** Waits for an answer, and keeps the events before it. */
    Frame await(final int wanted) throws IOException
    {
        Frame next = read();
        while (next.xid() == OpCode.NOTIFICATION_XID)
        {
            events.add(next);
            next = read();
        }
        if (next.xid() != wanted)
        {
            throw new IOException("an answer to " + next.xid() + " instead of " + wanted);
        }
        return next;
    }

    Frame call(final int type, final RecordWriter body) throws IOException
    {
        return await(send(type, body));
    }

    /** All events of earlier changes are there then. */
    void ping() throws IOException
    {
        call(OpCode.PING, new RecordWriter());
    }

    boolean isClosedByServer() throws IOException
    {
        return in.read() < 0;
    }

    @Override
    public void close() throws IOException
    {
        socket.close();
    }
}
