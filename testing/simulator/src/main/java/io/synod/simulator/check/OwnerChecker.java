// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

import io.synod.memory.MemoryRecord;

/**
 * Checks that a named subscription is moved or removed only by its owner, and that only an administrator reassigns it
 * (I15). In each run, only one subscription has owners.
 */
public final class OwnerChecker
{
    /** The name of the subscription that may have an owner. */
    public static final String NAME = "owned";

    private record Proposed(long slot, long ballot)
    {
    }

    private final Map<Proposed, String> clients = new HashMap<>();
    /**
     * The clients to which an administrator has asked to assign the subscription. Once an assignment is in the log, the
     * client is also in {@link #assigned}.
     */
    private final Set<String> assignees = new HashSet<>();
    private final Set<String> assigned = new HashSet<>();
    private String owner = "";
    private boolean exists;

    /** Records that an administrator asks to assign the subscription to a client that has never owned it. */
    public void onAssigning(final String assignee)
    {
        assignees.add(assignee);
    }

    /** Records that a leader has proposed a move or removal for a client that is not an administrator. */
    public void onProposed(final long slot, final long ballot, final String client)
    {
        clients.put(new Proposed(slot, ballot), client);
    }

    void clear()
    {
        clients.clear();
        assigned.clear();
        owner = "";
        exists = false;
    }

    void onPosition(final MemoryRecord record, final boolean isRemoved)
    {
        final String client = clients.remove(new Proposed(record.slot(), record.originBallot()));
        Violation.check(client == null || client.equals(owner) || isRemoved && !exists, "I15",
            "slot {} changes a subscription for a client that does not own it", record.slot());
        exists = !isRemoved;
        owner = isRemoved ? "" : owner;
    }

    void onOwner(final MemoryRecord record, final String newOwner)
    {
        if (exists && !owner.isEmpty() && !owner.equals(newOwner))
        {
            Violation.check(assignees.contains(newOwner) && assigned.add(newOwner), "I15",
                "slot {} changes a subscription's owner, although no administrator assigned it", record.slot());
        }
        owner = exists ? newOwner : "";
    }

    String owner()
    {
        return owner;
    }
}
