// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.members;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import io.synod.diagnosis.RetainedCommands;
import io.synod.node.ClusterAdmin;
import io.synod.node.MemberChangeResult;
import io.synod.protocol.MembershipDescriptor;
import io.synod.tools.cli.ClusterOptions;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.TimeOption;
import io.synod.tools.cli.TimeoutDiagnosis;
import io.synod.tools.cli.ToolVersion;
import io.synod.transport.client.MemberChange;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.MemberStatus;

/** Selects a cluster and one member for the {@code member} commands, and makes and reports their changes. */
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
    private static final Duration STATUS_TIMEOUT = Duration.ofMillis(700);
    /** A member that does not report its log within this time counts as down. */
    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(2);

    /** A membership change, and the words that report its success. */
    private record Step(MemberOrder order, String done)
    {
    }

    @Parameters(paramLabel = "ID", description = "The member's id.")
    private int memberId;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = TimeOption.OrZero.class,
        description = "Gives up after this long, for example 10s. Default: 1min.")
    private long timeoutNs = TimeUnit.MINUTES.toNanos(1);

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    int change(final MemberChange change, final String done) throws InterruptedException
    {
        return change(new Step(new MemberOrder(change, memberId), done));
    }

    /** Admits the member, and promotes it to a voter. */
    int admit() throws InterruptedException
    {
        return change(
            new Step(new MemberOrder(MemberChange.ADMIT, memberId), "is copying the log"),
            new Step(new MemberOrder(MemberChange.PROMOTE, memberId), "has caught up, and votes"));
    }

    int remove() throws InterruptedException
    {
        return change(MemberChange.REMOVE, "is removed");
    }

    /** Named logs need no such check: their replicas move first, and each new replica copies this member's commands. */
    int removeUnlessSoleCopy() throws InterruptedException
    {
        final Optional<RetainedCommands.SoleCopy> lost;
        try (ClusterAdmin admin = cluster.toConfig().connectAdmin())
        {
            lost = RetainedCommands.soleCopy(admin.status(LOG_TIMEOUT)).filter(copy -> copy.memberId() == memberId);
        }
        return lost.isEmpty() ? remove() : fail(Exit.FINDING, "member " + memberId + " is not removed: " +
            lost.get().describe() + ". Add a member first, which copies them. If the retention is about to delete " +
            "them, or to give them up, add --allow-loss");
    }

    int setPriority(final int priority) throws InterruptedException
    {
        if (priority < 0 || priority > MembershipDescriptor.MAX_PRIORITY)
        {
            throw new ParameterException(spec.commandLine(),
                "priority=" + priority + " must be in [0, " + MembershipDescriptor.MAX_PRIORITY + "]");
        }
        return change(new Step(new MemberOrder(MemberChange.PRIORITY, memberId, priority), "has priority " + priority));
    }

    /** Makes the changes in order, and stops at the first failure. They share one timeout. Returns an exit code. */
    private int change(final Step... steps) throws InterruptedException
    {
        try (ClusterAdmin admin = cluster.toConfig().connectAdmin())
        {
            final long deadlineNs = System.nanoTime() + timeoutNs;
            int exitCode = Exit.OK;
            for (int i = 0; i < steps.length && exitCode == Exit.OK; i++)
            {
                exitCode = report(
                    admin, steps[i], admin.change(steps[i].order, Duration.ofNanos(deadlineNs - System.nanoTime())));
            }
            return exitCode;
        }
    }

    private int report(final ClusterAdmin admin, final Step step, final MemberChangeResult result)
        throws InterruptedException
    {
        final PrintWriter out = spec.commandLine().getOut();
        final MemberChange change = step.order.change();
        final Optional<MemberStatus> leader = admin.leader(STATUS_TIMEOUT);
        final boolean hasLogs = leader.map(status -> status.namedLogs).filter(logs -> logs.logs() > 0).isPresent();
        if (result == MemberChangeResult.DONE)
        {
            out.println("member " + memberId + " " + step.done +
                leader.map(status -> "; " + MemberMessages.survives(status.voters)).orElse(""));
            if (hasLogs && change == MemberChange.PROMOTE)
            {
                out.println("named logs move in the background: wait until 'synod doctor' or /readyz passes " +
                    "before you stop or replace another member");
            }
            return Exit.OK;
        }
        if (leader.isEmpty())
        {
            return fail(Exit.UNREACHABLE, TimeoutDiagnosis.probe(admin.config()).causeOr(
                result == MemberChangeResult.NO_LEADER ?
                    MemberMessages.NO_LEADER : MemberMessages.of(result, memberId)));
        }
        if (leader.get().namedLogs != null && change == MemberChange.REMOVE && result == MemberChangeResult.BUSY)
        {
            return fail(Exit.FINDING, "member " + memberId + " is not removed yet, because its replicas of " +
                "named logs move first: run this again. 'synod log list' shows the logs that it still has; one " +
                "that has lost its majority cannot move, and must get its members back, be continued " +
                "with 'synod log recover', or be dropped");
        }
        return fail(Exit.FINDING, MemberMessages.of(result, memberId));
    }

    private int fail(final int exitCode, final String problem)
    {
        spec.commandLine().getErr().println("synod member: " + problem);
        return exitCode;
    }

    int lead(final String name) throws InterruptedException
    {
        return new LeaderTransfer(cluster.toConfig(), memberId, timeoutNs, spec.commandLine().getOut()).run(name)
            .map(problem -> fail(Exit.FINDING, problem)).orElse(Exit.OK);
    }
}
