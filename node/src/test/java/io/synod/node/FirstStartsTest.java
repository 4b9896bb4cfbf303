// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.protocol.ConfigException;
import io.synod.transport.client.MemberChange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clusters that begin without some of their members, and members that must not begin one. */
@Tag("slow")
final class FirstStartsTest
{
    @TempDir
    private Path directory;

    private final String members = TestCluster.membersOn(TestCluster.freePorts(3));
    private final Map<Integer, SynodNode> nodes = new HashMap<>();

    @AfterEach
    void closeAll()
    {
        CloseHelper.quietCloseAll(nodes.values());
    }

    private NodeSetup setup(final int id, final String others)
    {
        return TestCluster.steady(Setups.of(id, others, directory.resolve("m" + id)));
    }

    private static long votersAt(final ClusterAdmin admin)
    {
        return Statuses.of(admin).get(0).voters;
    }

    @Test
    void majorityBeginsAndTheThirdGetsItsPlaceWhenItComes() throws Exception
    {
        nodes.put(0, Nodes.start(setup(0, members).with(NodeOptions.START_BY_MAJORITY, true)));
        nodes.put(1, Nodes.start(setup(1, members)));
        assertTrue(nodes.get(1).awaitTakingPart(Duration.ofSeconds(30)));
        assertEquals(1, nodes.get(1).append("early".getBytes(StandardCharsets.UTF_8)).get(30, TimeUnit.SECONDS));

        nodes.put(2, Nodes.start(setup(2, members)));
        assertTrue(nodes.get(2).awaitTakingPart(Duration.ofSeconds(30)));
        try (ClusterAdmin admin = SynodClient.builder(members).connectAdmin())
        {
            TestCluster.await("a vote for the third", () -> votersAt(admin) == 0b111);
        }
        nodes.remove(1).close();
        assertEquals(2, nodes.get(2).append("with it".getBytes(StandardCharsets.UTF_8)).get(30, TimeUnit.SECONDS));
    }

    /** It was started alone, and its options still say so. */
    @Test
    void memberOfAGrownClusterThatLostItsDirectoryBeginsNoOther() throws Exception
    {
        final String alone = members.substring(0, members.indexOf(','));
        nodes.put(0, Nodes.start(setup(0, alone)));
        nodes.put(1, Nodes.start(setup(1, members).with(NodeOptions.JOIN, true)));
        try (ClusterAdmin operator = SynodClient.builder(members).connectAdmin())
        {
            assertEquals(
                MemberChangeResult.DONE, MembersComeAndGoTest.changeOnceAsked(operator, MemberChange.ADMIT, 1));
        }
        assertTrue(nodes.get(1).awaitTakingPart(Duration.ofSeconds(30)));
        nodes.remove(0).close();
        IoUtil.delete(directory.resolve("m0").toFile(), false);

        // The other member may stall for longer than a member listens by default.
        final SynodNode wiped = Nodes.start(setup(0, alone).withListening(TestCluster.DEADLINE_NS));
        nodes.put(0, wiped);
        TestCluster.await("a refusal", () -> wiped.fault() != null);
        assertInstanceOf(ConfigException.class, wiped.fault());
        assertTrue(wiped.fault().getMessage().contains("is contacting member 0"), wiped.fault().getMessage());
    }
}
