// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;
import io.synod.tools.SynodCommand;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A cluster of one member with a Kafka gateway, as a process. */
public final class GatewayProcess implements AutoCloseable
{
    private final int[] ports = LoopbackPorts.find(3);
    private final String members = "0=127.0.0.1:" + ports[0];
    private Process process;

    /** Returns as soon as the readiness probe passes. */
    public void start(final Path data, final Redirect output) throws Exception
    {
        process = command("node", "--id", "0", "--dir", data.toString(), "--kafka", "127.0.0.1:" + port(),
            "--set", "http=127.0.0.1:" + ports[2]).redirectOutput(output).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        KafkaCluster.await("/readyz", this::isReady);
    }

    private boolean isReady() throws IOException
    {
        assertTrue(process.isAlive(), "the member has exited");
        final URI probe = URI.create("http://127.0.0.1:" + ports[2] + "/readyz");
        final HttpURLConnection connection = (HttpURLConnection)probe.toURL().openConnection();
        try
        {
            return connection.getResponseCode() == HttpURLConnection.HTTP_OK;
        }
        catch (final ConnectException ex)
        {
            return false;
        }
        finally
        {
            connection.disconnect();
        }
    }

    /** Runs a {@code synod} command for this cluster, which must succeed. */
    public void run(final String... arguments) throws Exception
    {
        final Process tool = command(arguments).start();
        final String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, tool.waitFor(), output);
    }

    private ProcessBuilder command(final String... arguments)
    {
        final ProcessBuilder builder = JavaProcess.small(List.of(), SynodCommand.class, arguments);
        builder.command().addAll(List.of("--members", members));
        return builder.redirectErrorStream(true);
    }

    public int port()
    {
        return ports[1];
    }

    BufferedReader output()
    {
        return process.inputReader(UTF_8);
    }

    @Override
    public void close()
    {
        if (process != null)
        {
            // An orderly stop deletes the member's shared memory.
            process.destroy();
            process.onExit().completeOnTimeout(process, 1, TimeUnit.MINUTES).join().destroyForcibly();
        }
    }
}
