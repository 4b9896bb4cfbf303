// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.Objects;

/**
 * One operation, as observed by its client. All timestamps in a history must come from the same clock.
 *
 * @param client     any number; used only in messages.
 * @param calledAt   a timestamp taken before the operation was sent.
 * @param returnedAt a timestamp taken after the response arrived; or {@link #NEVER}, in which case the operation may
 *                   have taken effect at any time after the call, or not at all.
 * @param input      the request.
 * @param output     the response; ignored if there was none.
 * @param <I>        the type of inputs.
 * @param <O>        the type of outputs, which must implement {@code equals}.
 */
public record Operation<I, O>(long client, long calledAt, long returnedAt, I input, O output)
{
    /** The return time of an operation that has no response. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Rejects a response time before the call time. */
    public Operation
    {
        Objects.requireNonNull(input, "input");
        if (returnedAt < calledAt)
        {
            throw new IllegalArgumentException("client " + client + ", " + input + ": returnedAt " + returnedAt +
                " is before calledAt " + calledAt + "; take both from one clock");
        }
    }

    /**
     * Creates an operation without a response, whose outcome is unknown.
     *
     * @param client   any number; used only in messages.
     * @param calledAt a timestamp taken before the operation was sent.
     * @param input    the request.
     * @param <I>      the type of inputs.
     * @param <O>      the type of outputs.
     */
    public static <I, O> Operation<I, O> withoutAnswer(final long client, final long calledAt, final I input)
    {
        return new Operation<>(client, calledAt, NEVER, input, null);
    }

    public boolean hasReturned()
    {
        return returnedAt != NEVER;
    }

    @Override
    public String toString()
    {
        return hasReturned() ?
            "client " + client + ": " + input + " -> " + output + ", from " + calledAt + " to " + returnedAt :
            "client " + client + ": " + input + " without a response, from " + calledAt;
    }
}
