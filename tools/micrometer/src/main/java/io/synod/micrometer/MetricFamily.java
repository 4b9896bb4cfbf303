// SPDX-License-Identifier: Apache-2.0
package io.synod.micrometer;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.micrometer.core.instrument.Tags;

/**
 * A metric of a node with its present samples, under its Prometheus name. The type is {@code gauge}, {@code counter} or
 * {@code histogram}.
 */
record MetricFamily(String name, String type, String help, List<Sample> samples)
{
    /** What the node tells of the whole process has other names in Micrometer, whose own binders add it. */
    private static final String OURS = "synod_";
    private static final Pattern HEAD = Pattern.compile("# HELP (\\S+) (.*)\n# TYPE \\S+ (\\S+)");
    private static final Pattern SAMPLE = Pattern.compile("(\\w+)(?:\\{(.*)})? (\\S+)");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
    /** Micrometer's registries add them again, each as its system wants to have them. */
    private static final Pattern UNIT = Pattern.compile("_(bytes|seconds)$");

    /** A value of a metric. The name is longer than that of the metric if that is a histogram. */
    record Sample(String name, Tags labels, double value)
    {
    }

    /** Reads what {@link io.synod.node.SynodNode#metrics} gives. */
    static List<MetricFamily> read(final String text)
    {
        final List<MetricFamily> families = new ArrayList<>();
        for (final String part : text.split("\n(?=# HELP )"))
        {
            final Matcher head = HEAD.matcher(part);
            if (head.lookingAt() && head.group(1).startsWith(OURS))
            {
                final List<Sample> samples = part.substring(head.end()).lines()
                    .filter(line -> !line.isEmpty()).map(MetricFamily::sample).toList();
                families.add(new MetricFamily(head.group(1), head.group(3), head.group(2), samples));
            }
        }
        return families;
    }

    private static Sample sample(final String line)
    {
        final Matcher sample = SAMPLE.matcher(line);
        if (!sample.matches())
        {
            throw new IllegalArgumentException("no metric: " + line);
        }
        Tags labels = Tags.empty();
        if (sample.group(2) != null)
        {
            final Matcher label = LABEL.matcher(sample.group(2));
            while (label.find())
            {
                labels = labels.and(label.group(1), label.group(2));
            }
        }
        return new Sample(sample.group(1), labels, Double.parseDouble(sample.group(3).replace("+Inf", "Infinity")));
    }

    /** As in {@code synod.free}. */
    String meterName()
    {
        return UNIT.matcher(name.replaceFirst("_total$", "")).replaceFirst("").replace('_', '.');
    }

    /** As in {@code bytes}; null for a plain number. */
    String baseUnit()
    {
        final Matcher unit = UNIT.matcher(name.replaceFirst("_total$", ""));
        return unit.find() ? unit.group(1) : null;
    }
}
