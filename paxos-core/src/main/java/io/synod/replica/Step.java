// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.protocol.Verify;

/** The context of the input being handled: the current time, a reentrancy guard, and counters of ignored inputs. */
final class Step
{
    private final long[] ignored = new long[Ignored.values().length];
    /**
     * Detects reentrant calls from the journal or the outbox. It stays true after an exception, so that every further
     * input throws.
     */
    private boolean isRunning;
    private long nowNs;
    private long timeNs;

    void begin()
    {
        Verify.that(!isRunning, "no input after an exception, and none from inside a port");
        isRunning = true;
    }

    /** Between inputs, whether one has ended with an exception. */
    boolean hasFailed()
    {
        return isRunning;
    }

    void end()
    {
        isRunning = false;
    }

    long end(final long result)
    {
        end();
        return result;
    }

    void time(final long newNowNs, final long newTimeNs)
    {
        nowNs = newNowNs;
        timeNs = newTimeNs;
    }

    /** The clock for timeouts: monotonic, any origin. */
    long nowNs()
    {
        return nowNs;
    }

    /** The clock for replicated time: nanoseconds since 1970. */
    long timeNs()
    {
        return timeNs;
    }

    void ignore(final Ignored reason)
    {
        ignored[reason.ordinal()]++;
    }

    long ignoredCount(final Ignored reason)
    {
        return ignored[reason.ordinal()];
    }
}
