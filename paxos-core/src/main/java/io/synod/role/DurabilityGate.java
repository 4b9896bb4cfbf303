// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.Arrays;

import io.synod.annotation.Internal;
import io.synod.port.Outbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;

/**
 * Holds back each answer that vouches for state until that state is durable. The journal is sequential, so one position
 * covers everything before it: that of a promise also covers the entries that the promise reports. Only this class
 * sends {@code accepted} and {@code promise}; the member's own votes for itself pass through it too.
 * <pre>
 *    append --- hold(end position) ---&gt; [ ring ] --- onDurable(position) ---&gt; flush: one cumulative accepted
 * </pre>
 */
@Internal
public final class DurabilityGate
{
    private final int memberId;
    private final Outbox outbox;
    private final int maxCapacity;
    private int mask;
    private long[] positions;
    private long[] ballots;
    private long[] slots;
    private long head;
    private long tail;

    private long durablePosition;
    private long heldPosition;
    private long acceptedBallot = Ballot.NONE;
    private long acceptedThrough = Slot.NONE;
    private boolean isAcceptedDue;

    private final PromiseStream promises;
    private long promisePosition;
    private long promiseBallot = Ballot.NONE;

    /** An empty gate with room for this many acknowledgements, a power of two. */
    public DurabilityGate(final int memberId, final int capacity, final Outbox outbox, final PromiseStream promises)
    {
        this(memberId, capacity, capacity, outbox, promises);
    }

    /** An empty gate that grows on demand. Both capacities are powers of two. */
    public DurabilityGate(
        final int memberId,
        final int capacity,
        final int maxCapacity,
        final Outbox outbox,
        final PromiseStream promises)
    {
        this.maxCapacity = maxCapacity;
        this.memberId = memberId;
        this.outbox = outbox;
        this.promises = promises;
        this.mask = capacity - 1;
        this.positions = new long[capacity];
        this.ballots = new long[capacity];
        this.slots = new long[capacity];
    }

    /**
     * Starts from a recovered journal: everything in it is durable, and is acknowledged again if a leader asks.
     * {@code chainThrough} is the last slot that the acceptor vouches for.
     */
    public void recovered(final long position, final long chainBallot, final long chainThrough)
    {
        durablePosition = position;
        acceptedBallot = chainBallot;
        acceptedThrough = chainThrough;
    }

    /** Whether there is no room for one more acknowledgement. An accept must be ignored then; the leader repeats it. */
    public boolean isFull()
    {
        return tail - head >= maxCapacity;
    }

    /** Holds the acknowledgement of the slots through one, until the record that ends at a position is durable. */
    public void holdAccepted(final long position, final long ballot, final long through)
    {
        Verify.that(!isFull(), "the gate has room");
        if (tail - head > mask)
        {
            positions = doubled(positions);
            ballots = doubled(ballots);
            slots = doubled(slots);
            mask = slots.length - 1;
        }
        final int i = (int)tail & mask;
        positions[i] = position;
        ballots[i] = ballot;
        slots[i] = through;
        tail++;
        heldPosition = position;
    }

    /** With the old ring in both halves, each element is at its index under the new mask. */
    private static long[] doubled(final long[] ring)
    {
        final long[] longer = Arrays.copyOf(ring, 2 * ring.length);
        System.arraycopy(ring, 0, longer, ring.length, ring.length);
        return longer;
    }

    /** Holds a promise with the headers from a slot on. It replaces an earlier one, whose ballot can no longer win. */
    public void holdPromise(final long position, final long ballot, final long fromSlot)
    {
        promisePosition = position;
        promiseBallot = ballot;
        heldPosition = Math.max(heldPosition, position);
        promises.start(ballot, fromSlot);
    }

    /** A decided entry was stored. The next part of a promise may report it, and so must wait for its record. */
    public void onFilled(final long position)
    {
        promisePosition = Math.max(promisePosition, position);
        heldPosition = Math.max(heldPosition, position);
    }

    /**
     * A candidate asks again because parts of the promise were lost: sends the headers from a slot on again. The
     * promise may be older than this member's last restart; the journal holds it before its tail.
     */
    public void repeatPromise(final long ballot, final long fromSlot, final long tailPosition)
    {
        if (ballot == promiseBallot)
        {
            promises.start(ballot, fromSlot);
        }
        else
        {
            holdPromise(tailPosition, ballot, fromSlot);
        }
    }

    /** An accept came again: sends the acknowledgement again, since the first one may be lost. */
    public void repeatAccepted(final long ballot)
    {
        isAcceptedDue |= ballot == acceptedBallot;
    }

    /** The disk has the journal up to a position, which never falls. */
    public void onDurable(final long position)
    {
        Verify.that(position >= durablePosition, "the durable position never falls", position, durablePosition);
        durablePosition = position;
        while (head < tail && positions[(int)head & mask] <= position)
        {
            final int i = (int)head & mask;
            acceptedBallot = ballots[i];
            acceptedThrough = slots[i];
            isAcceptedDue = true;
            head++;
        }
    }

    /** Whether a promise of this member is durable, and so may be sent. */
    public boolean isPromiseDurable(final long ballot)
    {
        return ballot == promiseBallot && promisePosition <= durablePosition;
    }

    /** Whether something waits for the disk. */
    public boolean isWaiting()
    {
        return heldPosition > durablePosition;
    }

    public long durablePosition()
    {
        return durablePosition;
    }

    /** Sends what has become durable: one cumulative accepted, and the next parts of a promise. */
    public int flush(final Acceptor acceptor, final long decidedThrough)
    {
        int sent = 0;
        if (isAcceptedDue && Ballot.memberId(acceptedBallot) != memberId &&
            outbox.sendAccepted(Ballot.memberId(acceptedBallot), acceptedBallot, acceptedThrough))
        {
            isAcceptedDue = false;
            sent++;
        }
        if (promises.isActive())
        {
            sent += flushPromise(acceptor, decidedThrough);
        }
        return sent;
    }

    /** The last of its own slots that the leader of a ballot may acknowledge now; {@link Slot#NONE} if none is due. */
    public long takeOwnAccepted(final long ballot)
    {
        if (isAcceptedDue && acceptedBallot == ballot)
        {
            isAcceptedDue = false;
            return acceptedThrough;
        }
        return Slot.NONE;
    }

    /** The next part of this member's promise to itself, if that is durable; else null. */
    public PromisePart takeOwnPromise(final Acceptor acceptor, final long decidedThrough)
    {
        if (!promises.isActive() || Ballot.memberId(promiseBallot) != memberId || !isPromiseDurable(promiseBallot))
        {
            return null;
        }
        final PromisePart part = promises.make(acceptor, decidedThrough);
        promises.taken();
        return part;
    }

    private int flushPromise(final Acceptor acceptor, final long decidedThrough)
    {
        final int to = Ballot.memberId(promiseBallot);
        if (to == memberId || !isPromiseDurable(promiseBallot))
        {
            return 0;
        }
        if (acceptor.promisedBallot() != promiseBallot || acceptor.chainBallot() == promiseBallot)
        {
            // A higher ballot was promised, or the candidate leads already: it needs the promise no more.
            promises.stop();
            return 0;
        }
        int sent = 0;
        while (promises.isActive() && outbox.sendPromise(to, promiseBallot, promises.make(acceptor, decidedThrough)))
        {
            promises.taken();
            sent++;
        }
        return sent;
    }
}
