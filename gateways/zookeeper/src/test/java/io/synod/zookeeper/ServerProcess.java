// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import io.synod.processes.FreePorts;
import io.synod.testkit.JavaProcess;
import io.synod.zookeeper.command.ZooKeeperCommand;

/** A member with its gateway, as {@code synod zookeeper --id N} starts them. */
final class ServerProcess extends JavaProcess
{
    private static final int LIMIT_MS = 2_000;

    private final int port;
    private final String[] arguments;

    private ServerProcess(final int id, final String members, final int port, final Path directory)
    {
        super("member " + id, directory.resolve("member-" + id + ".log"));
        this.port = port;
        arguments = new String[]{"zookeeper", "--id", Integer.toString(id), "--members", members,
            "--dir", directory.resolve("member-" + id).toString(), "--listen", "127.0.0.1:" + port,
            "--set", "timing.diskStallLimit=30s"};
    }

    /** Members of one cluster, none of which runs yet. */
    static List<ServerProcess> cluster(final int size, final Path directory)
    {
        final List<Integer> ports = FreePorts.find(2 * size);
        final String members = IntStream.range(0, size).mapToObj(id -> id + "=127.0.0.1:" + ports.get(id))
            .collect(Collectors.joining(","));
        final List<ServerProcess> all = new ArrayList<>();
        for (int id = 0; id < size; id++)
        {
            all.add(new ServerProcess(id, members, ports.get(size + id), directory));
        }
        return all;
    }

    void start()
    {
        start(small(List.of("-Xmx160m"), ZooKeeperCommand.class, arguments));
    }

    int port()
    {
        return port;
    }

    String address()
    {
        return "127.0.0.1:" + port;
    }

    /** What it says to a word of four letters; empty if it does not answer. */
    String ask(final String word)
    {
        return ask(port, word);
    }

    /** As above, of any server. */
    static String ask(final int port, final String word)
    {
        return ask(port, word, LIMIT_MS);
    }

    /** Waits until clients are let in, and returns the port. Without a leader, they are sent away after two seconds. */
    static int awaitServing(final int port)
    {
        final IdleStrategy idle = new SleepingMillisIdleStrategy(20);
        while (!ask(port, "srvr").contains("Mode: "))
        {
            idle.idle();
        }
        return port;
    }

    /** For a server that is known to run, however busy the machine is. */
    static String askPatiently(final int port, final String word)
    {
        return ask(port, word, 15 * LIMIT_MS);
    }

    private static String ask(final int port, final String word, final int limitMs)
    {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port))
        {
            socket.setSoTimeout(limitMs);
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
        catch (final IOException ex)
        {
            return "";
        }
    }
}
