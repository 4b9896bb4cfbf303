// SPDX-License-Identifier: Apache-2.0
package io.synod.commands.demo;

import java.nio.file.Path;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.tools.cli.ToolCommand;
import io.synod.tools.data.Pacer;

/** Runs a cluster on this machine, kills its leader, and checks that no acknowledged command is lost. */
@Command(
    name = "demo",
    description = {
        "Runs a cluster on this machine and shows what happens when its leader is killed.",
        "The demo appends commands, kills the leader, measures the fail-over time and restarts the killed member. It " +
            "then reads the log from each member and checks it against the acknowledgements. Lines piped to standard " +
            "input are used as commands; otherwise it generates commands."
    },
    footer = {
        "",
        "Examples:",
        "  synod demo",
        "  synod demo --bank",
        "  cat README.md | synod demo --seconds 5",
        "",
        "Exit codes: 0 all members have the same order, with every acknowledged command exactly once; 1 the check " +
            "failed, or the cluster did not start; 2 usage error."
    })
public final class DemoCommand extends ToolCommand
{
    @Option(names = "--members", paramLabel = "N", description = "The number of members: 3 (default) or 5.")
    private int members = 3;

    @Option(
        names = "--dir",
        paramLabel = "DIR",
        description = "Keeps the members' data in this directory. Default: a temporary directory that is deleted on " +
            "exit.")
    private Path directory;

    @Option(
        names = "--seconds",
        paramLabel = "N",
        description = "How long to append, in seconds. Piped lines are spread over this time. If there are more than " +
            "16,384 lines or the pipe stays open, only the lines that arrive in this time are used. Default: 10.")
    private int seconds = 10;

    @Option(
        names = "--rate",
        paramLabel = "N/s",
        description = "Commands per second. Default: 1000, or the rate that spreads the piped lines over --seconds.")
    private String rate;

    @Option(names = "--no-kill", description = "Does not kill the leader.")
    private boolean isKillSkipped;

    @Option(
        names = "--bank",
        description = "Moves money between the partitions of a store instead, while members and clients are killed. " +
        "Then checks the total, and that the history is strictly serializable.")
    private boolean isBank;

    @Override
    public Integer call() throws InterruptedException
    {
        if (members != 3 && members != 5)
        {
            throw mistake("--members=" + members + " must be 3 or 5");
        }
        if (seconds < 1 || seconds > 86_400)
        {
            throw mistake("--seconds=" + seconds + " must be in [1, 86400]");
        }
        if (isBank && rate != null)
        {
            throw mistake("--rate does not work with --bank, whose clients run as fast as they can");
        }
        final double wanted = rate == null ? 0 : Pacer.rateOf(rate);
        final DemoPlan plan = new DemoPlan(seconds, wanted, !isKillSkipped);
        try (DemoCluster cluster = new DemoCluster(members, directory))
        {
            final DemoScreen screen = new DemoScreen(out());
            return isBank ? new BankDemo(cluster, plan, screen).run() : new Demo(cluster, plan, screen).run();
        }
    }
}
