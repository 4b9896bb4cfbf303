// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a history is linearizable: that each operation appears to take effect atomically, at some point between
 * its invocation and its response. For example, for a counter whose clients add a number and get the sum:
 * <pre>{@code
 * record Counter() implements SequentialModel<Long, Long, Long>
 * {
 *     public Long initialState() { return 0L; }
 *     public Long next(Long sum, Long added) { return sum + added; }
 *     public Long output(Long sum, Long added) { return sum + added; }
 * }
 *
 * History<Long, Long> history = new History<>();
 * History.Call<Long, Long> call = history.call(1, 5L);                 // by any thread, for each operation
 * log.submit(encode(5L)).thenAccept(sum -> call.returned(decode(sum)));
 * Verdict<Long, Long> verdict = Linearizability.check(history.operations(), new Counter());
 * assertTrue(verdict.isLinearizable(), verdict::description);
 * }</pre>
 * The problem is NP-complete in general (Gibbons and Korach, "Testing Shared Memories", 1997). Histories of thousands
 * of operations take less than a second if clients use distinct values, so that each response identifies the operations
 * it has observed. The check is faster with many keys ({@link SequentialModel#keyOf}), few concurrent clients, and few
 * operations without a response.
 */
public final class Linearizability
{
    private Linearizability()
    {
    }

    /**
     * Searches for an order of the operations that explains all responses.
     *
     * @param operations the history, in any order.
     * @param model      the system's behavior with a single client.
     * @param <S>        the type of states.
     * @param <I>        the type of inputs.
     * @param <O>        the type of outputs.
     * @return whether there is such an order and, if not, which operations contradict each other.
     * @throws java.util.concurrent.CancellationException if this thread is interrupted, for example by a test timeout.
     */
    public static <S, I, O> Verdict<I, O> check(
        final Collection<Operation<I, O>> operations, final SequentialModel<S, I, O> model)
    {
        final Map<Object, List<Operation<I, O>>> byKey = new LinkedHashMap<>();
        for (final Operation<I, O> operation : operations)
        {
            byKey.computeIfAbsent(model.keyOf(operation.input()), key -> new ArrayList<>()).add(operation);
        }
        for (final Map.Entry<Object, List<Operation<I, O>>> part : byKey.entrySet())
        {
            final Decision<S, I, O> decision = new Decision<>(model, part.getValue());
            if (!decision.isLinearizable())
            {
                return decision.explain(byKey.size() == 1 ? "" : " of key " + part.getKey());
            }
        }
        return new Verdict<>(List.of(), "Linearizable: " + operations.size() + " operations");
    }
}
