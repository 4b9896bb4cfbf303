// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.synod.etcd.SeenChanges.Seen;

/**
 * A watch of {@code etcdctl}, and so of etcd's client for Go, which fails over to another gateway. As with etcd, it
 * exits if its member has no leader, and is then restarted at the next revision. Any other exit is a mistake.
 */
final class EtcdctlWatch implements Runnable, AutoCloseable
{
    /** In its JSON keys and values are in base64, and what is empty is left out. */
    private static final Pattern EVENT = Pattern.compile("\\{(\"type\":1,)?\"kv\":\\{\"key\":\"([^\"]+)\"" +
        "(?:,\"create_revision\":\\d+)?,\"mod_revision\":(\\d+)(?:,\"version\":\\d+)?(?:,\"value\":\"([^\"]+)\")?");
    private static final String NO_LEADER = "watch was canceled (etcdserver: no leader)";

    private final ProcessBuilder command = new ProcessBuilder().redirectErrorStream(true);
    private final String endpoints;
    private final SeenChanges seen;
    private final Queue<String> mistakes;
    private Process process;
    private int starts;
    private volatile boolean isClosed;

    /** Watches what all clients change, from the first revision on. */
    EtcdctlWatch(final String endpoints, final SeenChanges seen, final Queue<String> mistakes)
    {
        this.endpoints = endpoints;
        this.seen = seen;
        this.mistakes = mistakes;
        command.environment().put("ETCDCTL_API", "3");
    }

    @Override
    public void run()
    {
        try
        {
            String errors;
            do
            {
                errors = read(start());
            }
            while (errors.contains(NO_LEADER));
            report(errors);
        }
        catch (final IOException ex)
        {
            report(ex.toString());
        }
    }

    private void report(final String cause)
    {
        if (!isClosed)
        {
            mistakes.add("etcdctl has ended: " + cause);
        }
    }

    private synchronized Process start() throws IOException
    {
        if (isClosed)
        {
            throw new IOException("the watch is closed");
        }
        starts++;
        process = command.command("etcdctl", "--endpoints", endpoints, "-w", "json", "watch",
            "--rev", Long.toString(seen.through() + 1), WatchUser.BEGIN, WatchUser.END).start();
        return process;
    }

    synchronized int restarts()
    {
        return starts - 1;
    }

    /** Reads one response per line until the process exits. Returns the lines without events. */
    private String read(final Process started) throws IOException
    {
        final StringJoiner errors = new StringJoiner("\n");
        try (BufferedReader output = started.inputReader(StandardCharsets.UTF_8))
        {
            for (String line = output.readLine(); line != null; line = output.readLine())
            {
                final List<Seen> together = EVENT.matcher(line).results().map(EtcdctlWatch::changeOf).toList();
                seen.add(together);
                if (together.isEmpty())
                {
                    errors.add(line);
                }
            }
        }
        return errors.toString();
    }

    private static Seen changeOf(final MatchResult event)
    {
        final long revision = Long.parseLong(event.group(3));
        return event.group(1) != null ? Seen.deleted(revision, text(event.group(2))) :
            Seen.put(revision, text(event.group(2)), text(event.group(4)));
    }

    private static String text(final String base64)
    {
        return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    }

    @Override
    public synchronized void close()
    {
        isClosed = true;
        if (process != null)
        {
            process.destroyForcibly();
        }
    }
}
