// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;

import io.synod.bench.system.ClusterSetup;

/** Measures the startup of a one-member cluster through {@code synod} scripts, which take turns. */
record Startup(List<Path> scripts, Path directory, BiConsumer<String, String> rows)
{
    private static final int ROUNDS = 5;
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private record Sample(int script, double seconds, double cpuSeconds, double residentMib)
    {
    }

    void measure() throws IOException
    {
        RunDirectory.create(directory);
        final int port = FreePorts.find(ClusterSetup.PORTS);
        final List<Sample> samples = new ArrayList<>();
        for (int round = 0; round <= ROUNDS; round++)
        {
            for (int script = 0; script < scripts.size(); script++)
            {
                final Sample sample = start(script, port);
                // The first round builds, creates the class archive and formats the directory.
                if (round > 0)
                {
                    samples.add(sample);
                }
            }
        }
        for (int script = 0; script < scripts.size(); script++)
        {
            rows.accept("startup of one member with " + scripts.get(script), LogsCluster.format(
                "ready after %.2f s and %.2f s of CPU time; %.0f MiB resident",
                median(samples, script, Sample::seconds), median(samples, script, Sample::cpuSeconds),
                median(samples, script, Sample::residentMib)));
        }
    }

    private static double median(final List<Sample> samples, final int script, final ToDoubleFunction<Sample> figure)
    {
        return Metric.medianOfSorted(
            samples.stream().filter(sample -> sample.script == script).mapToDouble(figure).sorted().toArray());
    }

    private Sample start(final int script, final int port) throws IOException
    {
        final String http = "127.0.0.1:" + (port + 1);
        final long startNs = System.nanoTime();
        try (Child member = new Child(new ProcessBuilder(scripts.get(script).toAbsolutePath().toString(), "node",
            "--id", "0", "--members", "0=127.0.0.1:" + port, "--dir", directory.resolve("member-" + script).toString(),
            "--http", http, "--until-stdin-closes"), directory.resolve("member-" + script + ".log")))
        {
            while (!isReady(http))
            {
                if (System.nanoTime() - startNs > LIMIT.toNanos())
                {
                    throw new RunFailure("the member is not ready after " + LIMIT.toMinutes() + " minutes");
                }
                member.letRun(POLL_INTERVAL);
            }
            final double seconds = (System.nanoTime() - startNs) / 1e9;
            final double cpuSeconds = member.cpuTime().toNanos() / 1e9;
            member.letRun(SETTLING);
            final String status = Files.readString(Path.of("/proc", Long.toString(member.process().pid()), "status"));
            return new Sample(script, seconds, cpuSeconds, ManyLogs.number("VmRSS:", status) / 1024.0);
        }
    }

    private static boolean isReady(final String http)
    {
        try
        {
            return ((HttpURLConnection)URI.create("http://" + http + "/readyz").toURL().openConnection(Proxy.NO_PROXY))
                .getResponseCode() == HttpURLConnection.HTTP_OK;
        }
        catch (final IOException notListening)
        {
            return false;
        }
    }
}
