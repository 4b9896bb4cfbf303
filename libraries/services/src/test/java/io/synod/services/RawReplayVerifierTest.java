// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tally.Tally;

import io.synod.Consistency;
import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.OrderedLog;
import io.synod.ReplicatedStateMachine;
import io.synod.machines.MachineLog;
import io.synod.machines.MainMachine;
import io.synod.node.SynodClient;
import io.synod.node.SynodNode;
import io.synod.testing.LocalCluster;
import io.synod.testkit.LoopbackPorts;
import io.synod.testkit.Steady;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member refuses a raw state machine whose replay changes an acknowledged result, and runs any other. */
@Tag("slow")
class RawReplayVerifierTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final class Kind implements MachineKind
    {
        private volatile Tally.Digested newest;

        @Override
        public String name()
        {
            return "tally";
        }

        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            final Tally.Digested tally = new Tally.Digested(1, 1);
            context.onClose(tally::close);
            newest = tally;
            return tally;
        }

        @Override
        public boolean allowsTrial()
        {
            return true;
        }
    }

    private final String members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];

    @TempDir
    private Path directory;

    private SynodNode start(final long step)
    {
        return SynodNode.builder(0, members, directory).option("durability", "WRITTEN").option("segmentLength", "4m")
            .stateMachine(new MainMachine(new Tally(1)).add("tally", new Tally(step))).start();
    }

    private static long numberOf(final CompletableFuture<byte[]> answer) throws Exception
    {
        return ByteBuffer.wrap(answer.get(60, TimeUnit.SECONDS)).getLong();
    }

    private long totalAfterRestart(final long step) throws Exception
    {
        try (SynodNode node = start(step))
        {
            return numberOf(MachineLog.of(node, "tally").query(new byte[1], Consistency.LINEARIZABLE));
        }
    }

    @Test
    void changedCodeRunsOnlyOnceTheFileIsDeleted() throws Exception
    {
        try (SynodNode node = start(1))
        {
            assertEquals(1, numberOf(node.submit(new byte[1])));
            assertEquals(1, numberOf(MachineLog.of(node, "tally").submit(new byte[1])));
        }

        final Exception failure = assertThrows(Exception.class, () -> totalAfterRestart(5));
        assertTrue(failure.toString().contains("'tally' has replayed its log with other responses"), failure::toString);
        assertEquals(1, totalAfterRestart(1));

        Files.delete(directory.resolve("responses"));
        assertEquals(5, totalAfterRestart(5));
    }

    private static void add(final List<OrderedLog> logs, final long expectedTotal) throws Exception
    {
        for (final OrderedLog log : logs)
        {
            assertEquals(expectedTotal, numberOf(log.submit(new byte[1])));
        }
    }

    @Test
    void unchangedCodeRunsAfterRestartsInTheMainLogAndInANamedLog() throws Exception
    {
        try (LocalCluster cluster = Steady.of(LocalCluster.builder(3)::option).machineKind(new Kind())
            .stateMachineFactory(() -> new MainMachine(new Tally(1)).add("tally", new Tally.Digested(1, 1))).start())
        {
            final SynodClient client = cluster.newClient();
            client.logs().create("named", LogOptions.defaults().withMachine("tally")).get(60, TimeUnit.SECONDS);
            final List<OrderedLog> logs = List.of(client, MachineLog.of(client, "tally"), client.log("named"));
            long total = 0;
            add(logs, ++total);

            // Each member lags in turn, and the others have a majority only if those before it have come back.
            for (int memberId = 0; memberId < cluster.size(); memberId++)
            {
                cluster.node(memberId).close();
                add(logs, ++total);
                client.admin().takeSnapshot((memberId + 1) % cluster.size(), PATIENCE);
                add(logs, ++total);
                cluster.restart(memberId);
            }
            for (int memberId = 0; memberId < cluster.size(); memberId++)
            {
                cluster.stop(memberId);
            }
            for (int memberId = 0; memberId < cluster.size(); memberId++)
            {
                cluster.restart(memberId);
            }

            add(logs, ++total);
            for (final OrderedLog log : logs)
            {
                assertEquals(total, numberOf(log.query(new byte[1], Consistency.LINEARIZABLE)));
            }
            cluster.awaitLeader();
        }
    }

    @Test
    void aStateMachineIsNotReadAfterItsLogHasClosedIt() throws Exception
    {
        final Kind kind = new Kind();
        try (LocalCluster cluster = LocalCluster.builder(1).machineKind(kind).start())
        {
            final SynodClient client = cluster.newClient();
            client.logs().create("named", LogOptions.defaults().withMachine("tally")).get(60, TimeUnit.SECONDS);
            final OrderedLog log = client.log("named");
            final Path files = cluster.directory(0).resolve("logs").resolve(Integer.toString(log.logId()));
            add(List.of(log), 1);
            add(List.of(log), 2);
            assertTrue(Files.exists(files));

            client.logs().drop("named").get(60, TimeUnit.SECONDS);
            final long startNs = System.nanoTime();
            while (Files.exists(files))
            {
                assertTrue(System.nanoTime() - startNs < PATIENCE.toNanos(), "the replica is not deleted");
                YieldingIdleStrategy.INSTANCE.idle();
            }

            assertFalse(kind.newest.isReadAfterClose());
        }
    }
}
