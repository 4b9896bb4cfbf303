// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** The line protocol between a {@link Child} and the main class of its process. End of input is the request to exit. */
public final class Requests
{
    /** The first line that each process prints. */
    public static final String RUNNING = "RUNNING";
    /** Asks any process for the bytes that it has allocated so far. Also the prefix of the response. */
    static final String ALLOCATED = "ALLOCATED ";

    private Requests()
    {
    }

    public interface Responder
    {
        Object respond(String request) throws Exception;
    }

    /** Prints {@link #RUNNING}, and then a response to each line of standard input, until that ends. */
    public static void serve(final Responder responder) throws Exception
    {
        System.out.println(RUNNING);
        final BufferedReader in = input();
        for (String request = in.readLine(); request != null; request = in.readLine())
        {
            System.out.println(ALLOCATED.equals(request) ? allocated() : responder.respond(request));
        }
    }

    /** Reads standard input on a separate thread, for a process that must not block. */
    public static void forEach(final Consumer<String> onRequest, final Runnable onEnd)
    {
        forEachLine(input(), request ->
        {
            if (ALLOCATED.equals(request))
            {
                System.out.println(allocated());
            }
            else
            {
                onRequest.accept(request);
            }
        }, onEnd);
    }

    private static String allocated()
    {
        return ALLOCATED + Allocated.total();
    }

    private static BufferedReader input()
    {
        return new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    }

    static void forEachLine(final BufferedReader in, final Consumer<String> onLine, final Runnable onEnd)
    {
        final Thread reader = new Thread(() ->
        {
            try (in)
            {
                in.lines().forEach(onLine);
            }
            catch (final IOException | UncheckedIOException ex)
            {
                // Killing a process closes its pipes. Treat that as the end of input.
            }
            finally
            {
                onEnd.run();
            }
        }, "bench-lines");
        reader.setDaemon(true);
        reader.start();
    }
}
