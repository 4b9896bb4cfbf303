// SPDX-License-Identifier: Apache-2.0
package io.synod.logs;

import java.util.HashMap;
import java.util.Map;

/**
 * Finds the replicas that are behind: they still lack a slot that their leader had decided ten seconds ago. A shorter
 * delay is ignored, because the replicas of a busy log always lag a little.
 */
final class ReplicaLags
{
    static final long BEHIND_NS = 10_000_000_000L;

    /** A slot that a replica has to reach. Its leader had decided the slot by {@code sinceNs}. */
    private record Goal(long slot, long sinceNs)
    {
    }

    private Map<Integer, Goal> goals = Map.of();
    private Map<Integer, Goal> unreached = new HashMap<>();

    /**
     * Whether a replica is behind, given its own and its leader's last decided slot. Call this once for each replica,
     * and then call {@link #endRound}.
     */
    boolean isBehind(final int id, final long slot, final long leadersSlot, final long nowNs)
    {
        if (slot >= leadersSlot)
        {
            return false;
        }
        final Goal old = goals.get(id);
        final Goal goal = old != null && slot < old.slot ? old : new Goal(leadersSlot, nowNs);
        unreached.put(id, goal);
        return nowNs - goal.sinceNs >= BEHIND_NS;
    }

    /** Forgets the replicas that have caught up or are gone. */
    void endRound()
    {
        goals = unreached;
        unreached = new HashMap<>();
    }
}
