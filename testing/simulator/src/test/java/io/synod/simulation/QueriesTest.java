// SPDX-License-Identifier: Apache-2.0
package io.synod.simulation;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.synod.ReplicatedStateMachine;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What machines do when they are asked: right, wrong, or nothing. */
@Tag("long-simulator")
class QueriesTest
{
    private static final int SEEDS = LongForm.count(20, 5000);

    /** Answers with the time that its own clock shows. */
    private static final class Clock extends Bank
    {
        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            reply(reply, (int)System.nanoTime());
        }
    }

    /** Throws for half of the accounts. */
    private static class Shy extends Bank
    {
        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            if (isRefused(query))
            {
                throw new IllegalArgumentException("I do not tell");
            }
            super.onQuery(query, reply);
        }

        boolean isRefused(final Query query)
        {
            return query.buffer().getByte(query.offset()) < ACCOUNTS / 2;
        }
    }

    /** Throws for each second query. */
    private static final class Moody extends Shy
    {
        private boolean isRefused;

        @Override
        boolean isRefused(final Query query)
        {
            isRefused = !isRefused;
            return isRefused;
        }
    }

    /** Finds a mistake of its own when it is asked. */
    private static final class Alarmed extends Bank
    {
        @Override
        public void onQuery(final Query query, final Reply reply)
        {
            throw new AssertionError("this cannot be");
        }
    }

    private static <B extends Bank> Simulation<B> asked(final Simulation<B> simulation)
    {
        return simulation.clients(2, Bank::randomTransfer).questions(2, Bank::randomQuery);
    }

    private static void assertFound(final Simulation<?> simulation, final String... parts)
    {
        final String message = assertThrows(AssertionError.class, () -> simulation.run(Seeds.first(5))).getMessage();
        for (final String part : parts)
        {
            assertTrue(message.contains(part), () -> "'" + part + "' is not in:\n" + message);
        }
    }

    @Test
    void allKindsOfQueriesAreAnswered()
    {
        asked(Simulation.of(Bank::new)).anyConsistency().run(TestSeeds.first(SEEDS));
    }

    @Test
    void answersOfAClockAreFound()
    {
        assertFound(asked(Simulation.of(Clock::new)),
            "instances in the same state ran the same query; their results differ");
    }

    @Test
    void aMachineMayThrowIfAllDo()
    {
        final List<String> lines = new ArrayList<>();
        asked(Simulation.of(Shy::new)).trace(lines::add).run(Seeds.first(5));
        assertTrue(lines.stream().anyMatch(line -> line.contains("will receive no result for ")));
    }

    @Test
    void anExceptionOfOneIsFound()
    {
        assertFound(asked(Simulation.of(Moody::new)), "ran the same query; their results differ",
            "throws java.lang.IllegalArgumentException: I do not tell");
    }

    @Test
    void anErrorIsFound()
    {
        assertFound(asked(Simulation.of(Alarmed::new)), "java.lang.AssertionError: this cannot be", "at query [");
    }

    @Test
    void aMachineWithoutAnswersIsNamed()
    {
        final ReplicatedStateMachine silent = (command, reply) ->
        {
            // Only queries matter here.
        };
        final String message = assertThrows(IllegalStateException.class, () -> Simulation.of(() -> silent)
            .clients(1, Bank::randomTransfer).questions(1, Bank::randomQuery).run(Seeds.first(1))).getMessage();
        assertTrue(message.contains("does not support them: implement onQuery"), message);
    }
}
