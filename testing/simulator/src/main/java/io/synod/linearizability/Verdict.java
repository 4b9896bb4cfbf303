// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.List;

/**
 * The result of {@link Linearizability#check}.
 *
 * @param unexplained a minimal set of operations that contradict each other, in invocation order. Empty if the history
 *                    is linearizable.
 * @param description a readable explanation.
 * @param <I>         the type of inputs.
 * @param <O>         the type of outputs.
 */
public record Verdict<I, O>(List<Operation<I, O>> unexplained, String description)
{
    /** Keeps a copy of the list. */
    public Verdict
    {
        unexplained = List.copyOf(unexplained);
    }

    public boolean isLinearizable()
    {
        return unexplained.isEmpty();
    }

    /** Returns the description, for use in an assertion message. */
    @Override
    public String toString()
    {
        return description;
    }
}
