// SPDX-License-Identifier: Apache-2.0
package io.synod.services.client;

import io.synod.Consistency;
import io.synod.services.events.EventPage;

/**
 * Chooses whom a listener asks for events. That is the leader, unless the leader lacks them: each member keeps the
 * events behind its buffer for itself, and loses them at a restart. All members give an event the same position, so a
 * page from any of them is correct, however far that member lags.
 */
final class MemberSearch
{
    /** Enough to ask each of five members three times, in case one was still connecting or catching up. */
    private static final int ATTEMPTS = 16;
    private static final int LEADER = -1;

    private int rank = LEADER;
    private boolean hasFound;
    private boolean hasFailed;

    boolean isActive()
    {
        return rank != LEADER;
    }

    Consistency consistency()
    {
        return isActive() ? Consistency.localAt(rank) : Consistency.LINEARIZABLE;
    }

    /** Called when the leader lacks events. Returns false if no other member had them either. */
    boolean start()
    {
        rank = hasFailed ? LEADER : 0;
        hasFound = false;
        return isActive();
    }

    /** Called for each page that continues the stream. A member is asked until it has nothing newer. */
    void onProgress(final EventPage page)
    {
        hasFound = true;
        hasFailed = false;
        rank = page.through() == page.head() ? LEADER : rank;
    }

    void onMiss()
    {
        hasFailed = !hasFound && rank == ATTEMPTS - 1;
        rank = hasFound || hasFailed ? LEADER : rank + 1;
    }
}
