// SPDX-License-Identifier: Apache-2.0
package io.synod.bench.load;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

import io.synod.bench.system.Subscribers;

/**
 * Checks that a subscriber gets every command once and in order, and times some of them. One thread at a time delivers
 * commands, and any thread may read the progress.
 */
final class Subscriber implements Subscribers.Handler
{
    private final AtomicLong nextNumber;
    private final AtomicLong lastDueNs;
    private final long stride;
    private final LongConsumer timer;
    private long nextTimed;
    private volatile String violation;

    /**
     * Creates a subscriber that starts at the time {@code startNs}. It passes the due time of the command {@code
     * firstTimed} to the timer, and then that of every {@code stride}th command.
     */
    Subscriber(
        final long firstNumber, final long startNs, final long firstTimed, final long stride, final LongConsumer timer)
    {
        nextNumber = new AtomicLong(firstNumber);
        lastDueNs = new AtomicLong(startNs);
        nextTimed = firstTimed;
        this.stride = stride;
        this.timer = timer;
    }

    @Override
    public void onCommand(final long number, final long dueNs)
    {
        // A violation is not thrown, because a client library might swallow the exception.
        if (number != nextNumber.getPlain() && violation == null)
        {
            violation = "a subscriber got command " + number + " instead of " + nextNumber.getPlain();
        }
        if (number == nextTimed)
        {
            nextTimed += stride;
            timer.accept(dueNs);
        }
        lastDueNs.setRelease(dueNs);
        nextNumber.setRelease(number + 1);
    }

    /** The number of the next command. Fails if a command was ever skipped, repeated or out of order. */
    long nextNumber()
    {
        final long next = nextNumber.get();
        checkOrder();
        return next;
    }

    void checkOrder()
    {
        if (violation != null)
        {
            throw new RunFailure(violation);
        }
    }

    /** How long before the given time the last delivered command was due; never negative. */
    long lagNs(final long atNs)
    {
        return Math.max(0, atNs - lastDueNs.get());
    }
}
