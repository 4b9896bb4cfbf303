// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;

import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** A connection that sends single requests in a chosen version, without a client's checks and retries. */
public final class RawKafka implements AutoCloseable
{
    private static final int TIMEOUT_MS = 90_000;

    private final Socket socket;
    private final DataInputStream in;
    private final Queue<RequestHeader> sent = new ArrayDeque<>();
    private int correlationId;

    /** Connects to a loopback port. */
    public RawKafka(final int port) throws IOException
    {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    public RawKafka(final Socket socket) throws IOException
    {
        this.socket = socket;
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(socket.getInputStream());
    }

    /** Sends a request and returns the data of its response. */
    public <T extends ApiMessage> T call(final ApiMessage request, final int version, final Class<T> response)
        throws IOException
    {
        send(request, version);
        return receive(response);
    }

    public void send(final ApiMessage request, final int version) throws IOException
    {
        write(frameOf(request, version));
    }

    /** Sends the requests in one write. After separate writes, TCP may hold some back until the gateway has read. */
    public void sendAtOnce(final List<? extends ApiMessage> requests, final int version) throws IOException
    {
        final ByteArrayOutputStream frames = new ByteArrayOutputStream();
        requests.forEach(request -> frames.writeBytes(frameOf(request, version)));
        write(frames.toByteArray());
    }

    private byte[] frameOf(final ApiMessage request, final int version)
    {
        final ApiKeys key = ApiKeys.forId(request.apiKey());
        final RequestHeader header = new RequestHeader(key, (short)version, "raw", ++correlationId);
        final ByteBuffer body = RequestUtils.serialize(header.data(), header.headerVersion(), request, (short)version);
        if (!(request instanceof ProduceRequestData produce && produce.acks() == 0))
        {
            sent.add(header);
        }
        return ByteBuffer.allocate(Integer.BYTES + body.remaining()).putInt(body.remaining()).put(body).array();
    }

    /** Reads the response to the oldest request that has none yet. */
    public <T extends ApiMessage> T receive(final Class<T> response) throws IOException
    {
        return response.cast(AbstractResponse.parseResponse(readFrame(), sent.remove()).data());
    }

    public void write(final byte[] bytes) throws IOException
    {
        socket.getOutputStream().write(bytes);
    }

    public ByteBuffer readFrame() throws IOException
    {
        final byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    /** Waits for the next byte, and returns whether the gateway has closed the connection instead. */
    public boolean isClosedByGateway() throws IOException
    {
        try
        {
            return in.read() < 0;
        }
        catch (final SocketException ex)
        {
            return true;
        }
    }

    /** Closes the connection with a reset, which discards what has not been sent. */
    void reset() throws IOException
    {
        socket.setSoLinger(true, 0);
        socket.close();
    }

    @Override
    public void close() throws IOException
    {
        socket.close();
    }
}
