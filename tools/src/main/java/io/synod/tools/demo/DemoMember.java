// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.synod.node.NodeReport;
import io.synod.testkit.JavaProcess;
import io.synod.tools.cli.Exit;
import io.synod.transport.aeron.TransportConfig;

/** A member of the demo: a process that can be killed and started again. */
final class DemoMember extends JavaProcess
{
    private static final long STOP_TIMEOUT_S = 20;
    private static final int LOG_LINES = 12;

    final int memberId;
    /** Further options, as {@code name=value}. */
    final List<String> options = new ArrayList<>();
    private final String members;
    private final Path directory;
    private final Path driverDirectory;
    private int lives;

    DemoMember(final int memberId, final String members, final Path directory, final Path driverDirectory)
    {
        super("member " + memberId, directory.resolve("member-" + memberId + ".log"));
        this.memberId = memberId;
        this.members = members;
        this.directory = directory.resolve("member-" + memberId);
        this.driverDirectory = driverDirectory;
    }

    void start()
    {
        lives++;
        // A killed process's media driver still looks alive for a while, so each start uses another directory.
        final List<String> arguments = new ArrayList<>(List.of(
            "node", "--id", Integer.toString(memberId), "--members", members, "--dir", directory.toString(),
            "--until-stdin-closes",
            // Use the same datagram size as between machines, instead of the larger default for loopback.
            "--set", "transport.loopbackMtuLength=" + TransportConfig.defaults().mtuLength(),
            "--set", "transport.driverDirectory=" + driverDirectory.resolve(memberId + "-" + lives)));
        options.forEach(option -> arguments.addAll(List.of("--set", option)));
        start(new ProcessBuilder(JavaCommand.of(arguments)));
    }

    long pid()
    {
        return process().pid();
    }

    /** One of its counters; 0 if there is none yet. */
    long counter(final String name)
    {
        try
        {
            final NodeReport report = NodeReport.read(directory);
            return report.pid() == pid() ? report.counter(name) : 0;
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }

    /** Waits until it has ended. False if that takes too long, or the exit code is not 0. */
    boolean awaitEnd()
    {
        return awaitEnd(STOP_TIMEOUT_S) && process() != null && process().exitValue() == Exit.OK;
    }

    /** The last lines of its log. */
    List<String> lastWords()
    {
        return lastLines(LOG_LINES);
    }
}
