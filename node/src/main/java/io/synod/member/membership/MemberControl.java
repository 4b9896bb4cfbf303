// SPDX-License-Identifier: Apache-2.0
package io.synod.member.membership;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.IntPredicate;

import io.synod.protocol.MembershipDescriptor;
import io.synod.quorum.Membership;
import io.synod.transport.client.MemberOrder;
import io.synod.transport.client.SkipRequest;
import io.synod.transport.client.SkipStatus;

/** Lets other threads of the node read and change a replica's membership. No method blocks. */
public final class MemberControl
{
    /** A change that is valid only in one epoch. A null change keeps the members, and only starts a new epoch. */
    public record Order(int epoch, MemberOrder change)
    {
    }

    public final Queue<Order> orders = new ConcurrentLinkedQueue<>();
    public volatile Membership durable;
    public volatile IntPredicate removable = memberId -> true;
    public volatile boolean leadsFirst;
    /** Whether the log's stored options have a {@link io.synod.spi.Seal}. */
    public volatile boolean isSealed;
    /** Whether the replica was found on disk, and the catalog has yet to confirm that no recovery has replaced it. */
    public volatile boolean mayBeObsolete;
    /** The voters that could not catch up for lack of space, when this replica last got an order as the leader. */
    public volatile long stranded;
    /** Frees disk space for the file {@code membership}, if the node has a reserve. May block. */
    public volatile Runnable freeSpace = () -> {};
    /** Handles requests to skip a step of a state machine. Set only for the main log. */
    public volatile Function<SkipRequest, SkipStatus> skips = request -> SkipStatus.NO_MACHINE;
    public volatile int givenPriority = MembershipDescriptor.OWN_PRIORITY;

    /** Notes which members the replica hears. A recovery continues with one that the others then no longer hear. */
    public void onHeard(final long heard, final long members)
    {
        if (heard == members)
        {
            mayBeObsolete = false;
        }
    }

    /** Whether the replica must propose no commands if it leads. */
    public boolean holdsCommands()
    {
        return isSealed || mayBeObsolete;
    }

    /** Whether the replica is sealed, and has no command that could still be decided. */
    public boolean isSealInEffect(final long acceptedThrough, final long decidedThrough)
    {
        return isSealed && acceptedThrough <= decidedThrough;
    }

    /** Returns the membership that the replica would restart with; null until it participates. */
    public Membership membership()
    {
        return durable;
    }

    /** Returns this member's priority from the durable membership, or {@code ownPriority} if no operator set one. */
    public int priority(final int ownPriority)
    {
        final int given = givenPriority;
        return given == MembershipDescriptor.OWN_PRIORITY ? ownPriority : given;
    }

    /**
     * Asks the replica to propose a change in its next iteration, if it leads and its membership has this epoch.
     * Leadership is transferred only to a voter that has caught up. Repeating an order that is still queued has no
     * effect.
     */
    public void change(final int epoch, final MemberOrder order)
    {
        final Order next = new Order(epoch, order);
        if (!orders.contains(next))
        {
            orders.add(next);
        }
    }

    /** Makes this replica campaign as soon as its log is formed, unless another initial member has done so. */
    public void leadFirst()
    {
        leadsFirst = true;
    }

    /**
     * Sets a condition for the removal of a member. The replica thread tests it for each request, and makes the client
     * retry while it is false.
     */
    public void removeOnlyIf(final IntPredicate condition)
    {
        removable = condition;
    }

    /** Whether the main log may remove a node now. */
    public boolean mayRemove(final int id)
    {
        return removable.test(id);
    }
}
