// SPDX-License-Identifier: Apache-2.0
package io.synod.tools;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.backup.Restore;
import io.synod.node.NodeBuilder;
import io.synod.node.NodeSetup;
import io.synod.node.SynodNode;
import io.synod.processes.FreePorts;
import io.synod.store.KeyRange;
import io.synod.store.KeyValue;
import io.synod.store.Op;
import io.synod.store.Store;
import io.synod.store.StoreMachine;
import io.synod.testkit.LoopbackPorts;
import io.synod.testkit.ReleasedData;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The store that release 0.0.2 wrote opens completely. {@code released/store-0.0.2.zip} has a backup, and the
 * directories of three members with snapshots, after member 1 was replaced. The replacement has recorded the members'
 * addresses, so this test needs their ports, and runs alone.
 */
@Tag("releases")
@Tag("alone")
@Tag("slow")
@Tag("once")
@Timeout(value = 3, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ReleasedStoreTest
{
    private static final List<Integer> PORTS = List.of(21466, 22466, 23466);
    private static final long LEASE = 64;

    @TempDir
    private Path directory;
    private final List<SynodNode> nodes = new ArrayList<>();

    @BeforeEach
    void unpack() throws IOException
    {
        ReleasedData.unpack("store-0.0.2.zip", directory);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(nodes);
    }

    @Test
    void everyMemberHasAllKeysWithTheirHistoryAndLease() throws Exception
    {
        PORTS.forEach(port ->
            assertTrue(LoopbackPorts.isFree(InetAddress.getLoopbackAddress(), port), "needs the free port " + port));
        final String members = "0=127.0.0.1:%s,1=127.0.0.1:%s,2=127.0.0.1:%s".formatted(PORTS.toArray());
        for (int id = 0; id < PORTS.size(); id++)
        {
            nodes.add(member(id, members, Integer.toString(id)).start());
        }
        for (final SynodNode node : nodes)
        {
            assertTrue(node.awaitTakingPart(Duration.ofMinutes(1)));
            try (Store store = Store.on(node))
            {
                checkKeys(store);
                assertEquals("version 1", store.read(Op.get("history").atRevision(62),
                    Consistency.LINEARIZABLE).get().keys().get(0).text());
            }
        }
        try (Store store = Store.on(nodes.get(0)))
        {
            assertEquals(106, store.put("next", new byte[1]).get());
        }
    }

    @Test
    void theBackupIsRestored() throws Exception
    {
        final NodeBuilder member = member(0, FreePorts.members(1), "restored");
        final NodeSetup config = member.setup();
        Restore.restore(directory.resolve("backup.synod"), config.dataDirectory(), config.journalConfig(), Restore.ALL);
        nodes.add(member.start());
        try (Store store = Store.on(nodes.get(0)))
        {
            checkKeys(store);
        }
    }

    private NodeBuilder member(final int id, final String members, final String name)
    {
        final NodeBuilder builder = SynodNode.builder(id, members, directory.resolve(name)).clusterName("released")
            .stateMachine(new StoreMachine());
        ReleasedData.MAIN_LOG_OPTIONS.forEach(builder::option);
        return Steady.of(builder::option);
    }

    private static void checkKeys(final Store store) throws Exception
    {
        final List<List<Object>> expected = new ArrayList<>();
        for (int i = 0; i < 600; i++)
        {
            final long revision = 2L + i / 10;
            expected.add(List.of("data/" + Integer.toString(10_000 + i).substring(1),
                "value " + i + " " + "x".repeat(3000), revision, revision, 1L, 0L));
        }
        expected.add(List.of("history", "version 3", 62L, 64L, 3L, 0L));
        expected.add(List.of("last", "40", 66L, 105L, 40L, 0L));
        expected.add(List.of("leased", "yes", 65L, 65L, 1L, LEASE));
        assertEquals(expected, store.list(KeyRange.all()).get().stream().map(ReleasedStoreTest::fieldsOf).toList());
        assertEquals(List.of("leased"), store.leaseTable().status(LEASE).get().keys().stream()
            .map(key -> new String(key, StandardCharsets.UTF_8)).toList());
    }

    private static List<Object> fieldsOf(final KeyValue entry)
    {
        return List.of(entry.key(), entry.text(), entry.created(), entry.revision(), entry.version(), entry.lease());
    }
}
