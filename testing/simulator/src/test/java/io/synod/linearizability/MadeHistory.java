// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** A history of a register that is linearizable, because that is how it is made. */
final class MadeHistory
{
    private static final int CLIENTS = 10;

    private final Random random;
    private final Register register = new Register();
    private final List<Operation<Register.Request, Integer>> operations = new ArrayList<>();

    private MadeHistory(final long seed, final int operationCount, final int unansweredCount, final int valueLimit)
    {
        random = new Random(seed);
        final List<Moment> moments = new ArrayList<>();
        final long[] freeAt = new long[CLIENTS];
        for (int operation = 0; operation < operationCount; operation++)
        {
            final int client = operation % CLIENTS;
            final long calledAt = freeAt[client] + 1 + random.nextInt(5);
            final int length = 20 + random.nextInt(100);
            moments.add(new Moment(client, calledAt, calledAt + random.nextInt(length), calledAt + length));
            freeAt[client] = calledAt + length;
        }
        moments.sort(Comparator.comparingLong(Moment::happensAt));
        Integer value = register.initialState();
        for (final Moment moment : moments)
        {
            final Register.Request request = draw(value, valueLimit);
            final Integer next = register.next(value, request);
            if (random.nextInt(operationCount) < unansweredCount)
            {
                operations.add(Operation.withoutAnswer(moment.client(), moment.calledAt(), request));
                value = random.nextBoolean() ? next : value;
            }
            else
            {
                operations.add(new Operation<>(moment.client(), moment.calledAt(), moment.returnedAt(), request,
                    register.output(value, request)));
                value = next;
            }
        }
    }

    static List<Operation<Register.Request, Integer>> of(
        final long seed, final int operationCount, final int unansweredCount, final int valueLimit)
    {
        return new MadeHistory(seed, operationCount, unansweredCount, valueLimit).operations;
    }

    private Register.Request draw(final int value, final int valueLimit)
    {
        final int kind = random.nextInt(10);
        final int newValue = random.nextInt(valueLimit);
        return kind < 5 ? Register.read() : kind < 8 ? Register.write(newValue) :
            Register.replace(random.nextBoolean() ? value : random.nextInt(valueLimit), newValue);
    }

    private record Moment(int client, long calledAt, long happensAt, long returnedAt)
    {
    }
}
