// SPDX-License-Identifier: Apache-2.0
package io.synod.micrometer;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodNode;
import io.synod.testkit.LoopbackPorts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("once")
class SynodMetricsTest
{
    private static final int COMMANDS = 3;

    @TempDir
    private Path directory;

    private SynodNode start(final String name) throws Exception
    {
        final String members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];
        final SynodNode node = SynodNode.builder(0, members, directory.resolve(name)).start();
        assertTrue(node.awaitLeader(Duration.ofSeconds(30)));
        return node;
    }

    private static void append(final SynodNode node) throws Exception
    {
        for (int i = 0; i < COMMANDS; i++)
        {
            node.append("command".getBytes(UTF_8)).get();
        }
        // An acknowledgement leaves a moment before its command is counted. A status is made of the counts.
        assertEquals(COMMANDS, node.admin().leader(Duration.ofSeconds(30)).orElseThrow().commands);
    }

    /** Names with their types and labels, but without their values. Micrometer adds the longest time to each timer. */
    private static Set<String> series(final String page)
    {
        final String known = page.replaceAll("(?m)^# HELP .*\n# TYPE .*\n(?=# HELP|\\z)", "");
        return known.lines().filter(line -> line.startsWith("# TYPE synod_") || line.startsWith("synod_"))
            .filter(line -> !line.contains("_max"))
            .map(line -> line.startsWith("#") ? line : line.replaceFirst(" \\S+$", ""))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    private static double value(final String page, final String name)
    {
        return page.lines().filter(line -> line.startsWith(name + ' '))
            .mapToDouble(line -> Double.parseDouble(line.substring(name.length() + 1))).findFirst().orElse(Double.NaN);
    }

    @Test
    void aRegistryForPrometheusShowsAllThatTheNodeShows() throws Exception
    {
        final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (SynodNode node = start("node"); SynodMetrics metrics = new SynodMetrics(node))
        {
            metrics.bindTo(registry);
            append(node);
            while (value(registry.scrape(), "synod_command_seconds_count") < COMMANDS)
            {
                assertTrue(metrics.refresh());
            }

            final String told = node.metrics();
            final String shown = registry.scrape();
            assertEquals(String.join("\n", series(told)), String.join("\n", series(shown)));
            for (final String name : new String[] {"synod_commands_total", "synod_decided_sequence", "synod_role",
                "synod_command_seconds_count", "synod_command_seconds_bucket{le=\"10.0\"}"})
            {
                assertEquals(value(told, name), value(shown, name), name);
            }
            assertEquals(value(told, "synod_command_seconds_sum"), value(shown, "synod_command_seconds_sum"), 1e-6);
        }
    }

    @Test
    void metersHaveTheNamesAndUnitsOfMicrometer() throws Exception
    {
        final SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (SynodNode node = start("node"); SynodMetrics metrics = new SynodMetrics(node, Tags.of("log", "orders")))
        {
            metrics.bindTo(registry);
            append(node);
            assertTrue(metrics.refresh());

            assertEquals(COMMANDS, registry.get("synod.commands").tag("log", "orders").functionCounter().count());
            assertEquals("bytes", registry.get("synod.free").gauge().getId().getBaseUnit());
            assertEquals(1, registry.get("synod.elections").tag("cause", "no_leader").functionCounter().count());
            assertEquals(1, registry.get("synod.disk.force.histogram").tag("le", "0.01").gauges().size());
        }
    }

    @Test
    void theMetersOfAClosedNodeAreRemoved() throws Exception
    {
        final SimpleMeterRegistry registry = new SimpleMeterRegistry();
        final SynodMetrics metrics;
        final CountDownLatch isEmpty = new CountDownLatch(1);
        try (SynodNode node = start("node"))
        {
            metrics = new SynodMetrics(node);
            metrics.bindTo(registry);
            registry.config().onMeterRemoved(meter ->
            {
                if (registry.getMeters().isEmpty())
                {
                    isEmpty.countDown();
                }
            });
        }
        registry.getMeters().forEach(meter -> meter.measure().forEach(measurement -> measurement.getValue()));

        assertTrue(isEmpty.await(30, TimeUnit.SECONDS), () -> "left: " + registry.getMetersAsString());
        assertThrows(IllegalStateException.class, () -> metrics.bindTo(registry));
    }

    @Test
    void aNodeGoesOnWithoutItsRegistry() throws Exception
    {
        final SimpleMeterRegistry closed = new SimpleMeterRegistry();
        final SimpleMeterRegistry open = new SimpleMeterRegistry();
        try (SynodNode node = start("node"))
        {
            try (SynodMetrics metrics = new SynodMetrics(node))
            {
                metrics.bindTo(closed);
                metrics.bindTo(open);
                closed.close();
                append(node);
                assertTrue(metrics.refresh());
                assertEquals(COMMANDS, open.get("synod.commands").functionCounter().count());
            }
            assertEquals(0, open.getMeters().size());
        }
    }

    @Test
    void aRegistryWhoseFilterThrowsDoesNotDisturbOthers() throws Exception
    {
        final SimpleMeterRegistry strict = new SimpleMeterRegistry();
        final SimpleMeterRegistry open = new SimpleMeterRegistry();
        try (SynodNode node = start("node"); SynodMetrics metrics = new SynodMetrics(node))
        {
            metrics.bindTo(strict);
            metrics.bindTo(open);
            strict.clear();
            final MeterFilter filter = MeterFilter.replaceTagValues("cause", cause ->
            {
                throw new IllegalStateException("no cause is allowed here");
            });
            strict.config().meterFilter(filter);
            append(node);
            assertTrue(metrics.refresh());

            assertEquals(COMMANDS, open.get("synod.commands").functionCounter().count());
            final SimpleMeterRegistry late = new SimpleMeterRegistry();
            late.config().meterFilter(filter);
            assertThrows(IllegalStateException.class, () -> metrics.bindTo(late));
            assertEquals(0, late.getMeters().size());
        }
    }

    @Test
    void aNewNodeTakesTheMetersOfTheLastOne() throws Exception
    {
        final SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (SynodNode next = start("next"); SynodMetrics ofNext = new SynodMetrics(next))
        {
            try (SynodNode last = start("last"); SynodMetrics ofLast = new SynodMetrics(last))
            {
                ofLast.bindTo(registry);
                ofNext.bindTo(registry);
                append(next);
            }
            assertTrue(ofNext.refresh());

            assertEquals(COMMANDS, registry.get("synod.commands").functionCounter().count());
        }
    }
}
