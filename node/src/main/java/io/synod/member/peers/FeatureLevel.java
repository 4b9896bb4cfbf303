// SPDX-License-Identifier: Apache-2.0
package io.synod.member.peers;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The version of the protocol between members that all members have reached. It never decreases, and members below it
 * are refused. A feature that older releases cannot handle asks this one value. Thread-safe.
 */
public final class FeatureLevel
{
    /**
     * The last version that introduced such a feature. Stopping here allows a downgrade to the release with this
     * version.
     */
    public static final int HIGHEST = 5;

    /** Members before this version cannot receive a snapshot with files, and so could never catch up. */
    public static final int SNAPSHOT_FILES = 5;

    private final AtomicInteger level = new AtomicInteger();
    private volatile boolean hasHeardAll;

    /** Returns 0 until every member has been heard once. */
    public int get()
    {
        return level.get();
    }

    /** Call this with proof that every member has run {@code version} or a later one. */
    public void raiseTo(final int version)
    {
        final int reached = Math.min(version, HIGHEST);
        if (reached > level.get())
        {
            level.accumulateAndGet(reached, Math::max);
        }
    }

    /** Takes the lowest version that the members run now, which is 0 if one has not been heard since startup. */
    public void onLowestVersion(final int version)
    {
        raiseTo(version);
        if (version > 0 && !hasHeardAll)
        {
            hasHeardAll = true;
        }
    }

    /** Whether the level is lower because a member runs an older release, and not just because one is down. */
    public boolean hasMemberBefore(final int version)
    {
        return hasHeardAll && get() < version;
    }
}
