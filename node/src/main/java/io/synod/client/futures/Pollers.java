// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.agrona.concurrent.Agent;

/** Threads that call agents repeatedly. */
@FunctionalInterface
interface Pollers
{
    /** An agent that is called until it is closed, or until it throws. */
    interface Polled extends AutoCloseable
    {
        /** Signals that the agent has work. Any thread may call this. */
        void wake();

        /** Whether a fault has stopped the thread without notifying the agent. */
        default boolean hasFailed()
        {
            return false;
        }

        /** Closes the agent, and waits for that. */
        @Override
        void close();
    }

    /**
     * Starts an agent asynchronously.
     *
     * @param agent     called by a single thread.
     * @param isResting whether the agent was idle in its last call, and has nothing pending.
     * @param onError   receives an exception from the agent, which stops it.
     */
    Polled start(Agent agent, BooleanSupplier isResting, Consumer<Throwable> onError);
}
