// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.cluster;

import java.io.PrintWriter;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.logging.ConsoleHandler;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

import io.synod.support.BackgroundLog;
import io.synod.tools.cli.Mistakes;

/**
 * Prints all lines of a node's process in one format: time in UTC, level, member, text.
 * <pre>
 * 2026-01-31T09:30:00.125Z INFO    member 0: this member leads, ballot 1.0: the first election of this cluster
 * </pre>
 */
record NodeLogFormat(String subject, PrintWriter out, Clock clock)
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Keeps the node's logger reachable. Otherwise it could be garbage-collected, along with its filter. */
    private static final Logger NODE_LOGGER = Logger.getLogger("io.synod");

    /**
     * Redirects the node's log messages to {@link #out}. This uses a filter rather than a handler, because the JDK
     * closes handlers at the start of a shutdown, which would lose the last messages.
     */
    void captureLog()
    {
        NODE_LOGGER.setFilter(this::print);
        // Libraries log on the gateways' threads.
        final Logger root = Logger.getLogger("");
        for (final Handler handler : root.getHandlers())
        {
            if (handler instanceof ConsoleHandler)
            {
                root.removeHandler(handler);
                root.addHandler(new BackgroundHandler(handler));
            }
        }
    }

    private static final class BackgroundHandler extends Handler
    {
        private final Handler next;

        private BackgroundHandler(final Handler next)
        {
            this.next = next;
        }

        @Override
        public void publish(final LogRecord line)
        {
            BackgroundLog.write(() -> next.publish(line));
        }

        @Override
        public void flush()
        {
            BackgroundLog.flush();
        }

        @Override
        public void close()
        {
            flush();
        }
    }

    /** Prints a message from the server command, not the node. The {@code logLevel} option does not apply. */
    void info(final String text)
    {
        print(clock.instant(), Level.INFO, subject + ": " + text);
    }

    void warn(final String text)
    {
        print(clock.instant(), Level.WARNING, subject + ": " + text);
    }

    /** Prints a gateway's address. Scripts wait for this line, and read the port from it. */
    void printListening(final GatewayKind kind, final String endpoint)
    {
        info(kind.product + "'s clients connect to " + endpoint);
    }

    private boolean print(final LogRecord line)
    {
        final Throwable thrown = line.getThrown();
        print(line.getInstant(), line.getLevel(),
            line.getMessage() + (thrown == null ? "" : ": " + Mistakes.messageOf(thrown)));
        return false;
    }

    private void print(final Instant time, final Level level, final String text)
    {
        final String name = Level.SEVERE.equals(level) ? "ERROR" : level.getName();
        final String line = String.format("%s %-7s %s", TIME.format(time), name, text.replaceAll("\\R+", " "));
        BackgroundLog.write(() -> out.println(line));
    }
}
