// SPDX-License-Identifier: Apache-2.0
package io.synod.node;

import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Start;
import io.synod.Subscription;
import io.synod.backup.BackupWriter;
import io.synod.backup.Restore;
import io.synod.retention.Survivor;
import io.synod.testkit.ReleasedData;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Data that a release has stored opens whole. The file {@code released/cluster.zip} has the directories of three
 * members whose processes were killed after 3,003 commands, mostly lines of a text.
 */
@Tag("releases")
class ReleasedDirectoryTest
{
    private static final int COMMANDS = 3_003;
    private static final String SHA_256 = "4ce58dbba2cfdfc15d21ecbaca68577303bb3a356344bbfe4dfa63d5fefdaf96";

    @TempDir
    private Path directory;

    @Test
    void everyMemberOfTheReleasedClusterHasAllItsCommands() throws Exception
    {
        ReleasedData.unpack("cluster.zip", directory);
        final String members = TestCluster.membersOn(TestCluster.freePorts(3));
        final List<SynodNode> nodes = new ArrayList<>();
        try
        {
            for (int memberId = 0; memberId < 3; memberId++)
            {
                nodes.add(Nodes.start(config(memberId, members)));
            }
            for (final SynodNode node : nodes)
            {
                assertTrue(node.awaitTakingPart(Duration.ofSeconds(30)), "takes part");
                assertEquals(SHA_256, digest(node));
            }
            assertEquals(COMMANDS + 1, nodes.get(0).append(new byte[1]).get(30, TimeUnit.SECONDS));
        }
        finally
        {
            CloseHelper.closeAll(nodes);
        }
    }

    /** Its journal hardly says what is decided. */
    @Test
    void oneMemberOfTheReleasedClusterIsEnoughForANewOne() throws Exception
    {
        ReleasedData.unpack("cluster.zip", directory);
        final Path file = directory.resolve("left");
        long most = 0;
        for (int memberId = 0; memberId < 3 && most < COMMANDS; memberId++)
        {
            try (Survivor survivor = Survivor.open(directory.resolve(Integer.toString(memberId)));
                BackupWriter writer = BackupWriter.create(file, true))
            {
                survivor.copy(writer);
                most = writer.finish().lastSequence();
                assertTrue(most >= COMMANDS - 1, "the last command had not come to all when they were killed: " + most);
            }
        }
        final NodeSetup config = config(7, "7=127.0.0.1:" + TestCluster.freePorts(1)[0]);
        Restore.restore(file, config.dataDirectory(), config.journalConfig(), Restore.ALL);
        try (SynodNode node = Nodes.start(config))
        {
            assertTrue(node.awaitLeader(Duration.ofSeconds(30)));
            assertEquals(SHA_256, digest(node));
        }
    }

    /** As the members were started then. */
    private NodeSetup config(final int memberId, final String members)
    {
        final Properties properties = new Properties();
        properties.setProperty("memberId", Integer.toString(memberId));
        properties.setProperty("members", members);
        properties.setProperty("dataDirectory", directory.resolve(Integer.toString(memberId)).toString());
        properties.setProperty("clusterName", "released");
        properties.setProperty("segmentLength", "256k");
        properties.setProperty("limits.maxBatchLength", "64k");
        properties.setProperty("limits.maxCommandLength", "32k");
        properties.setProperty("limits.windowBytes", "128k");
        properties.setProperty("transport.peerTermLength", "1m");
        return NodeSetup.load(properties);
    }

    private static String digest(final SynodNode node) throws Exception
    {
        final MessageDigest sha = MessageDigest.getInstance("SHA-256");
        try (Subscription subscription =
            node.subscribe(Start.beginning(), (sequence, timeNs, sessionId, buffer, offset, length) ->
        {
            final byte[] line = new byte[length + 1];
            buffer.getBytes(offset, line, 0, length);
            line[length] = '\n';
            sha.update(line);
        }))
        {
            final long deadlineNs = System.nanoTime() + TestCluster.DEADLINE_NS;
            while (subscription.nextSequence() <= COMMANDS && System.nanoTime() - deadlineNs < 0)
            {
                subscription.poll(COMMANDS + 1 - (int)subscription.nextSequence());
            }
            assertEquals(COMMANDS + 1, subscription.nextSequence());
        }
        return HexFormat.of().formatHex(sha.digest());
    }
}
