// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.locks.LockSupport;

import io.synod.protocol.ConfigException;
import io.synod.support.Daemon;

/**
 * Kills this process if its JVM freezes. A frozen process still accepts connections, so clients wait for their timeouts
 * where they would leave a dead one at once.
 * <p>
 * A shell does the killing, when a thread stops writing to it. That thread waits for nothing else, so a long startup or
 * replay does no harm. systemd's watchdog would need {@code systemd-notify}, because Java 17 cannot send it datagrams.
 * But a JVM cannot start programs once its JDK has been updated, so an update would kill all members together.
 */
final class FreezeGuard
{
    static final String VARIABLE = "SYNOD_WATCHDOG_SECONDS";

    private static final long INTERVAL_NS = 500_000_000L;
    /**
     * Counts single seconds, so that the suspension of the whole machine counts as one. It exits when its input ends,
     * and so never kills a later process with the same id.
     */
    private static final String SCRIPT = """
        silent=0
        while ((silent < $2)); do
            if read -r -t 1; then silent=0; elif (($? > 128)); then ((++silent)); else exit 0; fi
        done
        kill -KILL "$1"
        echo "synod: the watchdog has killed process $1, which was frozen for $2 s ($3)" >&2
        """;

    private FreezeGuard()
    {
    }

    /**
     * Starts the guard.
     *
     * @param seconds the value of {@link #VARIABLE}: how long the JVM may be frozen. Null, empty or 0 for any time.
     */
    static void start(final String seconds)
    {
        if (seconds == null || seconds.isEmpty() || seconds.equals("0"))
        {
            return;
        }
        if (!seconds.matches("[1-9][0-9]{0,5}") || seconds.equals("1"))
        {
            throw new ConfigException(
                VARIABLE + "=" + seconds + " is invalid: set it to 2 or more seconds, or to 0 for no watchdog");
        }
        try
        {
            final Process shell = new ProcessBuilder(
                "bash", "-c", SCRIPT, "synod-watchdog", Long.toString(ProcessHandle.current().pid()), seconds, VARIABLE)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.INHERIT).start();
            Daemon.start("synod-freeze-guard", () -> beat(shell.getOutputStream()));
        }
        catch (final IOException ex)
        {
            throw new ConfigException(
                VARIABLE + " needs bash, which cannot be started (" + ex.getMessage() + "): install it, or set 0");
        }
    }

    /** Allocates nothing. Whatever ends this thread also closes the pipe, so that the shell exits without killing. */
    private static void beat(final OutputStream pipe)
    {
        try (pipe)
        {
            while (true)
            {
                pipe.write('\n');
                pipe.flush();
                LockSupport.parkNanos(INTERVAL_NS);
            }
        }
        catch (final IOException ex)
        {
            // The shell was stopped, as systemd does when it stops the service.
            return;
        }
    }
}
