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

/** Lets other threads of the node read and change a replica's membership. No public method blocks. */
public final class MemberControl
{
    /** A change that is valid only in one epoch. A null change keeps the members, and only starts a new epoch. */
    public record Order(int epoch, MemberOrder change)
    {
    }

    private final Queue<Order> orders = new ConcurrentLinkedQueue<>();
    private final CommandHold hold = new CommandHold();

    // Written by the replica thread.
    private volatile Membership durable;
    private volatile int givenPriority = MembershipDescriptor.OWN_PRIORITY;
    private volatile long stranded;

    // Written by the node.
    private volatile boolean leadsFirst;
    private volatile IntPredicate removable = memberId -> true;
    private volatile Runnable reserve = () -> {};
    private volatile Function<SkipRequest, SkipStatus> skips = request -> SkipStatus.NO_MACHINE;

    public CommandHold hold()
    {
        return hold;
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

    /** Publishes a membership that the replica has stored, with this member's priority in it. */
    void onDurable(final Membership members, final int priority)
    {
        givenPriority = priority;
        durable = members;
    }

    /** The voters that could not catch up for lack of space, when this replica last got an order as the leader. */
    public long stranded()
    {
        return stranded;
    }

    void onStranded(final long voters)
    {
        stranded = voters;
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

    /** The number of orders that {@link #takeOrder} can return. */
    int orderCount()
    {
        return orders.size();
    }

    Order takeOrder()
    {
        return orders.remove();
    }

    /** Makes this replica campaign as soon as its log is formed, unless another initial member has done so. */
    public void leadFirst()
    {
        leadsFirst = true;
    }

    boolean leadsFirst()
    {
        return leadsFirst;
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

    /** Sets what frees disk space for the file {@code membership}, if the node has a reserve. It may block. */
    public void freeSpaceWith(final Runnable release)
    {
        reserve = release;
    }

    void freeSpace()
    {
        reserve.run();
    }

    /** Sets who handles requests to skip a step of a state machine. Only the main log has a handler. */
    public void skipWith(final Function<SkipRequest, SkipStatus> handler)
    {
        skips = handler;
    }

    public SkipStatus skip(final SkipRequest request)
    {
        return skips.apply(request);
    }
}
