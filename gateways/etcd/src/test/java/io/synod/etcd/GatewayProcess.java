// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.synod.processes.CuttableGateway;
import io.synod.processes.FreePorts;
import io.synod.testkit.JavaProcess;

/** A member with its gateway, as {@code synod etcd --id N} starts them: a process that can be killed and frozen. */
final class GatewayProcess
{
    private static final long END_SECONDS = 20;

    private final String members;
    private final int port;
    private final Path log;
    private final List<String> command;
    private Process process;
    private boolean isEnded = true;

    private GatewayProcess(final int memberId, final String members, final int port, final Path directory)
    {
        this.members = members;
        this.port = port;
        log = directory.resolve("member-" + memberId + ".log");
        command = JavaProcess.small(List.of("-Xmx160m"), CuttableGateway.class,
            links(directory).toString(), Integer.toString(memberId), members,
            "--id", Integer.toString(memberId), "--members", members,
            "--dir", directory.resolve("member-" + memberId).toString(), "--listen", "127.0.0.1:" + port,
            "--set", "timing.diskStallLimit=30s").command();
    }

    /** What {@link CuttableGateway} cuts. */
    static Path links(final Path directory)
    {
        return directory.resolve("links");
    }

    /** Members of one cluster, none of which runs yet. */
    static List<GatewayProcess> cluster(final int size, final Path directory)
    {
        final List<Integer> ports = FreePorts.find(2 * size);
        final String members = IntStream.range(0, size).mapToObj(id -> id + "=127.0.0.1:" + ports.get(id))
            .collect(Collectors.joining(","));
        final List<GatewayProcess> all = new ArrayList<>();
        for (int id = 0; id < size; id++)
        {
            all.add(new GatewayProcess(id, members, ports.get(size + id), directory));
        }
        return all;
    }

    /** Signals are sent with the command of that name. */
    static boolean canBeFrozen()
    {
        return File.separatorChar == '/' && EtcdProcess.isInstalled("kill");
    }

    /** With their addresses. */
    String members()
    {
        return members;
    }

    int port()
    {
        return port;
    }

    void start() throws IOException
    {
        process = new ProcessBuilder(command).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())).start();
        isEnded = false;
    }

    void kill() throws InterruptedException
    {
        isEnded = true;
        process.destroyForcibly().waitFor();
    }

    /** Lets it end in order. */
    void stop() throws InterruptedException
    {
        isEnded = true;
        process.destroy();
        if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS))
        {
            kill();
            throw new AssertionError("it did not end within " + END_SECONDS + " s, and was killed: " + output());
        }
    }

    void freeze() throws Exception
    {
        signal("-STOP");
    }

    void thaw() throws Exception
    {
        signal("-CONT");
    }

    private void signal(final String name) throws Exception
    {
        final int exitCode = new ProcessBuilder("kill", name, Long.toString(process.pid())).start().waitFor();
        if (exitCode != 0)
        {
            throw new AssertionError("kill " + name + ": " + exitCode + "; " + output());
        }
    }

    /** Killed or stopped, or not yet started. */
    boolean isEnded()
    {
        return isEnded;
    }

    /** Nobody has asked for it. */
    boolean hasDied()
    {
        return !isEnded && !process.isAlive();
    }

    String output()
    {
        try
        {
            return Files.exists(log) ? Files.readString(log) : "";
        }
        catch (final IOException ex)
        {
            return ex.toString();
        }
    }

    /** Ends it if it runs, whatever has happened to it. */
    void clear() throws Exception
    {
        if (process != null && process.isAlive())
        {
            thaw();
            stop();
        }
    }
}
