// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

/**
 * Specifies how the system behaves when one client performs one operation at a time. All methods must be pure
 * functions.
 *
 * @param <S> the type of states, which must be immutable and implement {@code equals} and {@code hashCode}.
 * @param <I> the type of inputs.
 * @param <O> the type of outputs, which must implement {@code equals}.
 */
public interface SequentialModel<S, I, O>
{
    /** Returns the state before the first operation, which must not be null. */
    S initialState();

    /**
     * Returns an operation's response, which may be null.
     *
     * @param state the state before the operation.
     * @param input the request.
     */
    O output(S state, I input);

    /**
     * Returns the state after an operation.
     *
     * @param state the state before the operation.
     * @param input the request.
     * @return the new state; the same one if the operation changes nothing.
     */
    S next(S state, I input);

    /**
     * Returns the partition of the system that an operation uses. Each key has a separate state, so operations with
     * different keys must be independent. A history with many keys is checked much faster than one with a single key.
     *
     * @param input the request.
     * @return any object that implements {@code equals} and {@code hashCode}.
     */
    default Object keyOf(final I input)
    {
        return "";
    }
}
