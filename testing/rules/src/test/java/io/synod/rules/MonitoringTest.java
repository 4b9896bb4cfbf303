// SPDX-License-Identifier: Apache-2.0
package io.synod.rules;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.testkit.PrometheusRules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The alerts and the dashboard ask for what members tell. */
@Tag("once")
@Tag("slow")
final class MonitoringTest
{
    private static final Path FILES = SourceTree.root().resolve("dist/monitoring");
    private static final Path ALERTS = FILES.resolve("prometheus-alerts.yml");
    private static final Path TESTS = FILES.resolve("prometheus-alerts-test.yml");

    private static Set<String> find(final String pattern, final String text)
    {
        return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group)
            .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void everyMetricOfTheFilesExists(@TempDir final Path directory) throws Exception
    {
        final String address = "127.0.0.1:" + FreePorts.members(1).replaceFirst(".*:", "");
        try (SynodNode node = SynodNode.builder(0, FreePorts.members(1), directory).namedLogs().http(address).start())
        {
            final String told = HttpClient.newHttpClient().send(
                HttpRequest.newBuilder(URI.create("http://" + address + "/metrics")).build(),
                HttpResponse.BodyHandlers.ofString()).body();
            final Set<String> wanted = find("\\b(synod|process)_[a-z_]+",
                Files.readString(ALERTS) + Files.readString(FILES.resolve("grafana-dashboard.json")));
            // The gateway's TransactionBackupTest checks its metrics.
            wanted.removeIf(name -> name.startsWith("synod_kafka_"));
            wanted.removeIf(name -> told.contains("# TYPE " + name.replaceFirst("_bucket$", "") + ' '));
            assertEquals(Set.of(), wanted, "member " + node.setup().memberId() + " does not tell these");
        }
    }

    @Test
    void everyAlertHasATest() throws Exception
    {
        assertEquals(find("(?<=alert: )\\w+", Files.readString(ALERTS)),
            find("(?<=alertname=\")\\w+", Files.readString(TESTS)));
    }

    @Test
    void everyAlertLinksToASectionOfTheManual() throws Exception
    {
        for (final String alert : find("(?s)- alert: .*?(?=- alert: |\\z)", Files.readString(ALERTS)))
        {
            final Matcher link = Pattern.compile("runbook: \"?(docs/\\S+)#([\\w-]+)").matcher(alert);
            assertTrue(link.find(), "add a runbook to " + alert);
            assertTrue(find("(?m)^#+ .*", Files.readString(SourceTree.root().resolve(link.group(1)))).stream()
                .map(title -> title.toLowerCase(Locale.ROOT).replaceAll("^#+ |[^\\w -]", "").replace(' ', '-'))
                .anyMatch(link.group(2)::equals), "there is no section for " + link.group());
        }
    }

    @Test
    void everyAlertIsSeenToFire() throws Exception
    {
        assumeTrue(PrometheusRules.hasPromtool(), "needs promtool");
        PrometheusRules.promtool("", "check", "rules", ALERTS.toString());
        PrometheusRules.promtool("", "test", "rules", TESTS.toString());
    }
}
