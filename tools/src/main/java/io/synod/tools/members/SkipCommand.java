// SPDX-License-Identifier: Apache-2.0
package io.synod.tools.members;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import io.synod.NamedLogs;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.protocol.MemberSet;
import io.synod.tools.cli.Exit;
import io.synod.tools.cli.LogNameOption;
import io.synod.tools.cli.LogsTool;
import io.synod.transport.MachineStep;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.client.SkipState;
import io.synod.transport.client.SkipStatus;

/** Skips a command or timer on all members; see {@code docs/internals/skipping.md}. */
@Command(
    name = "skip",
    description = {
        "Skips a command at which the state machine throws or hangs, on all members.",
        "It waits until a majority reports that failure, so start the members that have stopped while it runs. " +
        "Members that are down, and new ones, learn of it from the others. It cannot be undone."
    },
    footer = {
        "",
        "Exit codes: 0 it is skipped; 1 a member has applied it, or no majority has confirmed it in time; 2 usage " +
        "error or a missing right; 3 the cluster does not respond."
    })
public final class SkipCommand extends LogsTool
{
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final long PAUSE_MS = 200;

    @Parameters(arity = "0..1", paramLabel = "SEQUENCE", description = "The command, as the error names it.")
    private Long sequence;

    @Option(names = "--timer", paramLabel = "ID", description = "Skips the failed firing of this timer instead.")
    private Long timerId;

    @Option(
        names = "--log",
        paramLabel = "NAME",
        converter = LogNameOption.class,
        description = "Skips in this named log. Default: the cluster's main log.")
    private String name;

    private MachineStep step;
    private SortedMap<Integer, SkipStatus> replies = new TreeMap<>();

    @Override
    public int run(final NamedLogs logs) throws InterruptedException
    {
        if ((sequence == null) == (timerId == null) || sequence != null && sequence < 1)
        {
            throw mistake("give either the SEQUENCE of a command, which is at least 1, or --timer");
        }
        step = new MachineStep(timerId != null, timerId != null ? timerId : sequence, 0, 0);
        final int logId = name == null ? 0 : await(logs.logAsync(name)).logId();

        final long startNs = System.nanoTime();
        boolean isOrder = false;
        do
        {
            if (!ask(logId, isOrder))
            {
                continue;
            }
            if (isMajority(SkipState::isSkipped) && members(SkipState.FAILED::equals) == MemberSet.EMPTY)
            {
                return printSkipped();
            }
            if (!isOrder && !isMajority(SkipState::isSkipped) &&
                members(SkipState.APPLIED::equals) != MemberSet.EMPTY)
            {
                return printError(step + " is not skipped: it was applied on " + names(SkipState.APPLIED::equals) +
                    ", and its caller may have the result. Fix or replace the members on which it fails");
            }
            isOrder |= isMajority(state -> state == SkipState.FAILED || state.isSkipped());
            Thread.sleep(PAUSE_MS);
        }
        while (System.nanoTime() - startNs < timeoutNs());
        return printTimeout(isOrder);
    }

    /** Returns false if the replies have only now named the step's entry, which the members must know to answer. */
    private boolean ask(final int logId, final boolean isOrder) throws InterruptedException
    {
        // The status finds the members that --members does not list.
        client().admin().status(ROUND);
        replies = client().admin().skip(new SkipRequest(logId, step, isOrder), ROUND);
        final SkipStatus latest = replies.values().stream().max(Comparator.comparingLong(SkipStatus::timeNs))
            .orElse(SkipStatus.NO_MACHINE);
        if (step.slot() > 0 || latest.slot() == 0)
        {
            return true;
        }
        step = new MachineStep(step.isTimer(), step.id(), latest.slot(), latest.timeNs());
        return false;
    }

    private long members(final Predicate<SkipState> test)
    {
        return replies.entrySet().stream().filter(reply -> test.test(reply.getValue().state()))
            .mapToLong(reply -> MemberSet.of(reply.getKey())).sum();
    }

    private String names(final Predicate<SkipState> test)
    {
        return members(test) == MemberSet.EMPTY ? "no member" : MemberSet.describe(members(test));
    }

    /** Members may be in different memberships, so this needs a majority of each. */
    private boolean isMajority(final Predicate<SkipState> test)
    {
        final List<Long> memberships = replies.values().stream().filter(reply -> test.test(reply.state()))
            .map(SkipStatus::voters).filter(voters -> voters != MemberSet.EMPTY).toList();
        return !memberships.isEmpty() && memberships.stream()
            .allMatch(voters -> MemberSet.size(voters & members(test)) > MemberSet.size(voters) / 2);
    }

    private int printSkipped()
    {
        out().println(step + " is skipped on " + names(SkipState::isSkipped) + "; any other member will follow");
        if (name == null && members(SkipState.SKIPPED_AFTER_RESTART::equals) != MemberSet.EMPTY)
        {
            out().println("now restart " + names(SkipState.SKIPPED_AFTER_RESTART::equals) +
                ", one at a time: a running call cannot be stopped");
        }
        return Exit.OK;
    }

    private int printTimeout(final boolean isOrder)
    {
        if (isOrder)
        {
            return printError(step + " is skipped only on " + names(SkipState::isSkipped) +
                " so far: check the disks of the others, and run this command again");
        }
        if (replies.isEmpty())
        {
            throw new SynodException(Reason.UNREACHABLE, "no member responds: run this command with a longer " +
                "--timeout, and start the members meanwhile");
        }
        return printError(step + " is not skipped: it has failed on " + names(SkipState.FAILED::equals) +
            ", which is no majority. Compare the number and --log with the error, and start stopped members while " +
            "this command runs");
    }
}
