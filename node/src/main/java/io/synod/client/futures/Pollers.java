// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import org.agrona.concurrent.Agent;

/** Threads that call agents again and again. */
@FunctionalInterface
interface Pollers
{
    /** An agent that is called until it is closed, or until it throws. */
    interface Polled extends AutoCloseable
    {
        /** There is something for the agent to do. Any thread may call this. */
        void wake();

        /** Whether a fault has ended the thread without the agent being told. */
        default boolean hasFailed()
        {
            return false;
        }

        /** Closes the agent, and waits for that. */
        @Override
        void close();
    }

    /**
     * Starts an agent, and does not wait for that.
     *
     * @param agent     to be called by one thread.
     * @param isResting whether the agent had nothing to do when it was called last, and waits for nothing.
     * @param onError   gets what the agent throws, which ends it.
     */
    Polled start(Agent agent, BooleanSupplier isResting, Consumer<Throwable> onError);
}
