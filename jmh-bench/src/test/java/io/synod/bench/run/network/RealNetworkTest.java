// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.run.network;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import io.synod.bench.network.Rig;
import io.synod.bench.network.Shape;
import io.synod.bench.network.Traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Members and clients as processes in the rig of {@code synod bench network}, with the kernel's routing and NAT. */
@Tag("slow")
@Tag("once")
@Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class RealNetworkTest
{
    private static final int ROUND_TRIP_MS = 80;
    private static final int LONG_COMMAND = 1_000_000;
    /** These take 5 s to cross the link, so a heartbeat that waited behind them would exceed the leader timeout. */
    private static final int IN_FLIGHT = 6;
    private static final Shape NARROW_AND_LOSSY = new Shape(ROUND_TRIP_MS, 1, 10, 0);
    /** The timeouts are long enough that a busy machine does not cause an election. */
    private static final Map<String, String> OPTIONS =
        Map.of("timing.leaderTimeout", "3s", "timing.diskStallLimit", "30s", "durability", "written");
    private static final List<String> SMALL_JVM = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void theLeaderSurvivesSaturationAndAClientSurvivesANewNatMapping() throws IOException
    {
        final Optional<String> obstacle = Rig.obstacle(List.of("nft"));
        assumeTrue(obstacle.isEmpty(), obstacle::get);
        try (Rig rig = Rig.create(directory);
            RigCluster cluster = new RigCluster(
                new RigHosts(rig, directory, SMALL_JVM), System.getProperty("java.class.path"), OPTIONS, 0))
        {
            cluster.start();
            saturate(rig, cluster);
            writeThroughNat(rig, cluster);
        }
    }

    private static void saturate(final Rig rig, final RigCluster cluster)
    {
        final int elections = cluster.elections();
        final Traffic before = rig.traffic();
        rig.shape(NARROW_AND_LOSSY);
        try (RigClient client = cluster.connect(Rig.NEAR))
        {
            client.write(LONG_COMMAND, IN_FLIGHT, 0);
            client.awaitMore(2);
            client.finish();
            cluster.awaitReplicated();

            assertEquals(elections, cluster.elections(), "elections");
            assertEquals(client.acknowledged(), cluster.ask(2, "decided"));
            assertTrue(rig.traffic().since(before).bytesTo(2) > client.acknowledged() * LONG_COMMAND);
        }
    }

    private static void writeThroughNat(final Rig rig, final RigCluster cluster)
    {
        final long decided = cluster.ask(0, "decided");
        rig.shape(Shape.of(ROUND_TRIP_MS, 0));
        rig.renewNat();
        try (RigClient client = cluster.connect(Rig.PRIVATE))
        {
            client.write(100, 1, 0);
            client.awaitMore(3);
            rig.renewNat();
            client.awaitMore(5);
            client.finish();
            cluster.awaitReplicated();

            assertTrue(rig.natMappings() > 0, "the NAT kept its mappings");
            assertTrue(client.mark().medianGapNs() >= TimeUnit.MILLISECONDS.toNanos(2 * ROUND_TRIP_MS), "no delay");
            assertEquals(decided + client.acknowledged(), cluster.ask(0, "decided"));
        }
    }
}
