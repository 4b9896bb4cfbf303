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
     * Offers a command of at least 8 bytes from offset 0, which is copied before the call returns. Commands are
     * numbered from 0, and the next one is offered only after this one was accepted.
     */
    boolean offer(long number, DirectBuffer command, int length);

    /**
     * Does the client's work, and returns the amount of work done. It reports each newly acknowledged command once, and
     * never reports a command that is or may be lost.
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

    /** Copies an offered command, for libraries that take a byte array. */
    static byte[] copyOf(final DirectBuffer command, final int length)
    {
        final byte[] bytes = new byte[length];
        command.getBytes(0, bytes);
        return bytes;
    }

    @FunctionalInterface
    interface Acks
    {
        /** Called when a majority has the command, with the durability that the setup requires. */
        void onAck(long number);
    }
}
