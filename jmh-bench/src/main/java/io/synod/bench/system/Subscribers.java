// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.system;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.agrona.DirectBuffer;

/**
 * The subscribers of one process, each of which reads every command of the system under test. Only one thread calls
 * these methods, but the system's client library may call the handlers on its own threads.
 */
public interface Subscribers extends AutoCloseable
{
    /** How long a polling thread sleeps if it has found no work. Linux adds about as much again. */
    long NAP_NS = 50_000;
    /** The offset in a command of the time at which it was due. Its number is at offset 0. */
    int DUE_OFFSET = Long.BYTES;

    /** Delivers the commands that have arrived, or else sleeps briefly. By default, other threads deliver them. */
    default void poll()
    {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }

    /** Whether each subscriber is certain to get a command that is appended now. */
    default boolean isReady()
    {
        return true;
    }

    @Override
    void close();

    /** One subscriber. One thread at a time calls it. */
    interface Handler
    {
        /** {@code dueNs} is the {@link System#nanoTime} at which the writer should have sent the command. */
        void onCommand(long number, long dueNs);

        default void onCommand(final DirectBuffer buffer, final int offset)
        {
            onCommand(buffer.getLong(offset), buffer.getLong(offset + DUE_OFFSET));
        }

        default void onCommand(final byte[] command)
        {
            final ByteBuffer bytes = ByteBuffer.wrap(command).order(ByteOrder.nativeOrder());
            onCommand(bytes.getLong(0), bytes.getLong(DUE_OFFSET));
        }
    }
}
