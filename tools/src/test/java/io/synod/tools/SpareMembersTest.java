// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.LogOptions;
import io.synod.NamedLogs;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.testkit.LoopbackPorts;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** While one more failure would stop a log, restarts wait, but probes that route traffic still pass. */
@Tag("slow")
@Tag("once")
final class SpareMembersTest
{
    private final HttpClient http = HttpClient.newHttpClient();
    private final String members = FreePorts.members(5);
    private final int[] ports = LoopbackPorts.find(5);
    private final SynodNode[] nodes = new SynodNode[5];

    @TempDir
    private Path directory;

    @AfterEach
    void stopAll()
    {
        CloseHelper.closeAll(nodes);
    }

    @Test
    void doctorAndReadinessReportTheLastMajorityOfANamedLogAndThenOfTheCluster()
    {
        Arrays.setAll(nodes, id -> Steady.of(SynodNode.builder(id, members, directory.resolve("member" + id))::option)
            .option("namedLogs", "true").option("segmentLength", "4m").http("127.0.0.1:" + ports[id]).start());
        final NamedLogs logs = nodes[0].logs();
        final List<Integer> replicas = logs.create("orders", LogOptions.defaults()).join().replicas();
        Processes.awaitReplicas(logs);
        final List<Integer> others = IntStream.range(0, 5).filter(id -> !replicas.contains(id)).boxed().toList();
        final int port = ports[others.get(0)];
        final String[] doctor = {"doctor", "--pause", "1ms", "--members", members};
        await(port, "/readyz", "curl", "200 ok");

        nodes[replicas.get(0)].close();
        final String cause = ", because member " + replicas.get(0) + " is down";
        await(port, "/readyz", "curl", "503 one more failure would stop named logs" + cause);
        Processes.awaitOutput(1, "one more failure would stop named logs (orders)" + cause, doctor);

        nodes[others.get(1)].close();
        await(port, "/readyz", "curl", "503 one more failure would stop the cluster");
        await(port, "/readyz?exclude=redundancy", "curl", "200 ok");
        await(port, "/readyz", "kube-probe/1.35", "200 ok");
        final String report = Processes.awaitOutput(1, "one more failure would stop the cluster", doctor).out();
        assertTrue(report.contains("'synod member remove "), report);
    }

    private void await(final int port, final String path, final String agent, final String expected)
    {
        final HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("User-Agent", agent).timeout(Duration.ofSeconds(20)).build();
        Processes.await(path + " returns " + expected, () -> http.sendAsync(request, BodyHandlers.ofString())
            .thenApply(response -> (response.statusCode() + " " + response.body()).startsWith(expected)).join());
    }
}
