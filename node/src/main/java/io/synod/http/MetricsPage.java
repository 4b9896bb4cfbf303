// SPDX-License-Identifier: Apache-2.0
package io.synod.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import io.synod.member.Histogram;

/** Numbers in the text format of Prometheus. */
public final class MetricsPage
{
    /** The content type that Prometheus expects. */
    public static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private static final Path PROCESS_STATUS = Path.of("/proc/self/status");
    private static final String RESIDENT = "VmRSS:";
    private static final double MILLIS = 1000;
    private static final double NANOS = 1_000_000_000;

    private final StringBuilder text = new StringBuilder();
    private String name;

    /** Begins a metric of a type that Prometheus knows, such as {@code gauge} or {@code counter}. */
    public MetricsPage begin(final String type, final String newName, final String help)
    {
        name = newName;
        text.append("# HELP ").append(name).append(' ').append(help).append("\n# TYPE ").append(name).append(' ')
            .append(type).append('\n');
        return this;
    }

    /** Adds a value of this metric, with labels as in {@code grpc_code="OK"}. */
    public MetricsPage add(final String labels, final Number value)
    {
        text.append(name).append('{').append(labels).append("} ").append(value).append('\n');
        return this;
    }

    /** Adds a value that may rise and fall. */
    public MetricsPage gauge(final String newName, final String help, final Number value)
    {
        return begin("gauge", newName, help).add(value);
    }

    /** Adds a value that only rises while the process lives. */
    public MetricsPage counter(final String newName, final String help, final Number value)
    {
        return begin("counter", newName, help).add(value);
    }

    /** Adds times to a metric of the type {@code histogram}. The labels end with a comma, or are empty. */
    public MetricsPage add(final String labels, final Histogram times)
    {
        long count = 0;
        for (int bucket = 0; bucket < Histogram.buckets(); bucket++)
        {
            count += times.count(bucket);
            final double limit = Histogram.limitSeconds(bucket);
            text.append(name).append("_bucket{").append(labels).append("le=\"")
                .append(Double.isInfinite(limit) ? "+Inf" : Double.toString(limit)).append("\"} ").append(count)
                .append('\n');
        }
        final String braces = labels.isEmpty() ? " " : "{" + labels.substring(0, labels.length() - 1) + "} ";
        text.append(name).append("_sum").append(braces).append(times.sumNs() / NANOS).append('\n')
            .append(name).append("_count").append(braces).append(count).append('\n');
        return this;
    }

    /** Adds what is known of this process. */
    public MetricsPage process()
    {
        final ProcessHandle.Info process = ProcessHandle.current().info();
        process.totalCpuDuration().ifPresent(time -> counter("process_cpu_seconds_total",
            "User and system CPU time of this process.", time.toMillis() / MILLIS));
        process.startInstant().ifPresent(time -> gauge("process_start_time_seconds",
            "Start time of this process, in seconds since the Unix epoch.", time.toEpochMilli() / MILLIS));
        try (Stream<String> lines = Files.exists(PROCESS_STATUS) ? Files.lines(PROCESS_STATUS) : Stream.empty())
        {
            lines.filter(line -> line.startsWith(RESIDENT)).findFirst().ifPresent(line -> gauge(
                "process_resident_memory_bytes", "Resident memory of this process.",
                Long.parseLong(line.replaceAll("[^0-9]", "")) << 10));
        }
        catch (final IOException ex)
        {
            // Only Linux has it.
            return this;
        }
        return this;
    }

    /** Adds the only value of this metric. */
    public MetricsPage add(final Number value)
    {
        text.append(name).append(' ').append(value).append('\n');
        return this;
    }

    @Override
    public String toString()
    {
        return text.toString();
    }
}
