// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.members;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import io.synod.tools.cli.ClusterOptions;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cli.ToolVersion;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;

/** Which member of which cluster is to be changed, and how long that may take. */
@Command(
    mixinStandardHelpOptions = true,
    versionProvider = ToolVersion.class,
    abbreviateSynopsis = true,
    footer = {
        "",
        "Exit codes: 0 success; 1 the change was rejected or timed out; 2 usage error; 3 no member responds."
    })
public final class MemberTarget
{
    @Parameters(paramLabel = "ID", description = "The member's id.")
    private int memberId;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.MillisecondsOrNone.class,
        description = "Gives up after this long, for example 10s. A number without a unit is milliseconds. Default: " +
            "1min.")
    private long timeoutNs = TimeUnit.MINUTES.toNanos(1);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    int memberId()
    {
        return memberId;
    }

    MemberChanges open()
    {
        return new MemberChanges(
            cluster.toConfig(), spec.commandLine().getOut(), spec.commandLine().getErr(), timeoutNs);
    }

    /** Makes one change, and prints its result. Returns an exit code. */
    int change(final MemberChange change, final String done) throws InterruptedException
    {
        return change(new MemberOrder(change, memberId), done);
    }

    int change(final MemberOrder order, final String done) throws InterruptedException
    {
        try (MemberChanges changes = open())
        {
            return changes.make(order, done);
        }
    }

    /** Makes the member the leader of a named log or a topic. Returns an exit code. */
    int lead(final String name) throws InterruptedException
    {
        final Optional<String> problem =
            new LeaderTransfer(cluster.toConfig(), memberId, timeoutNs, spec.commandLine().getOut()).run(name);
        problem.ifPresent(text -> spec.commandLine().getErr().println("synod member: " + text));
        spec.commandLine().getErr().flush();
        return problem.isEmpty() ? Exit.OK : Exit.FINDING;
    }

    ParameterException mistake(final String message)
    {
        return new ParameterException(spec.commandLine(), message);
    }
}
