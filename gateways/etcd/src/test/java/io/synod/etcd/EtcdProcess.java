// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.synod.testkit.LoopbackPorts;

/** An etcd of this machine with a directory of its own, to be compared with. */
final class EtcdProcess implements AutoCloseable
{
    private final Process process;
    private final int port;

    private EtcdProcess(final Process process, final int port)
    {
        this.process = process;
        this.port = port;
    }

    static boolean isInstalled(final String program)
    {
        return Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    static EtcdProcess start(final Path directory) throws IOException
    {
        final int port = freePort();
        final String clients = "http://127.0.0.1:" + port;
        final String peers = "http://127.0.0.1:" + freePort();
        final List<String> command = List.of("etcd", "--name", "compared", "--data-dir",
            directory.resolve("etcd").toString(), "--listen-client-urls", clients, "--advertise-client-urls", clients,
            "--listen-peer-urls", peers, "--initial-advertise-peer-urls", peers, "--initial-cluster",
            "compared=" + peers, "--unsafe-no-fsync", "--heartbeat-interval", "10", "--election-timeout", "1000");
        final Process process = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(directory.resolve("etcd.log").toFile()).start();
        return new EtcdProcess(process, port);
    }

    static int freePort()
    {
        return LoopbackPorts.find(1)[0];
    }

    int port()
    {
        return port;
    }

    @Override
    public void close()
    {
        process.destroy();
        try
        {
            if (!process.waitFor(10, TimeUnit.SECONDS))
            {
                process.destroyForcibly();
            }
        }
        catch (final InterruptedException ex)
        {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
