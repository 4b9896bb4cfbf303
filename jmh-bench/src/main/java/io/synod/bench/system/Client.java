// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import org.agrona.DirectBuffer;

/** Offers commands and receives their acknowledgements. Used by one thread; only {@link #awaitAck} may block. */
public interface Client extends AutoCloseable
{
    /** Called before each load, with nothing in flight, so that a system can switch to its low-latency settings. */
    default void onLoad(final int window)
    {
    }

    /**
     * Offers one command of at least 8 bytes, from offset 0; the system copies them before this returns. Commands are
     * numbered from 0, and the next is offered only when this one was taken.
     */
    boolean offer(long number, DirectBuffer command, int length);

    /**
     * Does its work and returns how much, 0 for none. Reports each newly acknowledged command once; one that is lost,
     * or may be, is never reported.
     */
    int poll(Acks acks);

    /**
     * Called when there is nothing to offer for {@code atMostNs}. A client that receives acknowledgements on other
     * threads may sleep until one arrives, to leave them the CPU. Returns whether there is something to poll; false if
     * it does not wait.
     */
    default boolean awaitAck(final long atMostNs)
    {
        return false;
    }

    @Override
    void close();

    @FunctionalInterface
    interface Acks
    {
        /** A majority has the command, with the durability that the setup requires. */
        void onAck(long number);
    }
}
