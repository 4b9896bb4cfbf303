// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.bench.load.Requests;

/**
 * One end of a bulk TCP transfer. It prints {@code RUNNING}, answers each line of its input with the bytes received so
 * far, and exits when its input ends.
 */
public final class TcpFlow
{
    private static final int PORT = 5001;
    private static final int BLOCK_LENGTH = 64 * 1024;

    private TcpFlow()
    {
    }

    /** Arguments: {@code send} or {@code receive}, and the receiver's address. The receiver must start first. */
    public static void main(final String[] args) throws Exception
    {
        final InetAddress address = InetAddress.getByName(args[1]);
        final AtomicLong received = new AtomicLong();
        final Thread thread;
        if ("send".equals(args[0]))
        {
            final Socket socket = new Socket(address, PORT);
            // Discard unsent data on close. Otherwise the kernel keeps sending it after this process has exited.
            socket.setSoLinger(true, 0);
            thread = new Thread(() -> send(socket), "send");
        }
        else
        {
            final ServerSocket server = new ServerSocket(PORT, 1, address);
            thread = new Thread(() -> receive(server, received), "receive");
        }
        thread.setDaemon(true);
        thread.start();
        Requests.serve(request -> received.get());
    }

    private static void send(final Socket socket)
    {
        final byte[] block = new byte[BLOCK_LENGTH];
        try (OutputStream out = socket.getOutputStream())
        {
            while (true)
            {
                out.write(block);
            }
        }
        catch (final IOException ex)
        {
            System.err.println("the transfer ended: " + ex.getMessage());
        }
    }

    private static void receive(final ServerSocket server, final AtomicLong received)
    {
        final byte[] block = new byte[BLOCK_LENGTH];
        try (Socket socket = server.accept(); InputStream in = socket.getInputStream())
        {
            for (int length = in.read(block); length >= 0; length = in.read(block))
            {
                received.addAndGet(length);
            }
        }
        catch (final IOException ex)
        {
            System.err.println("the transfer ended: " + ex.getMessage());
        }
    }
}
