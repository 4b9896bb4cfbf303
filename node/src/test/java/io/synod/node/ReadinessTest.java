// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.journal.Durability;
import io.synod.testkit.Steady;
import io.synod.transport.client.MemberChange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** After a restart, {@code /readyz} passes only when any one other member may be stopped. */
@Tag("slow")
@Tag("once")
@Timeout(value = 3, threadMode = Timeout.ThreadMode.SEPARATE_THREAD, unit = TimeUnit.MINUTES)
final class ReadinessTest
{
    private static final Duration LONG = Duration.ofSeconds(30);

    @TempDir
    private Path directory;
    private final IdleStrategy idle = new SleepingMillisIdleStrategy(10);
    private final int[] ports = TestCluster.freePorts(4);
    private final SynodNode[] nodes = new SynodNode[3];
    /** Member 1 reaches member 2 only through this. While it is closed, it acts like an outdated DNS entry. */
    private PortMapping route;

    @AfterEach
    void stopAll()
    {
        CloseHelper.closeAll(nodes[0], nodes[1], nodes[2], route);
    }

    private void start(final int id)
    {
        final String members = TestCluster.membersOn(ports[0], ports[1], ports[id == 1 ? 3 : 2]);
        nodes[id] = Steady.of(SynodNode.builder(id, members, directory.resolve("member" + id))::option)
            .http("127.0.0.1:0")
            .durability(Durability.WRITTEN).option("segmentLength", "4m").start();
    }

    private void openRoute() throws IOException
    {
        route = new PortMapping(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports[3]),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), ports[2]));
    }

    private void awaitReady(final int id) throws Exception
    {
        awaitOk(id, "/readyz?exclude=redundancy");
    }

    private void awaitOk(final int id, final String path) throws Exception
    {
        final long deadlineNs = System.nanoTime() + TestCluster.DEADLINE_NS;
        for (String body = ""; !"ok\n".equals(body); body = MemberPagesTest.get(nodes[id], path).body())
        {
            assertTrue(System.nanoTime() - deadlineNs < 0, "member " + id + " is not ready: " + body);
            idle.idle();
        }
    }

    /** A busy machine can give the member another reason for a while, but it must never be ready. */
    private void awaitUnready(final int id, final String reason) throws Exception
    {
        final long deadlineNs = System.nanoTime() + TestCluster.DEADLINE_NS;
        String body = "";
        while (!body.startsWith(reason))
        {
            assertTrue(System.nanoTime() - deadlineNs < 0, "member " + id + " gives another reason: " + body);
            idle.idle();
            final HttpResponse<String> response = MemberPagesTest.get(nodes[id], "/readyz");
            body = response.body();
            assertEquals(503, response.statusCode(), body);
        }
    }

    @Test
    void aRestartedMemberWaitsForALinkToEachRunningVoterButNotForADeadOne() throws Exception
    {
        openRoute();
        IntStream.range(0, 3).forEach(this::start);
        for (int id = 0; id < 3; id++)
        {
            awaitReady(id);
        }
        try (ClusterAdmin admin = nodes[0].clientConfig().connectAdmin())
        {
            admin.change(MemberChange.TRANSFER, 0, LONG);
        }

        route.close();
        nodes[2].close();
        start(2);
        TestCluster.await("caught up", () -> MemberPagesTest.sampleOf(nodes[2].metrics(), "synod_caught_up") == 1);
        awaitUnready(2, "the member has no two-way link to member");
        awaitReady(1);
        openRoute();
        awaitReady(2);

        CloseHelper.closeAll(nodes);
        start(0);
        start(2);
        awaitReady(0);
        awaitReady(2);
        awaitUnready(0, "one more failure would stop the cluster, because member 1 is down");
        start(1);
        awaitOk(0, "/readyz");
    }
}
