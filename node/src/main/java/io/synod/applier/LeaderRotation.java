// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

import java.util.function.IntSupplier;

import io.synod.protocol.MemberSet;
import io.synod.protocol.Role;
import io.synod.replica.Replica;

/**
 * Gets a leader's large state compared. Only followers hash such a state, at the first entry of each period, and all
 * periods are powers of two. So the leader hands over shortly before a long period begins, and is not ready to lead
 * again until it has begun. Runs on the replica thread.
 */
final class LeaderRotation
{
    /** About 73 minutes. */
    static final long PERIOD_NS = 1L << 42;

    /** A rotation lasts from this long before the start of a period until this long after it. */
    private static final long MARGIN_NS = 10_000_000_000L;
    private static final long RETRY_NS = 1_000_000_000L;

    private final Replica replica;
    private final IntSupplier successor;
    private final long periodNs;
    private boolean isRotating;
    private boolean wasLeader;
    private boolean hasTicked;
    private long retryNs;

    /** {@code successor} returns a voter that is ready to lead, or {@link MemberSet#NOBODY}. */
    LeaderRotation(final Replica replica, final IntSupplier successor, final long periodNs)
    {
        this.replica = replica;
        this.successor = successor;
        this.periodNs = periodNs;
    }

    /** Whether this member must stay a follower, even if it is the preferred leader. */
    boolean isYielding()
    {
        return isRotating && wasLeader;
    }

    /** {@code isWanted} is whether the state is large, and there are two followers to compare it. */
    void work(final boolean isWanted)
    {
        final boolean isLeader = replica.role() == Role.LEADER;
        if (!isRotating)
        {
            wasLeader = isLeader;
            hasTicked = false;
        }
        isRotating = isWanted && elapsedNs() < 2 * MARGIN_NS;
        if (isRotating && isLeader && elapsedNs() >= MARGIN_NS)
        {
            // An idle log would otherwise begin the period only after the previous leader has returned.
            hasTicked = hasTicked || replica.tick() > 0;
        }
        else if (isYielding() && isLeader && replica.timeNs() >= retryNs && successor.getAsInt() != MemberSet.NOBODY)
        {
            retryNs = replica.timeNs() + RETRY_NS;
            replica.handOver(successor.getAsInt());
        }
    }

    /** The time since the last rotation was due. */
    private long elapsedNs()
    {
        return Math.floorMod(replica.timeNs() + MARGIN_NS, periodNs);
    }

    /** See {@link Replica#restNs}. */
    long restNs()
    {
        return elapsedNs() < 2 * MARGIN_NS ? RETRY_NS : periodNs - elapsedNs();
    }
}
