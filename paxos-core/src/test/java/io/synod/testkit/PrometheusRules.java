// SPDX-License-Identifier: Apache-2.0
package io.synod.testkit;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Holds metrics to the rules of Prometheus: some of them here, and all by {@code promtool} if that is on the PATH. */
public final class PrometheusRules
{
    private static final Pattern SAMPLE = Pattern.compile(
        "([a-z][a-z0-9_]*)(\\{[a-z_]+=\"[^\"\\\\]*\"(?:,[a-z_]+=\"[^\"\\\\]*\")*\\})? (-?[0-9.]+(?:E-?[0-9]+)?)");
    private static final Pattern HISTOGRAM = Pattern.compile("_(bucket|sum|count)$");

    private PrometheusRules()
    {
    }

    /** Throws if a line breaks a rule. */
    public static void check(final String metrics) throws IOException
    {
        final Map<String, String> types = new HashMap<>();
        String helped = "";
        for (final String line : metrics.lines().toList())
        {
            final String[] words = line.split(" ", 4);
            if (line.startsWith("# HELP "))
            {
                hold(words.length == 4 && !words[3].isBlank(), "no help", line);
                helped = words[2];
            }
            else if (line.startsWith("# TYPE "))
            {
                hold(helped.equals(words[2]), "no help above", line);
                hold(types.put(words[2], words[3]) == null, "twice", line);
                hold("counter".equals(words[3]) == words[2].endsWith("_total"), "only counters are a total", line);
            }
            else
            {
                final Matcher sample = SAMPLE.matcher(line);
                hold(sample.matches(), "no sample", line);
                final String family = HISTOGRAM.matcher(sample.group(1)).replaceFirst("");
                hold(types.containsKey(sample.group(1)) || "histogram".equals(types.get(family)), "no type", line);
            }
        }
        if (hasPromtool())
        {
            promtool(metrics, "check", "metrics");
        }
    }

    private static void hold(final boolean holds, final String rule, final String line)
    {
        if (!holds)
        {
            throw new AssertionError(rule + ": " + line);
        }
    }

    /** Whether it is on the PATH. */
    public static boolean hasPromtool()
    {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .anyMatch(directory -> Files.isExecutable(Path.of(directory, "promtool")));
    }

    /** Runs {@code promtool}, and throws if it finds a mistake. */
    public static void promtool(final String input, final String... arguments) throws IOException
    {
        final Process process = new ProcessBuilder(Stream.concat(
            Stream.of("promtool"), Arrays.stream(arguments)).toList()).redirectErrorStream(true).start();
        try (var in = process.getOutputStream())
        {
            in.write(input.getBytes(UTF_8));
        }
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        hold(process.onExit().join().exitValue() == 0, "promtool", output);
    }
}
