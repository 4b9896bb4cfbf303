// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.HashMap;
import java.util.Map;

import io.synod.memory.MemoryRecord;
import io.synod.protocol.SubscriptionDescriptor;
import io.synod.session.SavedPositions;

/** Models the positions of named subscriptions independently, and checks every member against the model (I15). */
public final class PositionChecker
{
    private final Map<String, Long> positions = new HashMap<>();
    private final Map<Long, Long> digests = new HashMap<>();
    private final OwnerChecker owners = new OwnerChecker();

    void clear()
    {
        positions.clear();
        digests.clear();
        owners.clear();
    }

    public OwnerChecker owners()
    {
        return owners;
    }

    void onDecided(final MemoryRecord record)
    {
        final long nextSequence = SubscriptionDescriptor.nextSequence(record.body(), 0);
        final String name = record.body().getStringWithoutLengthAscii(
            SubscriptionDescriptor.HEADER_LENGTH, SubscriptionDescriptor.nameLength(record.body(), 0));
        if (name.startsWith(" "))
        {
            owners.onRecord(record, SubscriptionDescriptor.HEADER_LENGTH, name.length());
            return;
        }
        if (OwnerChecker.NAME.equals(name))
        {
            owners.onPosition(record, nextSequence == SubscriptionDescriptor.REMOVED);
        }
        Violation.check(nextSequence <= record.firstSequence(), "I15",
            "slot {} saves the position {}, which is beyond the log's next sequence {}", record.slot(), nextSequence,
            record.firstSequence());
        if (nextSequence == SubscriptionDescriptor.REMOVED)
        {
            positions.remove(name);
        }
        else if (positions.containsKey(name) || positions.size() < SavedPositions.MAX_NAMES)
        {
            positions.merge(name, nextSequence, Math::max);
        }
    }

    void onTable(final int memberId, final long slot, final boolean isNewest, final SavedPositions table)
    {
        final Long before = digests.putIfAbsent(slot, table.digest());
        Violation.check(before == null || before == table.digest(), "I15",
            "the saved positions of member {} at slot {} differ from earlier ones at that slot", memberId, slot);
        if (isNewest && before == null)
        {
            Violation.check(table.size() == positions.size(), "I15",
                "member {} at slot {} has {} named subscriptions, but the log gives {}", memberId, slot, table.size(),
                positions.size());
            for (int i = 0; i < table.size(); i++)
            {
                final String name = table.name(i).getStringWithoutLengthAscii(0, table.name(i).capacity());
                Violation.check(table.owner(i).equals(OwnerChecker.NAME.equals(name) ? owners.owner() : ""), "I15",
                    "member {} at slot {} has a subscription whose owner differs from the log's", memberId, slot);
                final long expected = positions.getOrDefault(name, 0L);
                Violation.check(table.nextSequence(i) == expected, "I15",
                    "member {} at slot {} has the saved position {}, but the log gives {}", memberId, slot,
                    table.nextSequence(i), expected);
            }
        }
    }

    /** A subscription's position according to the decided log; 0 if there is no such name. */
    public long positionOf(final String name)
    {
        return positions.getOrDefault(name, 0L);
    }
}
