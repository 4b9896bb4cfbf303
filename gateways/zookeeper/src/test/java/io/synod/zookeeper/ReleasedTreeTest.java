// SPDX-License-Identifier: Apache-2.0
package io.synod.zookeeper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.backup.Restore;
import io.synod.journal.Durability;
import io.synod.node.NodeBuilder;
import io.synod.node.NodeSetup;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.store.KeyRange;
import io.synod.store.Store;
import io.synod.testkit.ReleasedData;
import io.synod.testkit.Steady;
import io.synod.tree.TreeMachine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/**
 * The ZooKeeper tree and the etcd store that release 0.0.3 wrote open completely. {@code released/tree-0.0.3.zip} has
 * a backup, key files, and the directories of three members. Their cluster was itself restored from a backup, between
 * the creation of {@code /before} and {@code /after}.
 */
@Tag("releases")
@Tag("slow")
@Tag("once")
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReleasedTreeTest
{
    private static final int ITEMS = 200;
    /** ZooKeeper's client asks this list whether it contains null, which {@link List#of} rejects. */
    private static final List<ACL> OPEN =
        Collections.singletonList(new ACL(ZooDefs.Perms.ALL, new Id("world", "anyone")));
    private static final List<ACL> PRIVATE =
        List.of(new ACL(ZooDefs.Perms.ALL, new Id("digest", "owner:iMB/SsBMvf3UxIEfwB61nsj4SCM=")));
    private static final Map<String, Long> ZXIDS = Map.of("/before", 0x1_0000_0004L, "/after", 946743523707715587L);
    /** The store does not interpret etcd's users, so a test of that gateway reads these bytes. */
    private static final Path USERS = Path.of("../etcd").resolve(ReleasedData.file("users-0.0.3.bin"));

    @TempDir
    private Path directory;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    @BeforeEach
    void unpack() throws IOException
    {
        ReleasedData.unpack("tree-0.0.3.zip", directory);
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(resources);
    }

    @Test
    @EnabledIfSystemProperty(named = "synod.long", matches = "true")
    void everyMemberHasTheTreeAndTheStore() throws Exception
    {
        final String members = FreePorts.members(3);
        final int[] ports = new int[3];
        for (int id = 0; id < ports.length; id++)
        {
            ports[id] = start(member(id, members, Integer.toString(id)));
        }
        for (final int port : ports)
        {
            checkTree(connect(port));
        }
        checkStoreAndContinue(members, ports[0]);
    }

    @Test
    void theBackupIsRestored() throws Exception
    {
        final String members = FreePorts.members(1);
        final NodeBuilder member = member(0, members, "restored");
        final NodeSetup config = member.setup();
        Restore.restore(directory.resolve("backup.synod"), config.dataDirectory(), config.journalConfig(), Restore.ALL);
        final int port = start(member);
        checkTree(connect(port));
        checkStoreAndContinue(members, port);
    }

    private NodeBuilder member(final int id, final String members, final String name)
    {
        final NodeBuilder builder = SynodNode.builder(id, members, directory.resolve(name)).clusterName("released")
            .keys(directory.resolve("cluster.keys")).durability(Durability.WRITTEN);
        ReleasedData.MAIN_LOG_OPTIONS.forEach(builder::option);
        return Steady.of(builder::option);
    }

    /** Returns the port of the member's gateway, whose clock stands so that a slow machine disconnects no client. */
    private int start(final NodeBuilder member) throws IOException
    {
        final TreeMachine tree = new TreeMachine();
        final SynodNode node = own(member.stateMachine(ZooKeeperGateway.host(tree)).start());
        final GatewayConfig config = GatewayConfig.listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .withSuperDigest(SynodServer.SUPER_DIGEST).withClock(() -> 1).withOpen(true);
        return own(ZooKeeperGateway.start(config, node, tree)).port();
    }

    private ZooKeeper connect(final int port) throws IOException
    {
        ServerProcess.awaitServing(port);
        return own(new ZooKeeper("127.0.0.1:" + port, 30_000, event -> {}));
    }

    private <T extends AutoCloseable> T own(final T resource)
    {
        resources.push(resource);
        return resource;
    }

    private static void checkTree(final ZooKeeper client) throws Exception
    {
        assertThrows(KeeperException.NoAuthException.class, () -> client.getData("/before/private", false, null));
        client.addAuthInfo("digest", "super:test".getBytes(StandardCharsets.UTF_8));
        final Map<String, List<Object>> expected = new TreeMap<>();
        ZXIDS.forEach((root, zxid) ->
        {
            expected.put(root, List.of("", OPEN, zxid, 0));
            expected.put(root + "/queue", List.of("", OPEN, zxid + 1, 0));
            for (int i = 0; i < ITEMS; i++)
            {
                expected.put(root + "/queue/item-0000000" + Integer.toString(1000 + i).substring(1),
                    List.of(Integer.toString(i).repeat(20), OPEN, zxid + 2 + i, 0));
            }
            expected.put(root + "/private", List.of("changed", PRIVATE, zxid + 2 + ITEMS, 1));
        });
        final Map<String, List<Object>> found = new TreeMap<>();
        for (final String path : ZKUtil.listSubTreeBFS(client, "/"))
        {
            if (!"/".equals(path) && !path.startsWith("/zookeeper"))
            {
                final Stat stat = new Stat();
                found.put(path, List.of(new String(client.getData(path, false, stat), StandardCharsets.UTF_8),
                    client.getACL(path, stat), stat.getCzxid(), stat.getVersion()));
            }
        }
        assertEquals(expected, found);
    }

    /** Reads the store with the credentials that the release has issued. */
    private void checkStoreAndContinue(final String members, final int port) throws Exception
    {
        final SynodClient client =
            own(SynodClient.builder(members).clusterName("released").keys(directory.resolve("billing.keys")).connect());
        final Store store = own(Store.on(client));
        assertEquals(List.of("app/a=one at 1798267704861334", "before=restore at 2"), store.list(KeyRange.all()).get()
            .stream().map(entry -> entry.key() + "=" + entry.text() + " at " + entry.revision()).toList());
        final SynodClient admin =
            own(SynodClient.builder(members).clusterName("released").keys(directory.resolve("cluster.keys")).connect());
        assertArrayEquals(withoutVersion(Files.readAllBytes(USERS)),
            withoutVersion(own(Store.on(admin)).users(new byte[0], Consistency.LINEARIZABLE).get()));
        assertEquals("/after/queue/item-0000000200", connect(port).create(
            "/after/queue/item-", new byte[0], OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
    }

    /** A restore raises the version, which comes first. */
    private static byte[] withoutVersion(final byte[] users)
    {
        return Arrays.copyOfRange(users, Long.BYTES, users.length);
    }
}
