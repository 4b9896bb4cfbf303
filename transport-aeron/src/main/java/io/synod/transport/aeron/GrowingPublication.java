// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.aeron;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.aeron.ExclusivePublication;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

import io.synod.transport.driver.StreamFlow;

/**
 * A {@link RenewedPublication} that lengthens its terms (Aeron's fixed-size stream buffers) while they limit the
 * throughput to a distant receiver. That can happen because only half a term can be in flight. Aeron cannot resize a
 * term, so another publication takes over once it is connected and all frames of the previous publication are
 * delivered. The receiver must read the older of the two first.
 * <p>
 * As with {@link RenewedPublication}, two threads use this class: the <i>sender</i> thread calls {@link #toSend()}, and
 * the <i>owner</i> thread calls everything else.
 */
final class GrowingPublication implements AutoCloseable
{
    /** The term length for a distant receiver, which allows about 50 MB/s at a round trip of 80 ms. */
    static final int FAR_TERM_LENGTH = 8 << 20;

    /** The terms shrink after they were not needed for this time. A failed resize is also retried after this time. */
    static final long SHRINK_AFTER_NS = TimeUnit.SECONDS.toNanos(5);

    /**
     * Instructs the sender to switch to {@code next} once {@code flow} shows that the previous publication, {@code
     * last}, has delivered all its frames. The sender switches at once if {@code last} is null.
     */
    private record HandOver(RenewedPublication next, ExclusivePublication last, StreamFlow flow)
    {
    }

    private final Function<StreamTarget, RenewedPublication> opener;
    private final Semaphore permits;
    private final NanoClock clock;
    private final int shortTermLength;

    private RenewedPublication current;
    /** Null unless {@link #current} is being replaced. */
    private RenewedPublication next;
    private boolean hasPermit;
    private long neededNs;
    private long resizeAtNs;

    /** Written by the owner; null unless {@link #next} is connected. */
    private volatile HandOver handOver;
    /** Written by the sender. */
    private volatile RenewedPublication inUse;

    /**
     * Starts opening the target. Switching to longer terms needs one of the {@code permits}, which limit the total
     * memory of all streams.
     */
    GrowingPublication(
        final Function<StreamTarget, RenewedPublication> opener,
        final StreamTarget target,
        final Semaphore permits,
        final NanoClock clock)
    {
        this.opener = opener;
        this.permits = permits;
        this.clock = clock;
        shortTermLength = target.termLength();
        resizeAtNs = clock.nanoTime();
        current = opener.apply(target);
        inUse = current;
    }

    /**
     * Returns the publication that the sender should use. Returns null if none is open, or if a switch is waiting for
     * the previous publication to deliver its frames.
     */
    ExclusivePublication toSend()
    {
        final HandOver due = handOver;
        if (due != null && due.next != inUse)
        {
            if (due.last != null && inUse.toSend() == due.last && due.last.isConnected() &&
                due.last.position() > due.flow.deliveredPosition())
            {
                return null;
            }
            inUse = due.next;
        }
        return inUse.toSend();
    }

    /** Continues to open, renew or resize the publication. */
    int advance()
    {
        final int workCount = current.advance();
        if (next != null)
        {
            return workCount + next.advance() + replace();
        }
        final StreamFlow flow = current.flow();
        if (hasPermit)
        {
            shrinkIfUnused(flow);
        }
        else if (flow != null && flow.path.isFar() && shortTermLength < FAR_TERM_LENGTH &&
            inFlight(flow) >= shortTermLength / 4 && clock.nanoTime() - resizeAtNs >= 0 && permits.tryAcquire())
        {
            hasPermit = true;
            resize(FAR_TERM_LENGTH);
        }
        return workCount;
    }

    private void shrinkIfUnused(final StreamFlow flow)
    {
        final long nowNs = clock.nanoTime();
        if (flow != null && inFlight(flow) >= shortTermLength / 8)
        {
            neededNs = nowNs;
        }
        else if (nowNs - neededNs >= SHRINK_AFTER_NS && nowNs - resizeAtNs >= 0)
        {
            resize(shortTermLength);
        }
    }

    private static long inFlight(final StreamFlow flow)
    {
        return flow.sentPosition() - flow.deliveredPosition();
    }

    private void resize(final int termLength)
    {
        next = opener.apply(current.target().withTermLength(termLength));
        resizeAtNs = clock.nanoTime() + SHRINK_AFTER_NS;
    }

    private int replace()
    {
        if (inUse == next)
        {
            current.close();
            current = next;
            neededNs = clock.nanoTime();
        }
        else if (handOver != null)
        {
            return 0;
        }
        else if (next.flow() != null)
        {
            final StreamFlow flow = current.flow();
            handOver = new HandOver(next, flow == null ? null : current.publication(), flow);
            return 1;
        }
        else if (clock.nanoTime() - resizeAtNs < 0)
        {
            return 0;
        }
        else
        {
            // The new stream did not connect in time, so one of the two ends lacks the memory.
            next.close();
            resizeAtNs = clock.nanoTime() + SHRINK_AFTER_NS;
        }
        handOver = null;
        next = null;
        if (termLength() == shortTermLength)
        {
            releasePermit();
        }
        return 1;
    }

    private void releasePermit()
    {
        permits.release(hasPermit ? 1 : 0);
        hasPermit = false;
    }

    RenewedPublication current()
    {
        return current;
    }

    int termLength()
    {
        return current.target().termLength();
    }

    /** Call this after the sender has stopped. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(current, next);
        next = null;
        releasePermit();
    }
}
