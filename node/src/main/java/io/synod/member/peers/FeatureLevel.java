// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import io.synod.transport.NodeStateChannel;

/**
 * The version of the peer schema that all members have reached: the previous release's, or this one's. It never
 * decreases, and members below it are refused. The replica thread raises it, and any thread may read it.
 */
public final class FeatureLevel
{
    public static final int CURRENT = NodeStateChannel.OWN_VERSION;
    public static final int PREVIOUS = CURRENT - 1;

    private volatile int floor;

    /** Returns {@link #PREVIOUS} or {@link #CURRENT}. */
    public int get()
    {
        return Math.max(floor, PREVIOUS);
    }

    /** Whether all members run this release. Ask before proposing anything that the previous release would misread. */
    public boolean isCurrent()
    {
        return floor == CURRENT;
    }

    /**
     * The level that this node stores and announces. It is below {@link #PREVIOUS} until all members are known to have
     * reached that, because peers adopt it for good, and would cut off members that may still be their quorum.
     */
    int floor()
    {
        return floor;
    }

    /** Call this with proof that all members have reached {@code version}. */
    public void raiseTo(final int version)
    {
        if (version > floor)
        {
            floor = Math.min(version, CURRENT);
        }
    }
}
