// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The simulator for users: right machines pass, and mistakes are found soon and named well. */
@Tag("long-simulator")
@Tag("slow")
class SimulationTest
{
    private static final Seeds FEW = Seeds.first(5);
    private static final int RIGHT_SEEDS = LongForm.count(30, 5000);

    private static <B extends Bank> Simulation<B> simulationOf(final Supplier<B> banks)
    {
        return Simulation.of(banks)
            .clients(4, Bank::randomTransfer)
            .questions(1, Bank::randomQuery)
            .commands(60)
            .text(Bank::text);
    }

    private static String messageOf(final Simulation<?> simulation)
    {
        final String message = assertThrows(AssertionError.class, () -> simulation.run(FEW)).getMessage();
        return message;
    }

    private static void assertHas(final String message, final String... parts)
    {
        for (final String part : parts)
        {
            assertTrue(message.contains(part), () -> "'" + part + "' is not in:\n" + message);
        }
    }

    @Test
    void aRightBankPasses()
    {
        simulationOf(SlowBank::new).always(bank -> bank.total() == Bank.TOTAL).run(TestSeeds.first(RIGHT_SEEDS));
    }

    @Test
    void anyNumberOfMembersWillDo()
    {
        for (final int members : new int[]{ 1, 2, 5 })
        {
            simulationOf(Bank::new).members(members).commands(40).run(FEW);
        }
    }

    @Test
    void onSeveralThreadsTheFirstSeedIsReported()
    {
        final Simulation<?> simulation = simulationOf(Mistakes.Strict::new);
        final String message = messageOf(simulation);
        assertEquals(message, messageOf(simulation.parallel()));
    }

    @Test
    void withoutFaultsNothingFails()
    {
        final List<String> lines = new ArrayList<>();
        simulationOf(Bank::new).withoutFaults().trace(lines::add).run(FEW);
        assertEquals(
            List.of(), lines.stream().filter(line -> line.contains("FAULT") || line.contains("dies")).toList());
    }

    @Test
    void whoeverForgetsTheClientsIsToldSo()
    {
        final String message = assertThrows(
            IllegalStateException.class, () -> Simulation.of(Bank::new).run(FEW)).getMessage();
        assertHas(message, "clients(5, random -> ...)");
    }

    @Test
    void theSameSeedIsTheSameRun()
    {
        final List<String> first = new ArrayList<>();
        final List<String> second = new ArrayList<>();
        simulationOf(Bank::new).trace(first::add).run(Seeds.of(17));
        simulationOf(Bank::new).trace(second::add).run(Seeds.of(17));
        assertEquals(first, second);
        assertTrue(first.size() > 100, () -> first.size() + " lines");
    }

    @Test
    void aClockIsFound()
    {
        assertHas(messageOf(simulationOf(Mistakes.Clock::new)),
            "not deterministic", "their results differ", "Seeds.of(1)");
    }

    @Test
    void whatChangesBeforeACommandIsFound()
    {
        // At the next command, or at a query or snapshot before it.
        final String message = messageOf(simulationOf(Mistakes.Early::new));
        assertTrue(message.contains("their snapshots") || message.contains("not written deterministically"), message);
    }

    @Test
    void theOrderOfAHashMapIsFound()
    {
        // Between two members, or before and after a snapshot.
        assertHas(messageOf(simulationOf(Mistakes.HashOrder::new)), "differ");
    }

    @Test
    void aFieldThatSnapshotsForgetIsFound()
    {
        assertHas(messageOf(simulationOf(Mistakes.Forgetful::new)), "restored from a snapshot differs from the one");
    }

    @Test
    void aBrokenInvariantIsFound()
    {
        assertHas(messageOf(
            simulationOf(Mistakes.Generous::new).always("nobody is in debt", Mistakes.Generous::isSolvent)),
            "nobody is in debt", "on member", "of virtual time", ".trace().run(Seeds.of(1))");
    }

    @Test
    void anExceptionIsFound()
    {
        assertHas(messageOf(simulationOf(Mistakes.Strict::new)), "throws java.lang.IllegalArgumentException",
            "from and to are");
    }

    @Test
    void aForgottenOffsetIsFound()
    {
        assertHas(messageOf(simulationOf(Mistakes.FromStart::new)), "not deterministic");
        assertHas(messageOf(simulationOf(Mistakes.AskedFromStart::new)), "not deterministic", "the same query");
    }

    @Test
    void aBufferThatIsReadAfterItsCallIsFound()
    {
        assertHas(messageOf(simulationOf(Mistakes.Keeping::new)), "throws java.lang.IndexOutOfBoundsException");
    }

    @Test
    void aSnapshotThatLaterCommandsChangeIsFound()
    {
        assertHas(messageOf(simulationOf(Mistakes.Unfrozen::new)), "a snapshot reflects later commands");
    }

    @Test
    void aQueryThatChangesTheStateIsFound()
    {
        assertHas(messageOf(simulationOf(Mistakes.Curious::new)), "a query has changed the state");
    }

    @Test
    void aSnapshotThatIsNotReadToItsEndIsFound()
    {
        assertHas(messageOf(simulationOf(Mistakes.Hasty::new)), "bytes of the snapshot were not read");
    }
}
