// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.synod.linearizability.Register.Request;
import io.synod.testkit.LongForm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("long-simulator")
@Tag("once")
class LinearizabilityTest
{
    private static final int SMALL_HISTORIES =
        Integer.getInteger("synod.seeds", LongForm.count(1_000, 100_000));

    private final List<Operation<Request, Integer>> history = new ArrayList<>();

    @Test
    void findsTheOrderOfOperationsThatOverlap()
    {
        add(1, 0, 10, Register.write(1), null);
        add(2, 1, 9, Register.write(2), null);
        add(3, 2, 4, Register.read(), 2);
        add(3, 5, 8, Register.read(), 1);
        add(4, 11, 12, Register.replace(1, 3), 1);

        assertTrue(check().isLinearizable());
    }

    @Test
    void refusesAnOldValueAndSaysWhy()
    {
        add(1, 0, 1, Register.write(1), null);
        add(2, 2, 3, Register.write(2), null);
        add(1, 4, 9, Register.write(3), null);
        add(3, 4, 5, Register.read(), 1);

        final Verdict<Request, Integer> verdict = check();
        assertFalse(verdict.isLinearizable());
        assertEquals(List.of(history.get(1), history.get(3)), verdict.unexplained());
        assertEquals("""
            Not linearizable: no order explains these 2 operations, regardless of the other 2:
              client 2: write 2 -> null, from 2 to 3
              client 3: read -> 1, from 4 to 5
            The state before was 0""", verdict.description());
    }

    @Test
    void letsAnOperationWithoutAnswerHappenLateOrNever()
    {
        history.add(Operation.withoutAnswer(1, 0, Register.write(1)));
        add(2, 1, 2, Register.read(), 0);
        add(2, 3, 4, Register.read(), 1);
        assertTrue(check().isLinearizable());

        add(2, 5, 6, Register.write(2), null);
        add(2, 7, 8, Register.read(), 1);
        assertFalse(check().isLinearizable(), "it happens at most once");
    }

    @Test
    void countsOperationsThatTouchAsOverlapping()
    {
        add(1, 0, 5, Register.write(1), null);
        add(2, 5, 6, Register.read(), 0);

        assertTrue(check().isLinearizable());
    }

    @Test
    void looksAtEachKeyByItself()
    {
        final SequentialModel<Integer, Request, Integer> byParity = new SequentialModel<>()
        {
            private final Register register = new Register();

            @Override
            public Integer initialState()
            {
                return register.initialState();
            }

            @Override
            public Integer output(final Integer state, final Request input)
            {
                return register.output(state, input);
            }

            @Override
            public Integer next(final Integer state, final Request input)
            {
                return register.next(state, input);
            }

            @Override
            public Object keyOf(final Request input)
            {
                return input.expected() % 2 == 0 ? "even" : "odd";
            }
        };
        add(1, 0, 1, Register.replace(0, 4), 1);
        add(1, 2, 3, Register.replace(1, 5), 0);
        assertTrue(Linearizability.check(history, byParity).isLinearizable());

        add(1, 4, 5, Register.replace(3, 5), 1);
        assertTrue(Linearizability.check(history, byParity).description().contains("this operation of key odd"));
    }

    /** Machines and histories by chance, so that nothing depends on what a register can do. */
    @Test
    void agreesWithBruteForceAboutSmallHistories()
    {
        int linearizableCount = 0;
        for (int seed = 0; seed < SMALL_HISTORIES; seed++)
        {
            final Random random = new Random(seed);
            final DrawnMachine machine = new DrawnMachine(random);
            final List<Operation<Integer, Integer>> operations = drawOperations(random);
            final Verdict<Integer, Integer> verdict = Linearizability.check(operations, machine);
            final String what = "seed " + seed + ": " + operations + "\n" + verdict;

            assertEquals(BruteForce.isLinearizable(machine, operations, new BitSet()), verdict.isLinearizable(), what);
            if (verdict.isLinearizable())
            {
                linearizableCount++;
            }
            else
            {
                checkThatAllAreNeeded(machine, operations, verdict.unexplained(), what);
            }
        }
        assertTrue(linearizableCount > SMALL_HISTORIES / 10 && linearizableCount < SMALL_HISTORIES * 9 / 10,
            linearizableCount + " of " + SMALL_HISTORIES + " are linearizable: too few of one kind");
    }

