// SPDX-License-Identifier: Apache-2.0
package io.synod.kafka.records;

import java.util.concurrent.atomic.AtomicBoolean;

/** Tells the fetch thread that one of its requests needs a poll. Any thread may run it. */
final class Signal implements Runnable
{
    private final AtomicBoolean isSet = new AtomicBoolean();
    private final Runnable wake;

    Signal(final Runnable wake)
    {
        this.wake = wake;
    }

    @Override
    public void run()
    {
        if (!isSet.get() && isSet.compareAndSet(false, true))
        {
            wake.run();
        }
    }

    boolean isSet()
    {
        return isSet.get();
    }

    void clear()
    {
        isSet.set(false);
    }

    /** Makes the signal wake nothing, because cursors still run it after their request has ended. */
    void mute()
    {
        isSet.set(true);
    }
}
