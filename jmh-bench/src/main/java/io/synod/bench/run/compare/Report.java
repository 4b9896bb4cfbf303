// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.compare;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogWriter;

import io.synod.bench.load.Load;
import io.synod.bench.run.harness.Build;
import io.synod.bench.run.harness.Conditions;
import io.synod.bench.run.harness.Profile;
import io.synod.bench.run.harness.Scenario;
import io.synod.bench.run.harness.Turns;
import io.synod.member.Release;

import static io.synod.bench.run.harness.Text.format;

/**
 * Writes the files of a comparison: {@code report.md}, {@code results.jsonl}, {@code latencies.hlog}, and plots. The
 * list {@code notes} has a line for each failed turn, and for the CPU time of each resting cluster.
 */
record Report(
    BenchOptions options, String command, List<Build> builds, Results results, Turns turns, List<String> notes)
{
    private static final double[] PERCENTILES = { 50, 90, 99, 99.9, 99.99, 100 };

    /** Writes what has been measured so far, and returns the text of {@code report.md}. */
    String writeTables() throws IOException
    {
        final Summary summary = new Summary(results.appends());
        final BroadcastSummary broadcasts = new BroadcastSummary(results.broadcasts());
        final String text = section("Summary", summary.medians(options.hasOverrides())) +
            section("Broadcast", broadcasts.deliveries()) +
            section("CPU time of broadcasts", broadcasts.cpu()) +
            section("Targets", Targets.table(results)) +
            section("Best windows", summary.windows()) +
            section("Medians and ranges", summary.ranges()) +
            section("Medians and ranges of broadcasts", new Summary(results.broadcasts()).ranges()) +
            section("CPU time and allocation per command", summary.costs()) +
            section("Disturbed runs", disturbances()) +
            section("Method", method() + "\n" + turns.table() + "\n" + settings());
        Files.writeString(options.out().resolve("report.md"), text);
        try (JsonGenerator json =
            new JsonFactory().createGenerator(Files.newBufferedWriter(options.out().resolve("results.jsonl"))))
        {
            json.setRootValueSeparator(null);
            for (final Result result : results.all())
            {
                write(json, result);
            }
        }
        return text;
    }

    /**
     * Writes the plots, and the latencies in nanoseconds as an HdrHistogram log. Each histogram in the log has a tag.
     * For example, {@code synod.latency-1.round-2} marks Synod's second run of the case that is plotted in {@code
     * latency-1.svg}.
     */
    void writePlots() throws IOException
    {
        try (PrintStream out =
            new PrintStream(options.out().resolve("latencies.hlog").toFile(), StandardCharsets.UTF_8))
        {
            final HistogramLogWriter writer = new HistogramLogWriter(out);
            writer.outputLegend();
            results.inTableOrder().forEach(result ->
            {
                final Histogram latencies = result.clients().latencies();
                latencies.setTag(format("%s.latency-%d.round-%d", result.spec().contender(),
                    results.cases().indexOf(result.row()) + 1, result.round()));
                writer.outputIntervalHistogram(0, result.row().load().seconds(), latencies);
            });
        }
        Plots.write(options.out(), results);
    }

    static String section(final String title, final String body)
    {
        return body.isEmpty() ? "" : "## " + title + "\n\n" + body + "\n";
    }

    private String disturbances()
    {
        return Stream.concat(
            results.inTableOrder().filter(each -> each.conditions().isDisturbed()).map(each -> format(
                "- round %d, %s, %s: %s\n", each.round(), each.spec().contender(), each.row().describe(),
                each.conditions().describe())),
            notes.stream().map(each -> "- " + each + "\n")).collect(Collectors.joining());
    }

    private String method()
    {
        final List<Result> all = results.all();
        final int rounds = all.stream().mapToInt(Result::round).max().orElse(0);
        return format("Synod %s; %s. Medians of up to %d alternating %s of %d s; %d members and %d %s. " +
            "A ratio is the geometric mean of the rounds' ratios, with its 95%% confidence interval. " +
            "Of %d measurements, %d were noisy, and %d began at the warm-up limit.\n\n`%s`\n",
            Release.NAME, Scenario.machine(), rounds, rounds == 1 ? "round" : "rounds", options.seconds,
            options.members, options.clients, options.clients == 1 ? "client" : "clients", all.size(),
            all.stream().filter(each -> !each.conditions().noise().isEmpty()).count(),
            all.stream().filter(each -> each.conditions().warmUp().isCutShort()).count(), command);
    }

    private String settings()
    {
        return results.inTableOrder().flatMap(result ->
        {
            final Build build = builds.get(results.contenders().indexOf(result.spec().contender()));
            final Profile profile = result.row().profile();
            return Stream.of(build.contender().settings(result.spec().setup()),
                "JVM flags " + build.describeFlags(options.jvmOptions(profile)))
                .map(line -> "- " + build.name() + ", " + profile.label + ": " + line + "\n");
        }).distinct().collect(Collectors.joining());
    }

    private void write(final JsonGenerator json, final Result result) throws IOException
    {
        final Load load = result.row().load();
        final Conditions conditions = result.conditions();
        json.writeStartObject();
        fields(json, "contender", result.spec().contender(), "round", result.round(), "load", load.kind().name());
        fields(json, "payload", load.payload(), "window", result.window(), "offeredPerSecond", load.rate());
        fields(json, "seconds", load.seconds(), "warmUpSeconds", Math.round(conditions.warmUp().seconds()));
        fields(json, "profile", result.row().profile().name(), "members", options.members, "clients", options.clients);
        fields(json, "forced", result.row().isForced(), "mtu", result.row().mtuLength(), "stopped", load.stopped());
        fields(json, "failOver", result.row().failOver().name(), "perSecond", result.rate());
        fields(json, "neverAcked", result.clients().neverAcked());
        fields(json, "longestGapUs", result.clients().longestGapNs() / 1e3);
        fields(json, "machinePauseUs", conditions.pauseNs() / 1e3, "stolen", conditions.stolen());
        fields(json, "membersCpuS", result.membersCpuNs() / 1e9, "clientsCpuS", result.clients().cpuNs() / 1e9);
        fields(json, "allocatedMostPerCommand", result.allocatedMostPerCommand());
        fields(json, "allocatedByOthersPerCommand", result.allocatedByOthersPerCommand());
        json.writeObjectFieldStart("us");
        for (final double percentile : PERCENTILES)
        {
            fields(json, percentile, result.micros(percentile));
        }
        json.writeEndObject();
        json.writeFieldName("recoveriesMs");
        json.writeArray(
            result.recoveriesNs().stream().mapToDouble(ns -> ns / 1e6).toArray(), 0, result.recoveriesNs().size());
        fields(json, "warmUpLimitReached", conditions.warmUp().isCutShort(), "otherPrograms", conditions.others());
        fields(json, "compiling", conditions.compiling(), "rateSpread", conditions.rateSpread());
        fields(json, "noisy", !conditions.noise().isEmpty());
        if (result.row().isBroadcast())
        {
            final Audience audience = result.row().audience();
            final Deliveries deliveries = result.deliveries();
            fields(json, "subscribers", audience.subscribers(), "subscriberProcesses", audience.processes());
            fields(json, "deliveryP50Us", deliveries.micros(50), "deliveryP99Us", deliveries.micros(99));
            fields(json, "lagUs", deliveries.lagNs() / 1e3, "replayedPerSecond", deliveries.replayRate());
        }
        json.writeArrayFieldStart("perCommand");
        for (final ProcessUse each : result.processes())
        {
            json.writeStartObject();
            fields(json, "role", each.role().name(), "userUs", result.perCommand(each.cpu().userNs()) / 1e3);
            fields(json, "systemUs", result.perCommand(each.cpu().systemNs()) / 1e3);
            fields(json, "allocated", result.perCommand(each.allocated()));
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
        json.writeRaw('\n');
    }

    static void fields(final JsonGenerator json, final Object... namesAndValues) throws IOException
    {
        for (int i = 0; i < namesAndValues.length; i += 2)
        {
            json.writeObjectField(namesAndValues[i].toString(), namesAndValues[i + 1]);
        }
    }
}
