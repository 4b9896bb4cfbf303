// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.OrderedLog;
import io.synod.Start;
import io.synod.Subscription;
import io.synod.node.SynodClient;
import io.synod.testkit.ClusterLauncher;
import io.synod.testkit.FakeClock;
import io.synod.testkit.JavaProcess;
import io.synod.testkit.LoopbackPorts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** One of three member processes has a wrong wall clock, and leads the main log and a named log. */
@Tag("slow")
@Tag("once")
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WrongClockTest
{
    private static final int WRONG = 2;
    private static final Duration MONTH = Duration.ofDays(30);
    /** The documented second, and the longest round trip of a reading that a member accepts. */
    private static final long BOUND_MS = 5000;

    private final String members = String.join(",", Processes.addresses(3));
    private final int[] httpPorts = LoopbackPorts.find(3);

    @TempDir
    private Path directory;
    private FakeClock clock;

    @Test
    void keepsRecordsAndTheMajoritysTimeAndIsReported() throws Exception
    {
        final Optional<FakeClock> found = FakeClock.create(directory.resolve("clock"));
        Assumptions.assumeTrue(found.isPresent(), "needs faketime");
        clock = found.get();
        try (ClusterLauncher<JavaProcess> launcher = new ClusterLauncher<>(directory))
        {
            for (int id = 0; id < 3; id++)
            {
                launcher.start(launcher.add(new JavaProcess("member " + id, launcher.logOf(id))), member(id));
            }
            Processes.awaitOutput(0, "", "doctor", "--members", members);
            try (SynodClient client = SynodClient.builder(members).connect())
            {
                client.logs().create("orders", LogOptions.defaults().withRetentionAge(Duration.ofDays(7))).get();
                final List<OrderedLog> logs = List.of(client, client.logs().log("orders"));
                appendAndRead(logs);

                clock.set(MONTH);
                leadWithFinding("30 days ahead of the majority's");
                appendAndRead(logs);
                assertEquals((double)MONTH.toSeconds(), metric(WRONG, "synod_clock_skew_seconds"), 2);
                assertEquals(0, metric(0, "synod_clock_skew_seconds"), 2);

                // After this restart, only one other clock is left to compare with.
                launcher.kill(WRONG);
                launcher.kill(0);
                clock.set(MONTH.negated());
                launcher.start(WRONG, member(WRONG));
                // The report rounds down, so it has 29 days if the first reading of that clock was slow.
                leadWithFinding(" days behind the majority's");
                appendAndRead(logs);
                assertEquals((double)-MONTH.toSeconds(), metric(WRONG, "synod_clock_skew_seconds"), BOUND_MS / 1e3);

                clock.set(Duration.ZERO);
                Processes.awaitResult(run -> !run.out().contains("clock"), "doctor", "--members", members);
                appendAndRead(logs);
                assertEquals(0, metric(1, "synod_log_time_lead_seconds"), 2);
            }
        }
    }

    private ProcessBuilder member(final int id)
    {
        final ProcessBuilder builder = JavaProcess.small(List.of("-Xmx512m"), SynodCommand.class,
            "node", "--id", Integer.toString(id), "--members", members, "--dir", directory.resolve("d" + id).toString(),
            "--http", "127.0.0.1:" + httpPorts[id], "--set", "namedLogs=true", "--set", "segmentLength=4m",
            "--set", "retention.age=7d", "--set", "timing.leaderTimeout=2s");
        return id == WRONG ? clock.install(builder) : builder;
    }

    private void leadWithFinding(final String finding)
    {
        final String report = Processes.awaitOutput(1, finding, "doctor", "--members", members).out();
        final List<String> findings = report.lines().filter(line -> line.contains("its clock is")).toList();
        assertEquals(1, findings.size(), report);
        assertTrue(findings.get(0).contains("member " + WRONG), report);
        Processes.awaitOutput(0, "", "member", "transfer", Integer.toString(WRONG), "--members", members);
        Processes.awaitOutput(
            0, "", "member", "transfer", Integer.toString(WRONG), "--log", "orders", "--members", members);
    }

    /** Appends a command to each log, and checks its timestamp, and that no earlier command was deleted. */
    private void appendAndRead(final List<OrderedLog> logs) throws Exception
    {
        for (final OrderedLog log : logs)
        {
            final long beforeMs = System.currentTimeMillis();
            final long last = log.append(new byte[] {1}).get();
            final long afterMs = System.currentTimeMillis();
            final List<Long> timesMs = new ArrayList<>();
            try (Subscription subscription = log.subscribe(Start.beginning(),
                (sequence, timeNs, sessionId, buffer, offset, length) -> timesMs.add(timeNs / 1_000_000)))
            {
                while (timesMs.size() < last)
                {
                    subscription.poll(100, Duration.ofMillis(100));
                }
            }
            final long timeMs = timesMs.get((int)last - 1);
            assertTrue(timeMs >= beforeMs - BOUND_MS && timeMs <= afterMs + BOUND_MS,
                () -> "the timestamp is " + Duration.ofMillis(timeMs - beforeMs) + " after the append began");
        }
        assertEquals(1, metric(WRONG, "synod_first_sequence"));
        final String described = Processes.awaitResult(run -> run.out().matches("(?s).*\"firstSequence\":\\d.*"),
            "log", "describe", "orders", "--json", "--members", members).out();
        assertTrue(described.matches("(?s).*\"firstSequence\":1\\D.*") &&
            !described.matches("(?s).*\"firstSequence\":[2-9].*"), described);
    }

    private double metric(final int id, final String name) throws IOException
    {
        final URI page = URI.create("http://127.0.0.1:" + httpPorts[id] + "/metrics");
        try (InputStream in = page.toURL().openConnection(Proxy.NO_PROXY).getInputStream())
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length()))).findFirst().orElseThrow();
        }
    }
}
