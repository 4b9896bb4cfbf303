// SPDX-License-Identifier: Apache-2.0
package raffle;

import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.logging.Logger;

import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.LogOptions;
import io.synod.MachineContext;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.Versioned;
import io.synod.simulation.LogsSimulation;
import io.synod.simulation.Seeds;
import io.synod.simulation.Simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A simulation finds a raw state machine that depends on the order of {@code Map.of}. This package is outside
 * {@code io.synod}, as an application's is.
 */
@Tag("slow")
final class IterationOrderTest
{
    private static final Map<String, Integer> TICKETS = Map.of("ann", 1, "bob", 2);

    /** Answers with the first name. It has neither a digest nor a snapshot. */
    static class Draw implements ReplicatedStateMachine
    {
        Collection<String> names;

        Draw(final Collection<String> names)
        {
            this.names = names;
        }

        @Override
        public void onCommand(final Command command, final Reply reply)
        {
            final byte[] winner = (names.iterator().next() + command.sessionId()).getBytes(StandardCharsets.UTF_8);
            reply.reply(new UnsafeBuffer(winner), 0, winner.length);
        }
    }

    static final class UnorderedDraw extends Draw
    {
        UnorderedDraw()
        {
            super(TICKETS.keySet());
        }
    }

    static final class SortedDraw extends Draw
    {
        SortedDraw()
        {
            super(new TreeSet<>(TICKETS.keySet()));
        }
    }

    static final class MigratedDraw extends Draw implements Versioned
    {
        MigratedDraw()
        {
            super(List.of("nobody"));
        }

        @Override
        public int version()
        {
            return 1;
        }

        @Override
        public void onVersion(final int version)
        {
            // The names are the only difference between the versions.
        }

        @Override
        public void onUpgrade(final int version)
        {
            names = List.copyOf(TICKETS.keySet());
        }
    }

    private abstract static class DrawKind implements MachineKind
    {
        @Override
        public String name()
        {
            return "draw";
        }

        void run(final UnaryOperator<LogsSimulation> mode)
        {
            mode.apply(Simulation.ofLogs(this)).withoutFaults().log("a", LogOptions.defaults().withMachine(name()))
                .atStart(host -> host.logs().log("a").submitAsync(new byte[1])).run(Seeds.of(1));
        }
    }

    static final class UnorderedKind extends DrawKind
    {
        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new MigratedDraw();
        }
    }

    static final class SortedKind extends DrawKind
    {
        @Override
        public ReplicatedStateMachine create(final MachineContext context)
        {
            return new SortedDraw();
        }
    }

    /** Returns the simulation's warnings. */
    private static List<String> run(final Supplier<? extends Draw> machines)
    {
        return warningsOf(
            () -> Simulation.of(machines).clients(1, random -> new byte[1]).commands(3).run(Seeds.of(1)));
    }

    private static List<String> warningsOf(final Runnable simulation)
    {
        final List<String> warnings = new ArrayList<>();
        final Logger logger = Logger.getLogger(Simulation.class.getName());
        logger.setFilter(record -> !warnings.add(record.getMessage()));
        try
        {
            simulation.run();
        }
        finally
        {
            logger.setFilter(null);
        }
        return warnings;
    }

    private static void assertFound(final Supplier<? extends Draw> machines)
    {
        final String failure = assertThrows(AssertionError.class, () -> run(machines)).getMessage();
        assertTrue(failure.startsWith("the state machine is not deterministic: the outcome of") &&
            failure.contains("with seed 1 depends on the order of Set.of, Map.of"), failure);
    }

    @Test
    void aResponseThatDependsOnTheOrderIsFound()
    {
        assertFound(UnorderedDraw::new);
    }

    @Test
    void aMigrationThatDependsOnTheOrderIsFound()
    {
        assertFound(MigratedDraw::new);
    }

    @Test
    void aSimulationOfLogsChecksTheKindsOfTheApplication()
    {
        final String failure =
            assertThrows(AssertionError.class, () -> new UnorderedKind().run(UnaryOperator.identity())).getMessage();

        assertTrue(failure.contains("depends on the order of Set.of, Map.of"), failure);
        assertEquals(List.of(), warningsOf(() -> new SortedKind().run(LogsSimulation::withoutConsensus)));
    }

    @Test
    void aSortedCopyPasses()
    {
        assertEquals(List.of(), run(SortedDraw::new));
    }

    @Test
    void aSerializableFactoryCanPassArguments()
    {
        assertFound((Supplier<Draw> & Serializable)() -> new Draw(Set.of("ann", "bob")));
    }

    @Test
    void anyOtherFactoryWithArgumentsGetsAWarningWithTheRemedy()
    {
        final List<String> warnings = run(() -> new Draw(Set.of("ann", "bob")));
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains("(Supplier<Draw> & Serializable)"), warnings::toString);
    }
}
