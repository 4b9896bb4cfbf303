// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import org.agrona.concurrent.SystemNanoClock;

import io.synod.CommandHandler;
import io.synod.Listener;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.testkit.JavaProcess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A child process with a client that appends to the main log and to a named log, and listens to both. It carries out a
 * step for each line of its input, and exits on a failed append, a gap or a repetition.
 */
public final class Laptop implements AutoCloseable
{
    static final String LOG = "orders";

    private final Process process;
    private final BufferedReader lines;

    /** {@code prefix} is the program that starts the JVM, if any. */
    Laptop(final List<String> prefix, final String name, final ClientConfig config) throws IOException
    {
        process = JavaProcess.smallWithin(prefix, List.of(), SleepingClocks.class, Laptop.class.getName(), name,
            config.members().toString(), config.transport().keys(), config.responseHost())
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        lines = process.inputReader(StandardCharsets.US_ASCII);
    }

    void begin(final String step) throws IOException
    {
        process.getOutputStream().write((step + "\n").getBytes(StandardCharsets.US_ASCII));
        process.getOutputStream().flush();
    }

    void expect(final String line) throws IOException
    {
        assertEquals(line, lines.readLine(), "the client's process has printed the cause");
    }

    void wake()
    {
        assertTrue(JavaProcess.isDone("kill", "-CONT", Long.toString(process.pid())));
    }

    @Override
    public void close()
    {
        process.destroyForcibly().onExit().join();
    }

    public static void main(final String[] args) throws Exception
    {
        final ClientConfig config = SynodClient.builder(args[1]).responseHost(args[3]).config();
        try (SynodClient client = config.withTransport(config.transport().withKeys(args[2])).connect())
        {
            final List<OrderedLog> logs = List.of(client, client.log(LOG));
            final List<List<Listener>> listeners = logs.stream().map(log -> List.of(
                log.listen(Start.beginning(), inOrder()), log.listen(Start.beginning(), inOrder()),
                log.listen(args[0], Start.beginning(), inOrder()))).toList();
            final BufferedReader steps = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String step = steps.readLine(); step != null; step = steps.readLine())
            {
                if (step.startsWith("suspend"))
                {
                    suspend(step.endsWith("jump"));
                }
                final List<CompletableFuture<Long>> appends =
                    List.of(logs.get(0).append(new byte[1]), logs.get(1).append(new byte[1]));
                for (int i = 0; i < logs.size(); i++)
                {
                    for (final Listener listener : listeners.get(i))
                    {
                        assertTrue(listener.awaitHandled(Bus.get(appends.get(i)), Bus.LONG));
                    }
                }
                System.out.println("done");
            }
        }
    }

    private static void suspend(final boolean doesMonotonicJump) throws IOException, InterruptedException
    {
        final long startNs = SystemNanoClock.INSTANCE.nanoTime();
        final long startMs = System.currentTimeMillis();
        SleepingClocks.suspend(doesMonotonicJump);
        assertEquals(doesMonotonicJump, TimeUnit.NANOSECONDS.toHours(System.nanoTime() - startNs) > 0);
        assertTrue(TimeUnit.MILLISECONDS.toHours(System.currentTimeMillis() - startMs) > 0);
    }

    private static CommandHandler inOrder()
    {
        final AtomicLong last = new AtomicLong();

        return (sequence, timeNs, sessionId, buffer, offset, length) -> assertEquals(last.incrementAndGet(), sequence);
    }
}
