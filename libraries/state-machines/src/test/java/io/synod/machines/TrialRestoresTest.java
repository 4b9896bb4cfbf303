// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.node.SynodNode;
import io.synod.store.Store;
import io.synod.store.StoreMachine;
import io.synod.testkit.LoopbackPorts;
import io.synod.transport.client.SnapshotOutcome;
import io.synod.tree.TreeMachine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A spare instance never gets a heap limit or a command, and Synod's own state machines must restore all the same. */
final class TrialRestoresTest
{
    private static final long PATIENCE_S = 30;

    @Test
    void severalMachinesNeedATrialIfOneOfThemDoes()
    {
        assertFalse(new MainMachine(new StoreMachine()).add("tree", new TreeMachine()).needsTrialRestore());
        assertTrue(new MainMachine(new StoreMachine()).add("alarm", new Alarm()).needsTrialRestore());
        assertTrue(new MainMachine(new Alarm()).add("tree", new TreeMachine()).needsTrialRestore());
    }

    @Test
    void aStoreWithOtherMachinesPassesItsTrial(@TempDir final Path directory) throws Exception
    {
        try (SynodNode node = SynodNode.builder(0, "0=127.0.0.1:" + LoopbackPorts.find(1)[0], directory)
            .option("durability", "WRITTEN").option("segmentLength", "4m")
            .stateMachineFactory(
            () -> new MainMachine(new StoreMachine()).add("tree", new TreeMachine()).add("alarm", new Alarm())).start();
            Store store = Store.on(node))
        {
            store.put("key", new byte[100]).get(PATIENCE_S, TimeUnit.SECONDS);
            MachineLog.of(node, "alarm").submit(Alarm.in(1, Long.MAX_VALUE / 4)).get(PATIENCE_S, TimeUnit.SECONDS);

            assertEquals(SnapshotOutcome.WRITTEN,
                node.admin().takeSnapshot(0, Duration.ofSeconds(PATIENCE_S)).orElseThrow().outcome());

            store.put("key", new byte[1]).get(PATIENCE_S, TimeUnit.SECONDS);
            assertTrue(node.metrics().contains("synod_alarm{kind=\"errors\"} 0"));
        }
    }
}
