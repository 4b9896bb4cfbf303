// SPDX-License-Identifier: Apache-2.0
package io.synod.etcd;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Dashboards for an etcd find their numbers here. {@link SideBySideTest} compares them with one. */
@Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("once")
class MetricsTest
{
    @TempDir
    private Path directory;

    static List<String> metrics(final int port) throws Exception
    {
        final HttpResponse<String> answer = HttpClient.newHttpClient().send(HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + port + "/metrics")).timeout(Duration.ofSeconds(20)).build(),
            HttpResponse.BodyHandlers.ofString());
        assertEquals("text/plain; version=0.0.4; charset=utf-8",
            answer.headers().firstValue("content-type").orElse(""));
        return answer.body().lines().toList();
    }

    @Test
    void theyTellWhatHasHappened() throws Exception
    {
        try (SynodServer synod = SynodServer.start(directory); Caller caller = new Caller(synod.port()))
        {
            caller.call("KV/Put key: \"a\"");
            caller.call("KV/Put key: \"b\"");
            caller.call("KV/Put key: \"\"");
            caller.call("KV/DeleteRange key: \"a\"");
            // The node tells its listeners of a new leader in the background.
            final long startNs = System.nanoTime();
            while (metrics(synod.port()).contains("etcd_server_leader_changes_seen_total 0"))
            {
                assertTrue(System.nanoTime() - startNs < Duration.ofSeconds(30).toNanos(), "no leader is counted");
            }
            final List<String> found = metrics(synod.port());
            final String put = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}";
            for (final String line : List.of(
                "etcd_server_has_leader 1",
                "etcd_server_is_leader 1",
                "etcd_server_leader_changes_seen_total 1",
                "etcd_debugging_mvcc_keys_total 1",
                "etcd_debugging_mvcc_current_revision 4",
                "grpc_server_started_total{" + put + " 3",
                "grpc_server_handled_total{grpc_code=\"OK\"," + put + " 2",
                "grpc_server_handled_total{grpc_code=\"InvalidArgument\"," + put + " 1"))
            {
                assertTrue(found.contains(line), () -> line + " is missing in\n" + String.join("\n", found));
            }
        }
    }

    /** Names, labels and types, without the values. */
    static Set<String> kinds(final List<String> metrics)
    {
        return metrics.stream().filter(line -> !line.startsWith("# HELP"))
            // An etcd counts calls of these only when there was one.
            .filter(line -> !line.contains("v3lockpb") && !line.contains("v3electionpb"))
            // Debian's etcd is older than this call.
            .filter(line -> !line.contains("\"Downgrade\""))
            .map(line -> line.startsWith("#") ? line : line.substring(0, line.lastIndexOf(' ')))
            .collect(Collectors.toSet());
    }
}
