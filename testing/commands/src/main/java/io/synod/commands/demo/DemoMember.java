// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.io.IOException;
import java.nio.file.Path;

import io.synod.node.NodeReport;
import io.synod.testkit.JavaProcess;
import io.synod.tools.cli.Exit;

/** A member of the demo: a process that can be killed and started again. */
final class DemoMember extends JavaProcess
{
    private static final long STOP_TIMEOUT_S = 20;

    final int memberId;
    private final Path directory;

    DemoMember(final int memberId, final Path log)
    {
        super("member " + memberId, log);
        this.memberId = memberId;
        directory = log.resolveSibling("member-" + memberId);
    }

    long pid()
    {
        return process().pid();
    }

    /** Reads one of the member's metrics; 0 if the current process has not written it yet. */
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

    /** Waits for the process to exit. Returns false if that takes too long, or the exit code is not 0. */
    boolean awaitEnd()
    {
        return awaitExitCode(STOP_TIMEOUT_S) == Exit.OK;
    }
}
