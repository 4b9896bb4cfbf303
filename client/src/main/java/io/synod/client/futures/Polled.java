// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

/** A handle on an agent that a thread polls until the agent is closed or throws. */
interface Polled extends AutoCloseable
{
    /** Signals that the agent has work. Any thread may call this. */
    void wake();

    /** Whether a fault has stopped the thread without notifying the agent. */
    default boolean hasFailed()
    {
        return false;
    }

    /** Closes the agent, and waits until it is closed. */
    @Override
    void close();
}
