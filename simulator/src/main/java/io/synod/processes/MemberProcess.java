// SPDX-License-Identifier: Apache-2.0
package io.synod.processes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.synod.node.NodeReport;
import io.synod.protocol.Ballot;
import io.synod.protocol.Role;
import io.synod.testkit.JavaProcess;

/** One member: a process that can be killed and started again, its files, and all that it has printed. */
final class MemberProcess extends JavaProcess
{
    private static final long END_SECONDS = 30;

    private final int memberId;
    private final ClusterFiles files;
    private final Path options;
    private final List<String> jvmOptions;

    /** Starts nothing yet. The node's options are in a file; those of the JVM are added to the usual ones. */
    MemberProcess(final int memberId, final ClusterFiles files, final Path options, final List<String> jvmOptions)
    {
        super("member " + memberId, files.log(memberId));
        this.memberId = memberId;
        this.files = files;
        this.options = options;
        this.jvmOptions = List.copyOf(jvmOptions);
    }

    void start()
    {
        start(small(jvmOptions, MemberMain.class, options.toString(), files.factory().toString(),
            files.links().toString(), files.newDriverDirectory().toString()));
    }

    /** The ballot of the leader that it knows; {@link Ballot#NONE} without one. */
    long leaderBallot()
    {
        return isRunning() ? counter("leaderBallot") : Ballot.NONE;
    }

    boolean isLeading()
    {
        return isRunning() && counter("role") == Role.LEADER.ordinal();
    }

    /** Reads a counter of the current process. Returns 0 if the file was left by an earlier one. */
    private long counter(final String name)
    {
        try
        {
            final NodeReport report = NodeReport.read(files.data(memberId));
            return report.pid() == process().pid() ? report.counter(name) : 0;
        }
        catch (final IOException ex)
        {
            return 0;
        }
    }

    /** Waits until the process has exited. */
    void awaitEnd()
    {
        if (!awaitEnd(END_SECONDS))
        {
            throw new AssertionError("killed after it did not exit within " + END_SECONDS + " s:" + this);
        }
    }
}
