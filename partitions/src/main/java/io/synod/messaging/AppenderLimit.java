// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.function.LongSupplier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.store.engine.ShareLimit;

/**
 * Holds back batches while an appender's outbox is too large in total. The leader replaces them before they are in the
 * log, so replicas with another heap or another release still agree.
 */
final class AppenderLimit extends ShareLimit
{
    private final LongSupplier outboxBytes;

    AppenderLimit(final LongSupplier outboxBytes)
    {
        this.outboxBytes = outboxBytes;
    }

    /** The share is what the node's budget has left after all states, including this outbox. */
    boolean isFull()
    {
        return outboxBytes.getAsLong() >= Math.min(AtomicAppender.MAX_UNDELIVERED, share().ownLimit());
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return isFull() ? new UnsafeBuffer(new byte[]{AppenderMachine.HELD_BACK}) : null;
    }

    @Override
    public byte[] ownCommand()
    {
        return null;
    }

    @Override
    public String alarm()
    {
        // The courier names the target that the outbox waits for.
        return null;
    }
}
