// SPDX-License-Identifier: Apache-2.0
package io.synod.services.runtime;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Compares the heap that a service takes on this member with the member's heap, and with the service's limit. */
final class ServiceHeap
{
    /** Verifying a snapshot needs a second copy of the state, and the garbage collector needs space too. */
    private static final double SAFE_SHARE = 0.35;
    /** A smaller state is not to blame if other state machines have filled the heap. */
    private static final long MIN_ALARM_BYTES = 1 << 20;

    private final StateQuota quota;
    private final AtomicReference<byte[]> order = new AtomicReference<>();
    /** 0 if the application has set none. */
    private long limit;
    private List<String> allowed = List.of();
    private volatile long stateBytes;
    private volatile long usedBytes;
    volatile long availableBytes = Long.MAX_VALUE;
    /** What the other state machines of this log take, and those of other logs. */
    volatile long othersBytes;
    volatile long otherLogsBytes;

    ServiceHeap(final StateQuota quota)
    {
        this.quota = quota;
    }

    /** Call this before the member starts. */
    void limit(final long bytes, final List<String> allowedMethods)
    {
        limit = bytes;
        allowed = allowedMethods;
    }

    /** Publishes estimates, so that a store on the same member leaves that much heap to the service. */
    void onUsed(final long ofState, final long ofContext, final boolean isOutdated)
    {
        final long known = isOutdated ? 0 : ofState;
        if (stateBytes != known || usedBytes >> 16 != (ofState + ofContext) >> 16)
        {
            stateBytes = known;
            usedBytes = ofState + ofContext;
        }
    }

    void onMeasured(final long bytes, final long sequence)
    {
        final boolean isOver = limit > 0 ? bytes > limit : isUnsafe(bytes);
        order.set(quota.isSetTo(isOver, allowed) ? null : StateQuota.orderOf(sequence, isOver, allowed));
    }

    private boolean isUnsafe(final long bytes)
    {
        return bytes > Math.max(MIN_ALARM_BYTES, safeBytes());
    }

    private long safeBytes()
    {
        return (long)(SAFE_SHARE * Math.max(0, availableBytes - othersBytes - otherLogsBytes));
    }

    long usedBytes()
    {
        return usedBytes;
    }

    /** Returns an order for the {@link StateQuota}, or null. If it is lost, the next measurement makes another. */
    byte[] takeOrder()
    {
        return order.getAndSet(null);
    }

    /** See {@link io.synod.StateLimit#alarm}. */
    String alarm()
    {
        if (quota.isOn())
        {
            return "a service rejects commands, because its state has reached its limit: raise -Xmx or withHeapLimit";
        }
        return !isUnsafe(stateBytes) ? null :
            "a service's state takes about " + (stateBytes >> 20) + " MiB of heap, and only " + (safeBytes() >> 20) +
            " MiB leave enough for its snapshots; it still accepts commands";
    }
}
