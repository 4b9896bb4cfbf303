// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import org.agrona.DirectBuffer;

/**
 * A benchmark's connection to the system under test. It offers commands and receives their acknowledgements. Only one
 * thread uses it, and only {@link #awaitAck} may block.
 */
public interface Client extends AutoCloseable
{
    /**
     * Announces how many commands the next load keeps in flight, so that the client can switch to low-latency settings.
     * Nothing is in flight during the call.
     */
    default void onLoad(final int window)
    {
    }

    /**
     * Offers a command, and returns whether it was accepted. The command starts at offset 0, has at least 8 bytes, and
     * is copied before the call returns. Commands are numbered from 0. The next command is offered only after this one
     * was accepted.
     */
    boolean offer(long number, DirectBuffer command, int length);

    /**
     * Does the client's work, and returns the amount of work done. It reports each newly acknowledged command once, and
     * never reports a command that is or may be lost.
     */
    int poll(Acks acks);

    /**
     * May wait up to {@code atMostNs} for an acknowledgement. The caller has no command to offer during that time. A
     * client that receives acknowledgements on other threads may sleep here, to leave the CPU to those threads. Returns
     * whether there is something to poll. A client that never waits returns false.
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