    private static List<Operation<Integer, Integer>> drawOperations(final Random random)
    {
        final List<Operation<Integer, Integer>> operations = new ArrayList<>();
        final int count = 2 + random.nextInt(5);
        for (int client = 0; client < count; client++)
        {
            final int input = random.nextInt(DrawnMachine.INPUTS);
            final long calledAt = random.nextInt(12);
            operations.add(random.nextInt(4) == 0 ? Operation.withoutAnswer(client, calledAt, input) :
                new Operation<>(client, calledAt, calledAt + random.nextInt(8), input,
                random.nextInt(DrawnMachine.OUTPUTS)));
        }
        return operations;
    }

    private static void checkThatAllAreNeeded(
        final DrawnMachine machine, final List<Operation<Integer, Integer>> operations,
        final List<Operation<Integer, Integer>> unexplained, final String what)
    {
        final BitSet others = new BitSet();
        for (int index = 0; index < operations.size(); index++)
        {
            others.set(index, !unexplained.contains(operations.get(index)));
        }
        assertFalse(BruteForce.isLinearizable(machine, operations, others), what);
        for (final Operation<Integer, Integer> needed : unexplained)
        {
            final BitSet oneMore = (BitSet)others.clone();
            oneMore.set(operations.indexOf(needed));
            assertTrue(BruteForce.isLinearizable(machine, operations, oneMore), what);
        }
    }

    /** About half a second each on one processor. */
    @ParameterizedTest
    @CsvSource({"0, 1000000", "50, 1000000", "0, 5"})
    @Timeout(60)
    void decidesTenThousandOperationsOnOneKey(final int unansweredCount, final int valueLimit)
    {
        history.addAll(MadeHistory.of(1, 10_000, unansweredCount, valueLimit));
        assertTrue(check().isLinearizable());

        int late = 9_000;
        while (!history.get(late).input().equals(Register.read()) || !history.get(late).hasReturned())
        {
            late++;
        }
        final Operation<Request, Integer> read = history.get(late);
        final Operation<Request, Integer> wrong =
            new Operation<>(read.client(), read.calledAt(), read.returnedAt(), read.input(), -1);
        history.set(late, wrong);
        assertEquals(List.of(wrong), check().unexplained());
    }

    @Test
    void endsWhenItsThreadIsInterrupted()
    {
        add(1, 0, 1, Register.write(1), null);
        Thread.currentThread().interrupt();

        assertThrows(CancellationException.class, this::check);
        assertTrue(Thread.interrupted());
    }

    @Test
    void recordsWhatClientsDo()
    {
        final History<Request, Integer> recorded = new History<>();
        final History.Call<Request, Integer> write = recorded.call(1, Register.write(1));
        recorded.call(2, Register.write(2));
        recorded.call(3, Register.write(3)).withdraw();
        write.returned(null);
        write.returned(7);

        final List<Operation<Request, Integer>> operations = recorded.operations();
        assertEquals(2, operations.size());
        assertTrue(operations.get(0).hasReturned());
        assertEquals(null, operations.get(0).output());
        assertFalse(operations.get(1).hasReturned());
        assertTrue(Math.abs(System.nanoTime() - operations.get(1).calledAt()) < TimeUnit.MINUTES.toNanos(1));
    }

    @Test
    void refusesAnAnswerBeforeTheQuery()
    {
        final IllegalArgumentException refused =
            assertThrows(IllegalArgumentException.class, () -> add(7, 5, 4, Register.read(), 1));
        assertEquals("client 7, read: returnedAt 4 is before calledAt 5; take both from one clock",
            refused.getMessage());
    }

    private void add(
        final int client, final long calledAt, final long returnedAt, final Request request, final Integer answer)
    {
        history.add(new Operation<>(client, calledAt, returnedAt, request, answer));
    }

    private Verdict<Request, Integer> check()
    {
        return Linearizability.check(history, new Register());
    }
}
