// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.network;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The process of {@code relay.c}, which owns the hosts' namespaces and carries packets between them. */
final class Relay implements AutoCloseable
{
    private final Process process;
    private final BufferedReader answers;
    private final Writer requests;
    private final String[] descriptors;

    private Relay(final Process process) throws IOException
    {
        this.process = process;
        answers = process.inputReader(StandardCharsets.UTF_8);
        requests = process.outputWriter(StandardCharsets.UTF_8);
        descriptors = answer().split(" ");
    }

    /** Compiles the relay into a directory, and starts it. */
    static Relay start(final Path directory, final int hosts)
    {
        final Path source = directory.resolve("relay.c");
        final String program = directory.resolve("relay").toString();
        try (InputStream resource = Relay.class.getResourceAsStream("relay.c"))
        {
            Files.write(source, resource.readAllBytes());
            Programs.run(List.of("cc", "-std=c11", "-O2", "-Wall", "-Werror", "-o", program, source.toString()));
            return new Relay(new ProcessBuilder(program, Integer.toString(hosts)).start());
        }
        catch (final IOException ex)
        {
            throw new RigException("cannot start the relay: " + ex.getMessage());
        }
    }

    /** Returns a path that {@code ip} and {@code nsenter} accept as the host's network namespace. */
    String namespace(final int host)
    {
        return "/proc/" + process.pid() + "/fd/" + descriptors[host];
    }

    void shape(final int from, final int to, final Shape shape)
    {
        ask("link " + from + " " + to + " " + shape.roundTripMs() * 500 + " " + shape.lossPercent() + " " +
            shape.megabits() + " " + shape.maxPacket());
    }

    Traffic traffic()
    {
        return new Traffic(Stream.of(ask("count").split(" ")).mapToLong(Long::parseLong).toArray());
    }

    Duration cpuTime()
    {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    private String ask(final String request)
    {
        try
        {
            requests.write(request + "\n");
            requests.flush();
            return answer();
        }
        catch (final IOException ex)
        {
            throw new RigException("the relay has exited: " + ex.getMessage());
        }
    }

    private String answer() throws IOException
    {
        final String line = answers.readLine();
        if (line == null)
        {
            throw new IOException(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8).strip());
        }
        return line;
    }

    @Override
    public void close()
    {
        process.destroyForcibly().onExit().join();
    }
}
