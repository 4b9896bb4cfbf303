// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.logs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

import io.synod.bench.load.Child;
import io.synod.bench.run.harness.Cluster;
import io.synod.bench.run.harness.Median;
import io.synod.support.FileTrees;

import static io.synod.bench.run.harness.Text.format;
import static io.synod.bench.run.harness.Text.secondsSince;

/** Measures the startup of a one-member cluster. To compare builds, several {@code synod} scripts run in turn. */
record Startup(List<Path> scripts, Path directory, BiConsumer<String, String> rows)
{
    private static final int ROUNDS = 5;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private record Sample(int script, double seconds, double cpuSeconds, double residentMib)
    {
    }

    void measure() throws IOException
    {
        Files.createDirectories(Cluster.requireNew(directory));
        final int port = Cluster.findPorts(1);
        final List<Sample> samples = new ArrayList<>();
        for (int turn = 0; turn < (ROUNDS + 1) * scripts.size(); turn++)
        {
            samples.add(start(turn % scripts.size(), port));
        }
        IntStream.range(0, scripts.size()).forEach(script ->
        {
            // Skip the first round, which builds Synod, creates the CDS archive and formats the data directory.
            final List<Sample> ofScript = samples.stream().filter(sample -> sample.script == script).skip(1).toList();
            rows.accept("startup of one member with " + scripts.get(script),
                format("ready after %.2f s and %.2f s of CPU time; %.0f MiB resident",
                    Median.of(ofScript, Sample::seconds), Median.of(ofScript, Sample::cpuSeconds),
                    Median.of(ofScript, Sample::residentMib)));
        });
        FileTrees.deleteUnchecked(directory);
    }

    private Sample start(final int script, final int port) throws IOException
    {
        final long startNs = System.nanoTime();
        try (Child member = Child.launch(new ProcessBuilder(scripts.get(script).toAbsolutePath().toString(), "node",
            "--id", "0", "--members", "0=127.0.0.1:" + port, "--dir", directory.resolve("member-" + script).toString(),
            "--http", "127.0.0.1:" + (port + 1), "--until-stdin-closes"), directory.resolve(script + ".log")))
        {
            member.letRunUntil("the member is ready", LogsClient.LIMIT, POLL_INTERVAL, () -> Cluster.isReady(port + 1));
            final double seconds = secondsSince(startNs);
            final double cpuSeconds = member.cpuNs() / 1e9;
            member.letRun(SETTLING);
            return new Sample(script, seconds, cpuSeconds, member.status("VmRSS") / 1024.0);
        }
    }
}
