// SPDX-License-Identifier: Apache-2.0
package io.synod.role;

import java.util.Arrays;

import io.synod.port.Outbox;
import io.synod.protocol.Ballot;
import io.synod.protocol.PromisePart;
import io.synod.protocol.Slot;
import io.synod.protocol.Verify;

/**
 * Delays each response that acknowledges state until that state is durable. The journal is sequential, so a durable
 * position covers all earlier records: once a promise is durable, so are the entries that it reports. Only this class
 * sends {@code accepted} and {@code promise}, and the member's votes for itself pass through it too.
 *
 * <pre>
 *    append --- defer(end position) ---&gt; [ ring ] --- onDurable(position) ---&gt; flush: one cumulative accepted
 * </pre>
 */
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
    private long deferredPosition;
    private long acceptedBallot = Ballot.NONE;
    private long acceptedThrough = Slot.NONE;
    private boolean isAcceptedDue;

    private final PromiseStream promises;
    private long promisePosition;
    private long promiseBallot = Ballot.NONE;

    /**
     * Creates a gate. Its ring of deferred acknowledgements starts at {@code capacity} and can grow to {@code
     * maxCapacity}. Both must be powers of two.
     */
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
     * Initializes the gate after replay. Everything in the journal is durable, and is acknowledged again if a leader
     * asks. {@code chainThrough} is the last slot that the acceptor may acknowledge.
     */
    public void recovered(final long position, final long chainBallot, final long chainThrough)
    {
        durablePosition = position;
        acceptedBallot = chainBallot;
        acceptedThrough = chainThrough;
    }

    /** Whether no more acknowledgements can be deferred. An accept must then be ignored; the leader resends it. */
    public boolean isFull()
    {
        return tail - head >= maxCapacity;
    }

    /**
     * If the gate is full, drops its newest acknowledgement, which the next one includes. Fetched entries need this:
     * no window limits them, and dropping one would make the member fetch all later ones again.
     */
    public void makeRoom()
    {
        tail -= isFull() ? 1 : 0;
    }

    /** Defers acknowledging the slots up to {@code through} until the journal is durable up to {@code position}. */
    public void deferAccepted(final long position, final long ballot, final long through)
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
        deferredPosition = position;
    }

    /**
     * Returns a ring of twice the size. Copying the old ring into both halves puts each element at its index under the
     * new mask.
     */
    private static long[] doubled(final long[] ring)
    {
        final long[] longer = Arrays.copyOf(ring, 2 * ring.length);
        System.arraycopy(ring, 0, longer, ring.length, ring.length);
        return longer;
    }

    /**
     * Defers a promise until the record that ends at {@code position} is durable. The promise will report the headers
     * of the entries from {@code fromSlot} on. It replaces any earlier promise, whose ballot is obsolete.
     */
    public void deferPromise(final long position, final long ballot, final long fromSlot)
    {
        promisePosition = position;
        promiseBallot = ballot;
        deferredPosition = Math.max(deferredPosition, position);
        promises.start(ballot, fromSlot);
    }

    /** Called when a fetched entry was stored. Promises may report it, so they must wait until it is durable. */
    public void onFilled(final long position)
    {
        promisePosition = Math.max(promisePosition, position);
        deferredPosition = Math.max(deferredPosition, position);
    }

    /**
     * Resends a promise from {@code fromSlot} on, for a candidate that lost parts of it. If the promise predates the
     * last restart, its position is unknown, so the journal's tail position is used.
     */
    public void repeatPromise(final long ballot, final long fromSlot, final long tailPosition)
    {
        if (ballot == promiseBallot)
        {
            promises.start(ballot, fromSlot);
        }
        else
        {
            deferPromise(tailPosition, ballot, fromSlot);
        }
    }

    /** Resends the acknowledgement after a duplicate accept, because the first one may have been lost. */
    public void repeatAccepted(final long ballot)
    {
        isAcceptedDue |= ballot == acceptedBallot;
    }

    /** Called when the journal is durable up to a position. The position never decreases. */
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

    /** Whether a deferred response is waiting for the disk. */
    public boolean isWaiting()
    {
        return deferredPosition > durablePosition;
    }

    /** The ballot of the last acknowledgement that has become durable. */
    public long acceptedBallot()
    {
        return acceptedBallot;
    }

    public long acceptedThrough()
    {
        return acceptedThrough;
    }

    public long durablePosition()
    {
        return durablePosition;
    }

    /** Sends what has become durable: one cumulative Accepted message, and the next parts of a promise. */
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

    /** Returns the leader's acknowledgement to itself: its last durable slot, or {@link Slot#NONE} if none is due. */
    public long takeOwnAccepted(final long ballot)
    {
        if (isAcceptedDue && acceptedBallot == ballot)
        {
            isAcceptedDue = false;
            return acceptedThrough;
        }
        return Slot.NONE;
    }

    /** Returns the next part of this member's promise to itself, or null if there is none or it is not durable yet. */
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
            // The promise is no longer needed: a higher ballot was promised, or the candidate already leads.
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
