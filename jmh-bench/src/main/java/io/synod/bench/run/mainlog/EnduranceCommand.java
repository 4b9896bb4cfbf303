// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.mainlog;

import java.io.IOException;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.function.DoubleConsumer;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import io.synod.bench.run.harness.LoadedScenario;
import io.synod.bench.synod.SynodContender;

import static io.synod.bench.run.harness.Text.header;
import static io.synod.bench.run.harness.Text.secondsSince;

@Command(
    name = "endurance",
    description = "Samples throughput and disk usage over many minutes, then kills and restarts a follower and " +
        "measures its catch-up time. Synod only. Use --state or --set retention.bytes=1g, or the disk fills up.")
public final class EnduranceCommand extends LoadedScenario
{
    @Option(names = "--times", description = "Number of samples (default: ${DEFAULT-VALUE}).")
    private int times = 10;

    @Override
    protected void run() throws Exception
    {
        requirePositive("--times", times);
        underLoad("synod", unused ->
        {
            output("%n%s", header("after s", "commands/s", "peak disk usage of a member, MiB"));
            for (int time = 1; time <= times; time++)
            {
                final DoubleSummaryStatistics disk = new DoubleSummaryStatistics();
                final double rate = rateDuring(any -> sampleDisk(disk));
                output("| %d | %,.0f | %,.0f |", time * seconds, rate, disk.getMax());
            }
            writer.kill();
            restartFollower();
        });
    }

    private void sampleDisk(final DoubleConsumer samples) throws IOException, InterruptedException
    {
        for (int second = 0; second < seconds; second++)
        {
            writer.letRun(Duration.ofSeconds(1));
            samples.accept(cluster.diskMebibytes());
        }
    }

    private void restartFollower()
    {
        final long decided = counter(follower, DECIDED);
        cluster.launcher.kill(follower);
        final long startNs = System.nanoTime();
        cluster.launcher.start(follower).awaitRunning();
        awaitCounter(follower, options.settings().containsKey(SynodContender.STATE) ? "appliedSequence" : DECIDED,
            decided);
        output("%nA follower had recovered %.2f s after its restart.", secondsSince(startNs));
    }
}
