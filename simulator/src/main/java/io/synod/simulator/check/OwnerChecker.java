// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.synod.memory.MemoryRecord;

/**
 * Only its owner moves or removes a named subscription, and only an administrator takes it from its owner (I15). One
 * name in a run has owners.
 */
public final class OwnerChecker
{
    /** The name that may have an owner. */
    public static final String NAME = "owned";

    private record Proposed(long slot, long ballot)
    {
    }

    private final Map<Proposed, String> clients = new HashMap<>();
    /** The clients to which an administrator has assigned the name, and those whose assignment is in the log. */
    private final Set<String> heirs = new HashSet<>();
    private final Set<String> served = new HashSet<>();
    private String owner = "";
    private boolean exists;

    /** An administrator asks to give the name to a client that has never had it. */
    public void onAssigning(final String heir)
    {
        heirs.add(heir);
    }

    /** A leader has proposed a move or removal for a client that is no administrator. */
    public void onProposed(final long slot, final long ballot, final String client)
    {
        clients.put(new Proposed(slot, ballot), client);
    }

    void clear()
    {
        clients.clear();
        served.clear();
        owner = "";
        exists = false;
    }

    void onPosition(final MemoryRecord record, final boolean isRemoved)
    {
        final String client = clients.remove(new Proposed(record.slot(), record.originBallot()));
        Violation.check(client == null || client.equals(owner) || isRemoved && !exists, "I15",
            "a subscription is changed for a client that does not own it", record.slot());
        exists = !isRemoved;
        owner = isRemoved ? "" : owner;
    }

    void onOwner(final MemoryRecord record, final String newOwner)
    {
        if (exists && !owner.isEmpty() && !owner.equals(newOwner))
        {
            Violation.check(heirs.contains(newOwner) && served.add(newOwner), "I15",
                "a subscription changes its owner without an assignment", record.slot());
        }
        owner = exists ? newOwner : "";
    }

    String owner()
    {
        return owner;
    }
}
