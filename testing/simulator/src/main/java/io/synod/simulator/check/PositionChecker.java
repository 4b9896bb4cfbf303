// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

import io.synod.memory.MemoryRecord;
import io.synod.protocol.SubscriptionDescriptor;
import io.synod.session.OwnerRecord;
import io.synod.session.SavedPositions;

/** Models the positions of named subscriptions independently, and checks every member against the model (I15). */
public final class PositionChecker
{
    private enum Kind
    {
        OWNER(""), FILTER("filter "), READER("reader ");

        private final String prefix;

        Kind(final String prefix)
        {
            this.prefix = prefix;
        }
    }

    private record Attribute(String name, Kind kind)
    {
    }

    private static final int KEY_LENGTH = 16;

    private final Map<String, Long> positions = new HashMap<>();
    private final Map<Long, Long> digests = new HashMap<>();
    /** What each key of an {@link OwnerRecord} means, for every name that has been in the log. */
    private final Map<ByteBuffer, Attribute> attributes = new HashMap<>();
    private final Map<Attribute, Long> values = new HashMap<>();
    private final OwnerChecker owners = new OwnerChecker();

    void clear()
    {
        positions.clear();
        digests.clear();
        values.clear();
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
            onRecord(record, name.length());
            return;
        }
        if (!positions.containsKey(name))
        {
            learnKeys(name);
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
            values.keySet().removeIf(attribute -> attribute.name.equals(name));
        }
        else if (positions.containsKey(name) || positions.size() < SavedPositions.MAX_NAMES)
        {
            positions.merge(name, nextSequence, Math::max);
        }
    }

    private void learnKeys(final String name)
    {
        for (final Kind kind : Kind.values())
        {
            final byte[] hash = OwnerRecord.keyOf((kind.prefix + name).getBytes(StandardCharsets.US_ASCII));
            attributes.put(ByteBuffer.wrap(hash, 0, KEY_LENGTH), new Attribute(name, kind));
        }
    }

    private void onRecord(final MemoryRecord record, final int length)
    {
        final byte[] key = new byte[KEY_LENGTH];
        record.body().getBytes(SubscriptionDescriptor.HEADER_LENGTH + 1, key);
        final Attribute attribute = attributes.get(ByteBuffer.wrap(key));
        final String value = OwnerRecord.owner(record.body(), SubscriptionDescriptor.HEADER_LENGTH, length);
        Violation.check(attribute != null, "I15", "slot {} has a record for no known subscription", record.slot());
        if (attribute.kind == Kind.OWNER)
        {
            Violation.check(OwnerChecker.NAME.equals(attribute.name), "I15",
                "slot {} gives an owner to a subscription that only anonymous clients use", record.slot());
            owners.onOwner(record, value);
        }
        else if (positions.containsKey(attribute.name))
        {
            final long id = Long.parseLong(value);
            final Long before = values.put(attribute, id);
            Violation.check(attribute.kind != Kind.FILTER || before == null || before == id, "I15",
                "slot {} changes the filter of a subscription", record.slot());
        }
    }

    private long valueOf(final String name, final Kind kind)
    {
        return values.getOrDefault(new Attribute(name, kind), 0L);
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
                Violation.check(
                    table.filterId(i) == valueOf(name, Kind.FILTER) && table.readerId(i) == valueOf(name, Kind.READER),
                    "I15", "member {} at slot {} has a subscription whose filter or reader differs from the log's",
                    memberId, slot);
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
