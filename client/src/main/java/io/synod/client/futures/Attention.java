// SPDX-License-Identifier: Apache-2.0
package io.synod.client.futures;

import java.util.List;
import java.util.function.Supplier;

import io.synod.client.loop.WaitCause;

/**
 * What the application has done with a request's future, and with those derived from it. They share this object, so
 * that a derived future does not retain the request's answer. Thread-safe.
 */
final class Attention
{
    private final Supplier<WaitCause> waitCause;
    private volatile boolean isRead;
    private volatile boolean isHandled;
    private volatile boolean isGivenUp;
    /** The gaps that the request's failure reveals; null if there are none. */
    private volatile List<Gap> gaps;

    Attention(final Supplier<WaitCause> waitCause)
    {
        this.waitCause = waitCause;
    }

    WaitCause waitCause()
    {
        return waitCause.get();
    }

    /** Called when the application reads the outcome, or attaches any callback. */
    void onRead()
    {
        isRead = true;
        final List<Gap> joined = gaps;
        if (joined != null)
        {
            joined.forEach(Gap::see);
        }
    }

    /** Called when the application waits for the outcome, or attaches a callback that also gets a failure. */
    void onHandled()
    {
        isHandled = true;
        onRead();
    }

    /** Called when the application is told that the request has no outcome yet, and may never get one. */
    void onGivenUp()
    {
        isGivenUp = true;
        onRead();
    }

    /** Makes any later reading of the future count as seeing the gaps. */
    void joinGaps(final List<Gap> newGaps)
    {
        gaps = newGaps;
    }

    boolean isRead()
    {
        return isRead;
    }

    boolean isHandled()
    {
        return isHandled;
    }

    boolean isGivenUp()
    {
        return isGivenUp;
    }
}
