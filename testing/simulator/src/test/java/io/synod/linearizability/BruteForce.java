// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;

/** Tries all orders of a few operations. */
final class BruteForce<S, I, O>
{
    private final SequentialModel<S, I, O> model;
    private final List<Operation<I, O>> operations;
    private final BitSet ignored;

    private BruteForce(
        final SequentialModel<S, I, O> model, final List<Operation<I, O>> operations, final BitSet ignored)
    {
        this.model = model;
        this.operations = operations;
        this.ignored = ignored;
    }

    /**
     * Whether some order explains a history. {@code ignored} operations need not have happened, and may have given any
     * answer.
     */
    static <S, I, O> boolean isLinearizable(
        final SequentialModel<S, I, O> model, final List<Operation<I, O>> operations, final BitSet ignored)
    {
        return new BruteForce<>(model, operations, ignored).hasOrder(model.initialState(), new BitSet());
    }

    private boolean hasOrder(final S state, final BitSet done)
    {
        boolean isComplete = true;
        for (int index = 0; index < operations.size(); index++)
        {
            isComplete &= done.get(index) || isOptional(index);
            if (!done.get(index) && isPossibleNow(index, done) && isRight(state, index))
            {
                final BitSet more = (BitSet)done.clone();
                more.set(index);
                if (hasOrder(model.next(state, operations.get(index).input()), more))
                {
                    return true;
                }
            }
        }
        return isComplete;
    }

    private boolean isOptional(final int index)
    {
        return ignored.get(index) || !operations.get(index).hasReturned();
    }

    /** It did not begin after the end of one that is still to come, or end before the beginning of one that is done. */
    private boolean isPossibleNow(final int index, final BitSet done)
    {
        final Operation<I, O> operation = operations.get(index);
        for (int other = 0; other < operations.size(); other++)
        {
            final boolean isTooEarly = !done.get(other) && !isOptional(other) &&
                operations.get(other).returnedAt() < operation.calledAt();
            final boolean isTooLate = done.get(other) && operation.returnedAt() < operations.get(other).calledAt();
            if (isTooEarly || isTooLate)
            {
                return false;
            }
        }
        return true;
    }

    private boolean isRight(final S state, final int index)
    {
        final Operation<I, O> operation = operations.get(index);
        return isOptional(index) || Objects.equals(model.output(state, operation.input()), operation.output());
    }
}
