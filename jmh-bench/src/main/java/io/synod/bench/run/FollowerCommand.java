// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.util.List;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.load.Load;
import io.synod.protocol.ConfigException;

/** Measures how a suspended follower affects throughput. */
@Command(
    name = "follower", mixinStandardHelpOptions = true,
    description =
    "Measures peak throughput with all members running, and with followers suspended (SIGSTOP) during the measurement.")
final class FollowerCommand extends LoadCommand
{
    @Option(names = "--payload", defaultValue = "100",
        description = "Command size in bytes (default: ${DEFAULT-VALUE}).")
    private int payload;

    @Option(
        names = "--window", defaultValue = "1024",
        description = "Maximum commands in flight (default: ${DEFAULT-VALUE}).")
    private int window;

    @Option(
        names = "--stopped", defaultValue = "1",
        description = "Followers to suspend; fewer than half of the members (default: ${DEFAULT-VALUE}).")
    private int stopped;

    @Override
    List<Case> cases(final BenchOptions of)
    {
        if (stopped < 1 || stopped > of.members() / 2)
        {
            throw new ConfigException("--stopped=" + stopped + " must be in [1, " + of.members() / 2 +
                "], so that a majority of --members=" + of.members() + " keeps running");
        }
        final Load load = new Load(Load.Kind.WINDOW, payload, window, 0, of.warmUpSeconds(), of.seconds());
        return List.of(of.caseOf(load), of.caseOf(load.withStopped(stopped)));
    }
}
