// SPDX-License-Identifier: Apache-2.0
package io.synod.services;

import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.synod.ReplicatedStateMachine;
import io.synod.StateLimit;
import io.synod.machines.MainMachine;
import io.synod.machines.StateMachines;
import io.synod.node.NodeBuilder;
import io.synod.node.SynodNode;
import io.synod.protocol.ConfigException;
import io.synod.store.StoreMachine;
import io.synod.testkit.LoopbackPorts;
import io.synod.tree.TreeMachine;

import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A member with credentials does not run a wrapper that hides a state machine's check of the clients' rights. */
@Tag("slow")
final class WrappedLimitTest
{
    private static final String SECRET = "uQ3mZk8Vx1Rb7TnY5cWd2LpH9sJf4GaE";

    private record Wrapper(ReplicatedStateMachine inner, boolean forwardsLimit) implements ReplicatedStateMachine
    {
        @Override
        public void onStart(final Timers timers)
        {
            inner.onStart(timers);
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            inner.onCommand(command, reply);
        }

        @Override
        public StateLimit limit()
        {
            return forwardsLimit ? inner.limit() : null;
        }
    }

    @TempDir
    private Path directory;

    private static ReplicatedStateMachine service()
    {
        return Service.of(ReplayVerifierTest.Bank.class, ReplayVerifierTest.Cheap::new);
    }

    private NodeBuilder member(final ReplicatedStateMachine machine)
    {
        return SynodNode.builder(0, "0=127.0.0.1:" + LoopbackPorts.find(1)[0], directory).stateMachine(machine)
            .option("durability", "WRITTEN").option("segmentLength", "4m");
    }

    static Stream<ReplicatedStateMachine> hidden()
    {
        return Stream.of(
            new Wrapper(new StoreMachine(), false),
            new Wrapper(new StateMachines().add("tree", new TreeMachine()), false),
            new StateMachines().add("bank", new Wrapper(service(), false)));
    }

    @ParameterizedTest
    @MethodSource("hidden")
    void aHiddenLimitIsRefused(final ReplicatedStateMachine machine)
    {
        final NodeBuilder member = member(machine).option("secret", SECRET);
        final String message = assertThrows(ConfigException.class, () -> member.start().close()).getMessage();
        assertTrue(message.contains("override limit()"), message);
    }

    @Test
    void aForwardedLimitRuns()
    {
        final MainMachine all = new MainMachine(new StoreMachine()).add("tree", new TreeMachine()).add("b", service());
        try (SynodNode node = member(new Wrapper(all, true)).option("secret", SECRET).start())
        {
            assertNull(node.fault());
        }
    }

    @Test
    void withoutCredentialsThereAreNoRightsToCheck()
    {
        try (SynodNode node = member(new Wrapper(new StoreMachine(), false)).start())
        {
            assertNull(node.fault());
        }
    }
}
