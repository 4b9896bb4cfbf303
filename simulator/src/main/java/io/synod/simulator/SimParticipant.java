// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.List;

/** A client, as far as faults are concerned. */
interface SimParticipant
{
    /** Its ways to a member, as far as the next fault strikes them. */
    List<SimLink> linksTo(int memberId);

    /** It dies, and another one takes its place. */
    void vanish();

    void pause(long durationNs);

    /** Faults are over: it wants nothing new, and has good links. */
    void finish();

    /** Whether it waits for nothing more after {@link #finish}. */
    default boolean isSatisfied()
    {
        return true;
    }
}
