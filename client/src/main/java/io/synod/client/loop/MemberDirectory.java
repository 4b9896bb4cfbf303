// SPDX-License-Identifier: Apache-2.0
package io.synod.client.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

import org.agrona.concurrent.NanoClock;

import io.synod.transport.aeron.MemberAddress;
import io.synod.transport.aeron.MemberAddresses;
import io.synod.transport.client.ClusterMembers;

/**
 * The addresses of the members that a process uses, and the newest membership that members have reported. Any
 * connection may record a membership. The loop then switches to the new addresses. Other threads may call only
 * {@link #wasReplaced} and {@link #replacedBy}.
 */
final class MemberDirectory
{
    /**
     * The time between address checks. The check must be repeated, because a member that has moved still seems
     * reachable at its old address for some seconds.
     */
    private static final long RECHECK_NS = 1_000_000_000L;

    private final MemberAddresses configured;
    private final NanoClock clock;
    private MemberAddresses members;
    private boolean isFollowing = true;
    private int epoch;
    private String reportedAddresses = "";
    /** The formation id of the latest cluster that has replaced another; 0 if there has been no replacement. */
    private volatile long formation;
    private long firstFormation;
    private volatile boolean wasReplaced;
    /** The newest reported membership; null once it has been applied. */
    private ClusterMembers latest;
    /** The membership need not be checked before this time. */
    private long notBeforeNs;

    MemberDirectory(final MemberAddresses configured, final NanoClock clock)
    {
        this.clock = clock;
        this.configured = configured;
        members = configured;
    }

    MemberAddresses members()
    {
        return members;
    }

    /** Call this only while the channels are closed. */
    void use(final MemberAddresses addresses)
    {
        members = addresses;
    }

    /** Ignores the membership changes that members report. Call this before the first connection. */
    void pin()
    {
        isFollowing = false;
    }

    /** Returns to the configured addresses, where later connections may find a different cluster. */
    void reset()
    {
        forget();
        members = configured;
    }

    /** Just after a change, a member's status has the new epoch and the old addresses. It then reports again. */
    void onReported(final ClusterMembers reported)
    {
        if (reported.epoch() > epoch || reported.epoch() == epoch && !reported.addresses().equals(reportedAddresses))
        {
            epoch = reported.epoch();
            reportedAddresses = reported.addresses();
            latest = reported;
            notBeforeNs = clock.nanoTime();
        }
    }

    /**
     * Records that a new cluster has replaced the previous one. Every connection that notices calls this, with the new
     * cluster's formation id and its membership, which is null if none was reported.
     */
    void replace(final long newFormation, final ClusterMembers reported)
    {
        if (newFormation != formation)
        {
            formation = newFormation;
            forget();
        }
        if (reported != null)
        {
            onReported(reported);
        }
    }

    /** Called whenever a member reports its cluster. A new connection cannot notice a replacement by itself. */
    void onFormation(final long reported)
    {
        firstFormation = firstFormation == 0 ? reported : firstFormation;
        if (firstFormation != reported)
        {
            wasReplaced = true;
        }
    }

    boolean wasReplaced()
    {
        return wasReplaced;
    }

    long replacedBy()
    {
        return formation;
    }

    /** Forgets the reported membership, but keeps the addresses. */
    void forget()
    {
        epoch = 0;
        latest = null;
    }

    boolean isCheckDue()
    {
        return isFollowing && latest != null && clock.nanoTime() - notBeforeNs >= 0;
    }

    /**
     * Compares the reported membership with the addresses in use. A reachable member keeps its address, because the
     * reported address is the one that its peers use, which may not work for this client.
     *
     * @return the addresses to use from now on; null if nothing has to change.
     */
    MemberAddresses changedAddresses(final IntPredicate isReached)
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
        notBeforeNs = clock.nanoTime() + RECHECK_NS;
        latest = isMoving[0] ? latest : null;
        return isNew[0] ? MemberAddresses.of(next) : null;
    }
}
