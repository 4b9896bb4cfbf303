// SPDX-License-Identifier: Apache-2.0
package io.synod.client.aeron;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.ClusterMembers;

/** What the members have last said of who they are. Any connection hears it; the thread that works for all uses it. */
final class ClusterNews
{
    /** A member that has moved still counts as reached at its old address for some seconds. */
    private static final long AGAIN_NS = 1_000_000_000L;

    private final NanoClock clock = SystemNanoClock.INSTANCE;
    private volatile int epoch;
    /** Of the last cluster that took the place of another one; 0 before. */
    private volatile long formation;
    /** Null if it was taken. */
    private volatile ClusterMembers latest;
    /** Before this time there is no sense in looking at it. */
    private volatile long notBeforeNs = clock.nanoTime();

    void hear(final ClusterMembers members)
    {
        if (members.epoch() > epoch)
        {
            keep(members);
        }
    }

    private synchronized void keep(final ClusterMembers members)
    {
        if (members.epoch() > epoch)
        {
            epoch = members.epoch();
            latest = members;
            notBeforeNs = clock.nanoTime();
        }
    }

    /**
     * Another cluster has taken the place of the one before.
     *
     * @param newFormation each connection that hears of it says so.
     * @param members      of the new one; null if none was told.
     */
    synchronized void replace(final long newFormation, final ClusterMembers members)
    {
        if (newFormation != formation)
        {
            formation = newFormation;
            forget();
        }
        if (members != null)
        {
            keep(members);
        }
    }

    long replacedBy()
    {
        return formation;
    }

    synchronized void forget()
    {
        epoch = 0;
        latest = null;
    }

    boolean isNew()
    {
        return latest != null && clock.nanoTime() - notBeforeNs >= 0;
    }

    /**
     * Compares them with those that are connected to. A member that is reached stays where it is: the others may know
     * it by an address that is of no use here.
     *
     * @param members that are connected to.
     * @return the members to connect to from now on; null if nothing has to change.
     */
    synchronized MemberAddresses take(final MemberAddresses members, final IntPredicate isReached)
    {
        final List<MemberAddress> next = new ArrayList<>();
        final boolean[] isNew = new boolean[1];
        final boolean[] isMoving = new boolean[1];
        MemberAddresses.parse(latest.addresses()).forEach(address ->
        {
            final int id = address.memberId();
            final boolean stays = members.contains(id) && isReached.test(id);
            next.add(stays ? members.address(id) : address);
            isMoving[0] |= stays && !members.address(id).equals(address);
            isNew[0] |= !stays && !(members.contains(id) && members.address(id).equals(address));
        });
        notBeforeNs = clock.nanoTime() + AGAIN_NS;
        latest = isMoving[0] ? latest : null;
        return isNew[0] ? MemberAddresses.of(next) : null;
    }
}
