// SPDX-License-Identifier: Apache-2.0
package io.synod.linearizability;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records client operations, with timestamps from {@link System#nanoTime}. This class is thread-safe.
 *
 * @param <I> the type of inputs.
 * @param <O> the type of outputs.
 */
public final class History<I, O>
{
    private final List<Call<I, O>> calls = new ArrayList<>();

    /**
     * Records the invocation of an operation. Call this just before sending it. If the operation never returns, its
     * outcome is treated as unknown.
     *
     * @param client any number; used only in messages.
     * @param input  the request.
     * @return a handle with which to record the response.
     */
    public Call<I, O> call(final long client, final I input)
    {
        final Call<I, O> call = new Call<>(client, input);
        synchronized (calls)
        {
            calls.add(call);
        }
        return call;
    }

    /** Returns a copy of the recorded operations, in invocation order. */
    public List<Operation<I, O>> operations()
    {
        synchronized (calls)
        {
            return calls.stream().flatMap(Call::toOperation).toList();
        }
    }

    /**
     * An operation that has been invoked.
     *
     * @param <I> the type of inputs.
     * @param <O> the type of outputs.
     */
    public static final class Call<I, O>
    {
        private final long client;
        private final long calledAt = System.nanoTime();
        private final I input;
        private Operation<I, O> returned;
        private boolean isWithdrawn;

        private Call(final long client, final I input)
        {
            this.client = client;
            this.input = input;
        }

        /** Records the response. Later calls are ignored. */
        public synchronized void returned(final O output)
        {
            if (returned == null)
            {
                returned = new Operation<>(client, calledAt, System.nanoTime(), input, output);
            }
        }

        /** Removes the operation from the history. Call this only if it certainly has no effect, now or later. */
        public synchronized void withdraw()
        {
            isWithdrawn = true;
        }

        private synchronized Stream<Operation<I, O>> toOperation()
        {
            return isWithdrawn ? Stream.empty() :
                Stream.of(returned != null ? returned : Operation.withoutAnswer(client, calledAt, input));
        }
    }
}
