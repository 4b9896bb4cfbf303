// SPDX-License-Identifier: Apache-2.0
package io.synod.client.sharing;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** The state of one subscription that other threads need. It moves from source to source with the subscription. */
final class Reader
{
    /** The sequence of the next command, as of the last poll. */
    final AtomicLong position;
    /** The thread that waits for commands; null if there is none. */
    volatile Thread waiter;
    volatile boolean isClosed;
    /** The time of the last fill that this reader has seen. */
    long seenFilledNs;

    Reader(final long fromSequence)
    {
        position = new AtomicLong(fromSequence);
    }

    void wake()
    {
        final Thread waiting = waiter;
        if (waiting != null && waiting != Thread.currentThread())
        {
            LockSupport.unpark(waiting);
        }
    }
}
