// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import java.util.concurrent.atomic.AtomicInteger;

import io.synod.transport.NodeStateChannel;

/**
 * The version of the protocol between members that all members have reached. A feature that older releases cannot
 * handle asks this one value. Members below its <em>floor</em> are refused. Thread-safe.
 */
public final class FeatureLevel
{
    /** Members before this version cannot receive a snapshot with files, and so could never catch up. */
    public static final int SNAPSHOT_FILES = 5;

    public static final int RELEASE_1_0 = 6;
    public static final int RELEASE_1_1 = 7;
    public static final int RELEASE_2_0 = 8;

    /**
     * The floor follows the members up to this version, because its features are used without notice. It rises further
     * only through {@link #require}, so that a downgrade stays possible.
     */
    public static final int AUTOMATIC_FLOOR = 5;

    private final AtomicInteger floor = new AtomicInteger();
    private volatile int lowestRecorded;
    private volatile boolean hasHeardAll;

    /**
     * Returns the lowest version that a member ran when it was last heard, also before a restart. A member that has
     * never been heard counts as old. So the level falls if a member is downgraded or added, but not below the floor.
     */
    public int get()
    {
        return Math.max(floor.get(), lowestRecorded);
    }

    /** Members below this version are refused. It never decreases. */
    public int floor()
    {
        return floor.get();
    }

    /**
     * Returns whether all members have reached a version, and if so, refuses older members from now on. Call this
     * before storing or proposing something that they would misread. Neither blocks nor allocates.
     */
    public boolean require(final int version)
    {
        final boolean isReached = get() >= version;
        if (isReached)
        {
            raiseTo(version);
        }
        return isReached;
    }

    /** Raises the floor. Call this with proof that the cluster has used a feature of {@code version}. */
    public void raiseTo(final int version)
    {
        final int known = Math.min(version, NodeStateChannel.OWN_VERSION);
        if (known > floor.get())
        {
            floor.accumulateAndGet(known, Math::max);
        }
    }

    /** Takes the lowest version that the members run now, which is 0 if one has not been heard since startup. */
    public void onLowestVersion(final int version)
    {
        raiseTo(Math.min(version, AUTOMATIC_FLOOR));
        if (version > 0 && !hasHeardAll)
        {
            hasHeardAll = true;
        }
    }

    void onLowestRecorded(final int version)
    {
        lowestRecorded = version;
    }

    /**
     * Whether the level is lower because a member runs an older release, and not just because one is down. Only for
     * versions up to {@link #AUTOMATIC_FLOOR}.
     */
    public boolean hasMemberBefore(final int version)
    {
        return hasHeardAll && get() < version;
    }
}
