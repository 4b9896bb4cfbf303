// SPDX-License-Identifier: Apache-2.0
package io.synod.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import bank.Bank;
import bank.Requests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.synod.Consistency;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.simulator.workload.VersionedHash;
import io.synod.testkit.LoopbackPorts;
import io.synod.transport.client.SnapshotOutcome;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Code that lacks a state machine which has state does not run, unless it says that the state may go. */
@Tag("slow")
final class LeftOutTest
{
    private static final long PATIENCE_S = 60;
    private static final byte[] TRANSFER = Requests.transfer(0, 1, 30);
    private static final String REMEDY = ".remove(\"savings\")";

    @TempDir
    private Path directory;
    private final String members = "0=127.0.0.1:" + LoopbackPorts.find(1)[0];

    private NodeBuilder member()
    {
        return SynodNode.builder(0, members, directory).option("durability", "WRITTEN").option("segmentLength", "4m");
    }

    private static StateMachines banks(final String... names)
    {
        final StateMachines machines = new StateMachines();
        for (final String name : names)
        {
            machines.add(name, new Bank());
        }
        return machines;
    }

    private static void assertRefused(final NodeBuilder member, final String remedy)
    {
        final String message = assertThrows(ConfigException.class, () -> member.start().close()).getMessage();
        assertTrue(message.contains(remedy), message);
    }

    private static long resultOf(final CompletableFuture<byte[]> answer) throws Exception
    {
        return Requests.number(answer.get(PATIENCE_S, TimeUnit.SECONDS));
    }

    @Test
    void aMachineWhoseStateIsOnlyInTheLogIsMissed() throws Exception
    {
        try (SynodNode node = member().stateMachine(banks("checking", "savings", "unused")).start())
        {
            assertEquals(70, resultOf(MachineLog.of(node, "savings").submit(TRANSFER)));
        }

        assertRefused(member().stateMachine(banks("checking")), REMEDY);
        assertRefused(member().stateMachine(banks("checking", "saving")), REMEDY);
        assertRefused(member().stateMachine(new Bank()), REMEDY);
        assertRefused(member(), "dropStateMachine=true");

        try (SynodNode node = member().stateMachine(banks("savings")).start())
        {
            assertEquals(70,
                resultOf(MachineLog.of(node, "savings").query(Requests.balance(0), Consistency.LINEARIZABLE)));
        }
        try (SynodNode node = member().stateMachine(banks("checking").remove("savings")).start())
        {
            assertEquals(70, resultOf(MachineLog.of(node, "checking").submit(TRANSFER)));
        }
    }

    @Test
    void theUnnamedMachineIsMissedAlsoIfOnlyASnapshotShowsIt() throws Exception
    {
        try (SynodNode node = member().stateMachineFactory(Bank::new).start())
        {
            assertEquals(70, resultOf(node.submit(TRANSFER)));
            assertEquals(SnapshotOutcome.WRITTEN,
                node.admin().takeSnapshot(0, Duration.ofSeconds(PATIENCE_S)).orElseThrow().outcome());
        }
        assertRefused(member().stateMachine(banks("checking")), "as the main one");

        Files.delete(directory.resolve("machines"));
        assertRefused(member(), "dropStateMachine=true");

        try (SynodNode node = member().option("dropStateMachine", "true").start())
        {
            assertEquals(2, node.append(TRANSFER).get(PATIENCE_S, TimeUnit.SECONDS));
        }
    }

    @Test
    void aNewMemberMissesAMachineWhoseVersionTheLogHasActivated() throws Exception
    {
        try (SynodNode node = member().stateMachine(banks("checking").add("savings", new VersionedHash(1))).start())
        {
            assertEquals(70, resultOf(MachineLog.of(node, "checking").submit(TRANSFER)));
        }
        Files.delete(directory.resolve("machines"));

        try (SynodNode node = member().stateMachine(banks("checking")).start())
        {
            final CompletableFuture<Throwable> fault = new CompletableFuture<>();
            node.onFault(() -> fault.complete(node.fault()));
            assertTrue(fault.get(PATIENCE_S, TimeUnit.SECONDS).getMessage().contains(REMEDY), fault::toString);
        }
        try (SynodNode node = member().stateMachine(banks("checking").remove("savings")).start())
        {
            assertEquals(40, resultOf(MachineLog.of(node, "checking").submit(TRANSFER)));
            assertNull(node.fault());
        }
    }

    @Test
    void aSnapshotRestoresOnlyIfEachMachineWithStateIsAddedOrRemoved() throws IOException
    {
        final TestHost host = new TestHost(banks("checking", "savings", "unused"));
        host.apply(MachineName.of("savings").address(TRANSFER), 0);
        final TestHost.Saved saved = host.save();

        final String message =
            assertThrows(SynodException.class, () -> new TestHost(banks("checking")).restore(saved)).getMessage();

        assertTrue(message.contains(REMEDY), message);
        new TestHost(banks("savings")).restore(saved);
        new TestHost(banks("checking").remove("savings")).restore(saved);
    }

    @Test
    void theCommandsOfARemovedMachineDoNotReachTheMainOne()
    {
        final int[] commands = {0};
        final ReplicatedStateMachine main = (command, reply) -> commands[0]++;
        final TestHost host = new TestHost(new MainMachine(main).remove("savings"));

        host.apply(MachineName.of("savings").address(TRANSFER), 0);
        host.apply(TRANSFER, 0);

        assertEquals(1, commands[0]);
    }

    @Test
    void aNameIsEitherAddedOrRemoved()
    {
        assertThrows(IllegalArgumentException.class, () -> banks("savings").remove("savings"));
        assertThrows(IllegalArgumentException.class, () -> banks().remove("savings").add("savings", new Bank()));
    }
}
