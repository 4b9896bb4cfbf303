// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

import org.agrona.collections.LongLongConsumer;

import io.synod.ReplicatedStateMachine;
import io.synod.protocol.Entry;
import io.synod.protocol.Slot;
import io.synod.support.ServiceState;
import io.synod.transport.client.MachineMethod;

/**
 * Hashes the large states of services on members that may pause. Each later {@link StateSample} has the last hash as a
 * further part, whose key depends on the slot. So exactly those members compare it that have hashed at that slot.
 */
public final class StateHashes
{
    private static final long KEY_MIX = 0x9E3779B97F4A7C15L;
    /** Hashes are 4 to 8 times their duration apart, so that even a slow member is ready most of the time. */
    private static final int PERIOD_PER_DURATION = 8;

    private static final class Part
    {
        private final long key;
        private final ServiceState state;
        private long slot = Slot.NONE;
        private long hash;

        private Part(final long key, final ServiceState state)
        {
            this.key = key;
            this.state = state;
        }
    }

    private final MachineCalls calls;
    private final Part[] parts;
    private volatile boolean mayPause;
    private volatile boolean isHashing;
    /** A power of two, so that a faster member also hashes wherever a slower one does. */
    private volatile long minPeriodNs = 1;

    StateHashes(final ReplicatedStateMachine machine, final MachineCalls calls)
    {
        this.calls = calls;
        final List<Part> all = new ArrayList<>();
        machine.versionParts((code, key) -> all.add(new Part(key, code == null ? null : code.serviceState())));
        parts = all.stream().filter(part -> part.state != null).toArray(Part[]::new);
    }

    /** Called by the replica thread. */
    public void mayPause(final boolean may)
    {
        if (may != mayPause)
        {
            mayPause = may;
        }
    }

    /** Called by the replica thread, with the time that the running hash has taken so far. */
    public void onDuration(final long durationNs)
    {
        minPeriodNs = Long.highestOneBit(Math.max(1, PERIOD_PER_DURATION * durationNs));
    }

    /** Any thread may call this. */
    public boolean isHashing()
    {
        return isHashing;
    }

    boolean isDue(final long previousNs, final Entry entry)
    {
        boolean isDue = false;
        for (final Part part : parts)
        {
            isDue |= part.state.isHashDue(previousNs, entry.timeNs());
        }
        return isDue && isAllowed(previousNs, entry);
    }

    private boolean isAllowed(final long previousNs, final Entry entry)
    {
        final long periodNs = minPeriodNs;
        return mayPause && previousNs / periodNs != entry.timeNs() / periodNs;
    }

    void hashIfDue(final long previousNs, final Entry entry)
    {
        final boolean isAllowed = isAllowed(previousNs, entry);
        for (final Part part : parts)
        {
            if (isAllowed && part.state.isHashDue(previousNs, entry.timeNs()))
            {
                hash(part, entry.slot());
            }
        }
    }

    private void hash(final Part part, final long slot)
    {
        isHashing = true;
        calls.enter(MachineMethod.DIGEST);
        try
        {
            part.hash = part.state.hash(this::onProgress);
            part.slot = slot;
        }
        catch (final CancellationException mayHaveToLead)
        {
            // The previous hash still holds for its slot.
        }
        calls.exit();
        isHashing = false;
    }

    private void onProgress()
    {
        calls.onProgress();
        if (!mayPause)
        {
            throw new CancellationException();
        }
    }

    /** Passes the key and the value of each service's last hash. */
    void forEach(final LongLongConsumer hashes)
    {
        for (final Part part : parts)
        {
            if (part.slot != Slot.NONE)
            {
                hashes.accept(part.key ^ part.slot * KEY_MIX, part.hash);
            }
        }
    }

    void onRestored()
    {
        Stream.of(parts).forEach(part -> part.slot = Slot.NONE);
    }
}
