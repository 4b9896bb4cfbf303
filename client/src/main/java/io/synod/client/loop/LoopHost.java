// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs a {@link ClientLoop}. Any thread may call these methods. */
public interface LoopHost
{
    /** Makes the loop take a step soon. Must not block. */
    void wake();

    /** Called by each poll of an appender, querier or subscription. Returns a work count. */
    default int poll()
    {
        return 0;
    }

    /** Blocks a thread that waits for the loop, until it is unparked or interrupted. May return early. */
    default void park(final long maxNs)
    {
        if (maxNs == Long.MAX_VALUE)
        {
            LockSupport.park(this);
        }
        else
        {
            LockSupport.parkNanos(this, maxNs);
        }
    }

    /** The longest time for which a thread that waits for a subscription may sleep between its polls. */
    default long maxParkNs()
    {
        return Long.MAX_VALUE;
    }

    /** Makes the loop run, even if nobody polls, for as long as a condition holds. The loop's thread tests it. */
    default void runWhile(final BooleanSupplier condition)
    {
        // Most hosts run the loop in any case.
    }
}
