// SPDX-License-Identifier: Apache-2.0
package io.synod.messaging;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.Caller;
import io.synod.StateLimit;

/**
 * The {@link StateLimit} of a log with messaging. It lets only members deliver and acknowledge messages, and leaves all
 * other requests to the state machine's own limit. A message is never rejected for lack of heap, because its sender
 * cannot take it back. The outbox counts in the node's heap budget, and reduces what the state machine's own limit may
 * use.
 *
 * @param inner the state machine's own limit; null if it has none.
 */
record MessagingLimit(StateLimit inner, LongSupplier outboxBytes, Supplier<String> courierAlarm) implements StateLimit
{
    static final String REFUSAL = "only members may deliver messages between logs, and only clients with the " +
        "right 'administer' may pause them";

    @Override
    public void onStart(final int memberId, final long heapBytes)
    {
        if (inner != null)
        {
            inner.onStart(memberId, heapBytes);
        }
    }

    @Override
    public long heapBytes()
    {
        return outboxBytes.getAsLong() + (inner == null ? 0 : Math.max(0, inner.heapBytes()));
    }

    @Override
    public boolean reclaim()
    {
        return inner != null && inner.reclaim();
    }

    @Override
    public void onOthersHeap(final long bytes)
    {
        if (inner != null)
        {
            inner.onOthersHeap(bytes);
        }
    }

    @Override
    public void onOtherLogsHeap(final long bytes)
    {
        if (inner != null)
        {
            inner.onOtherLogsHeap(bytes + outboxBytes.getAsLong());
        }
    }

    @Override
    public void onMaxCommandLength(final int length)
    {
        if (inner != null)
        {
            inner.onMaxCommandLength(length);
        }
    }

    @Override
    public DirectBuffer refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        return inner == null || Envelope.isEnvelope(buffer, offset, length) ? null :
            inner.refusalOf(buffer, offset, length);
    }

    @Override
    public DirectBuffer authorize(
        final Caller caller,
        final DirectBuffer request,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        if (!Envelope.isEnvelope(request, offset, length))
        {
            return inner == null ? StateLimit.super.authorize(caller, request, offset, length, refusals) :
                inner.authorize(caller, request, offset, length, refusals);
        }
        final int kind = request.getByte(offset + Long.BYTES);
        if (kind == Envelope.ARRIVED || kind == Envelope.IS_VALID ||
            caller.mayAdminister() && (kind == Envelope.PAUSE || kind == Envelope.RELEASE || kind == Envelope.RECEIVED))
        {
            return request;
        }
        refusals.accept(REFUSAL);
        return new UnsafeBuffer(Envelope.begin(Envelope.REFUSED).toBytes());
    }

    @Override
    public DirectBuffer authorizeTargets(
        final Predicate<String> targets,
        final DirectBuffer command,
        final int offset,
        final int length,
        final Consumer<String> refusals)
    {
        return inner == null || Envelope.isEnvelope(command, offset, length) ? command :
            inner.authorizeTargets(targets, command, offset, length, refusals);
    }

    @Override
    public byte[] ownCommand()
    {
        return inner == null ? null : inner.ownCommand();
    }

    @Override
    public String alarm()
    {
        final String own = courierAlarm.get();
        final String other = inner == null ? null : inner.alarm();
        return own == null ? other : other == null ? own : other + "; " + own;
    }
}
