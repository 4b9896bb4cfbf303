// SPDX-License-Identifier: Apache-2.0
package io.synod.machine;

import java.util.ArrayList;
import java.util.List;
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
            isDue |= mayPause && part.state.isHashDue(previousNs, entry.timeNs());
        }
        return isDue;
    }

    void hashIfDue(final long previousNs, final Entry entry)
    {
        // The permission ends during the first hash, and must cover those of the other services too.
        final boolean may = mayPause;
        for (final Part part : parts)
        {
            if (may && part.state.isHashDue(previousNs, entry.timeNs()))
            {
                isHashing = true;
                calls.enter(MachineMethod.DIGEST);
                part.hash = part.state.hash(calls::onProgress);
                part.slot = entry.slot();
                calls.exit();
                isHashing = false;
            }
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
