// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.ReplicatedStateMachine;
import io.synod.Start;
import io.synod.StateTable;
import io.synod.Subscription;
import io.synod.transport.keys.KeyFile;
import io.synod.transport.keys.Keys;
import io.synod.transport.keys.PageToken;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A running member reveals names only with a token, and its status page only under known host names. */
@Tag("slow")
@Tag("once")
@Timeout(value = 2, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class PageNamesTest
{
    @TempDir
    private Path directory;

    /** Shows one lock. */
    record Locks(String name) implements ReplicatedStateMachine
    {
        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            // The state never changes.
        }

        @Override
        public List<StateTable> tables()
        {
            return List.of(new StateTable("Locks", List.of("Name", "Lease"), List.of(List.of(name, "7f")), ""));
        }
    }

    /** Appends three commands, of which the subscription reads the first. */
    static void leaveSubscriptionBehind(final SynodNode node, final String name) throws Exception
    {
        for (int i = 0; i < 3; i++)
        {
            node.append(new byte[1]).get(30, TimeUnit.SECONDS);
        }
        final long[] read = new long[1];
        try (Subscription subscription =
            node.subscribe(name, Start.beginning(), (sequence, timeNs, session, buffer, offset, length) ->
            read[0] = sequence))
        {
            TestCluster.await("the first command", () -> subscription.poll(1) >= 0 && read[0] == 1);
        }
    }

    private static String get(final SynodNode node, final String path, final String header)
    {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort()))
        {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\n" + header + "\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    private NodeBuilder builder()
    {
        return SynodNode.builder(0, TestCluster.membersOn(TestCluster.freePorts(1)), directory.resolve("0"))
            .http("127.0.0.1:0");
    }

    @Test
    void withCredentialsTheStatusNeedsAToken() throws Exception
    {
        final Path keys = directory.resolve("cluster.keys");
        KeyFile.write(keys, Keys.create());
        final Instant expiry = Instant.now().plusSeconds(600);
        final String valid = "Authorization: Bearer " + PageToken.create(KeyFile.read(keys), expiry);
        try (SynodNode node = builder().keys(keys).stateMachine(new Locks("payroll")).start())
        {
            leaveSubscriptionBehind(node, "billing");
            TestCluster.await("the names", () -> Stream.of("payroll", "{\"name\":\"billing\",\"next\":2,\"lag\":2,")
                .allMatch(get(node, "/cluster.json", valid)::contains));

            for (final String header : List.of("Host: localhost", "Authorization: Basic YTpi",
                "Authorization: Bearer " + PageToken.create(Keys.create(), expiry)))
            {
                final String state = get(node, "/cluster.json", header);
                assertTrue(state.startsWith("HTTP/1.1 401 ") && state.endsWith("\"changes\":[],\"tables\":[]}"), state);
                assertFalse(state.contains("payroll") || state.contains("billing") || state.contains("members"), state);
            }
            Stream.of("/", "/metrics", "/livez").forEach(path ->
                assertTrue(get(node, path, "Host: localhost").startsWith("HTTP/1.1 200 "), path));
        }
    }

    @Test
    void anUnknownHostGetsProbesAndMetricsButNoStatusPage()
    {
        try (SynodNode node = builder().option("keys", "").httpHosts("status.example.org").start())
        {
            for (final String path : List.of("/", "/cluster.json"))
            {
                final String rejected = get(node, path, "Host: rebound.example:9190");
                assertTrue(rejected.startsWith("HTTP/1.1 403 ") && rejected.contains("httpHosts"), rejected);
                assertTrue(get(node, path, "Host: status.example.org").startsWith("HTTP/1.1 200 "));
            }
            for (final String path : List.of("/livez", "/readyz", "/metrics"))
            {
                TestCluster.await(path, () ->
                    get(node, path, "Host: synod.prod.svc.cluster.local:9190").startsWith("HTTP/1.1 200 "));
            }
        }
    }
}
