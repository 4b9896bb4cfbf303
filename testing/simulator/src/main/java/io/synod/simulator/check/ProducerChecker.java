// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import io.synod.memory.MemoryRecord;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.EntryKind;
import io.synod.session.ProducerState;

/**
 * Checks producers (I22) and atomic appends (I23) in the decided log. A producer numbers its commands, and each
 * simulated command contains its number. The checker compares these numbers with what leaders write and what clients
 * receive.
 */
public final class ProducerChecker
{
    private static final long TAG = 0xA7;
    private static final int TAG_SHIFT = 56;
    private static final int INSTANCE_SHIFT = 32;
    private static final int INSTANCE_MASK = 0xff_ffff;
    private static final long NUMBER_MASK = 0xffff_ffffL;
    private static final int REMAINING_OFFSET = 8;
    private static final int COMMAND_LENGTH = 12;

    private record Stored(String name, long number)
    {
    }

    private static final class Name
    {
        private final List<ProducerState> openings = new ArrayList<>();
        private long sessionId;
        private long lastNumber;
        private long highestNumber;
        private long expiresNs = Long.MAX_VALUE;
        private boolean hasEverExpired;

        private ProducerState holder()
        {
            return openings.get(openings.size() - 1);
        }
    }

    private final Map<String, Name> names = new HashMap<>();
    private final Map<Long, Name> bySession = new HashMap<>();
    private final Map<Long, Stored> bySequence = new HashMap<>();

    /** Creates a command that is followed by {@code remaining} others in its atomic append. */
    public static byte[] command(final long instance, final long number, final int remaining, final int padding)
    {
        final UnsafeBuffer command = new UnsafeBuffer(new byte[COMMAND_LENGTH + padding]);
        command.putLong(0, idOf(instance, number));
        command.putInt(REMAINING_OFFSET, remaining);
        return command.byteArray();
    }

    /** The command's unique id, by which the {@link OrderChecker} identifies it. */
    public static long idOf(final long instance, final long number)
    {
        return TAG << TAG_SHIFT | instance << INSTANCE_SHIFT | number;
    }

    static boolean isTagged(final long id)
    {
        return id >>> TAG_SHIFT == TAG;
    }

    void clear()
    {
        names.clear();
        bySession.clear();
        bySequence.clear();
    }

    void onDecided(final MemoryRecord record)
    {
        names.values().forEach(name -> name.hasEverExpired |= record.timeNs() >= name.expiresNs);
        if (record.kind() == EntryKind.SESSION_OPEN && record.body().capacity() > BatchDescriptor.OPEN_LENGTH)
        {
            onOpened(record, ProducerState.decode(record.body(), BatchDescriptor.OPEN_LENGTH));
        }
        else if (record.kind() == EntryKind.SESSION_CLOSE)
        {
            final Name name = bySession.remove(BatchDescriptor.sessionId(record.body(), 0));
            if (name != null)
            {
                name.sessionId = 0;
                name.expiresNs = record.timeNs() + name.holder().expiryNs();
            }
        }
        else if (record.kind() == EntryKind.BATCH)
        {
            onBatch(record);
        }
    }

    private void onOpened(final MemoryRecord record, final ProducerState state)
    {
        final Name name = names.computeIfAbsent(state.name(), absent -> new Name());
        Violation.check(name.sessionId == 0, "I22",
            "slot {} opens a session for a producer whose session {} is still open", record.slot(), name.sessionId);
        if (!name.openings.isEmpty() && record.timeNs() < name.expiresNs)
        {
            Violation.check(state.epoch() >= name.holder().epoch(), "I22",
                "slot {} lowers a producer's epoch to {} from {}", record.slot(), state.epoch(), name.holder().epoch());
            Violation.check(state.lastNumber() == name.lastNumber, "I22",
                "slot {} opens a producer's session after number {}, but the producer's last number is {}",
                record.slot(), state.lastNumber(), name.lastNumber);
        }
        name.openings.add(state);
        name.sessionId = record.slot();
        name.lastNumber = state.lastNumber();
        name.highestNumber = Math.max(name.highestNumber, name.lastNumber);
        name.expiresNs = Long.MAX_VALUE;
        bySession.put(record.slot(), name);
    }

    private void onBatch(final MemoryRecord record)
    {
        final DirectBuffer body = record.body();
        long nextInAtomic = 0;
        int at = 0;
        for (int i = 0; i < record.commandCount(); i++)
        {
            final int length = BatchDescriptor.length(body, at);
            final int from = at + BatchDescriptor.HEADER_LENGTH;
            final long id = length >= COMMAND_LENGTH ? body.getLong(from) : 0;
            Violation.check(nextInAtomic == 0 || id == nextInAtomic, "I23",
                "in slot {}, the command at index {} interrupts an atomic append", record.slot(), i);
            nextInAtomic = isTagged(id) && body.getInt(from + REMAINING_OFFSET) > 0 ? id + 1 : 0;
            final Name name = bySession.get(BatchDescriptor.sessionId(body, at));
            if (name != null)
            {
                onCommand(name, id, record.firstSequence() + i);
            }
            at += BatchDescriptor.storedLength(record.body(), at);
        }
        Violation.check(nextInAtomic == 0, "I23", "slot {} ends in the middle of an atomic append", record.slot());
    }

    private void onCommand(final Name name, final long id, final long sequence)
    {
        final long instance = id >>> INSTANCE_SHIFT & INSTANCE_MASK;
        Violation.check(instance == name.holder().instance(), "I22",
            "sequence {} is from the producer instance {}, which instance {} has fenced", sequence, instance,
            name.holder().instance());
        final long number = id & NUMBER_MASK;
        Violation.check(number == name.lastNumber + 1, "I22",
            "sequence {} has the producer's number {}, but its previous number is {}", sequence, number,
            name.lastNumber);
        name.lastNumber++;
        name.highestNumber = Math.max(name.highestNumber, name.lastNumber);
        bySequence.put(sequence, new Stored(name.holder().name(), name.lastNumber));
    }

    /**
     * Checks that the acknowledged command with this number is in the log. {@code sequence} is 0 if the log no longer
     * knows the command's sequence.
     */
    public void onAcknowledged(final String name, final long number, final long sequence)
    {
        Violation.check(sequence == 0 ? number <= names.get(name).highestNumber :
            new Stored(name, number).equals(bySequence.get(sequence)), "I22",
            "a producer's number {} was acknowledged with sequence {}, but the log does not have it there", number,
            sequence);
    }

    public void onFenced(final String name, final long instance, final long epoch)
    {
        boolean wasHolder = false;
        boolean isFenced = false;
        for (final ProducerState opening : names.getOrDefault(name, new Name()).openings)
        {
            wasHolder |= opening.instance() == instance;
            isFenced |= opening.instance() != instance && (wasHolder || opening.epoch() > epoch);
        }
        Violation.check(isFenced, "I22",
            "producer {} with epoch {} was told that it is fenced, but no other instance has replaced it", instance,
            epoch);
    }

    /** Called when the log reports that it has forgotten a producer. Checks that the name expired at some point. */
    public void onForgotten(final String name)
    {
        Violation.check(names.get(name).hasEverExpired, "I22",
            "a producer was told that its name has expired, but it has not");
    }

    /**
     * The last command number under this producer name. A new producer starts after it if the log has forgotten the
     * name.
     */
    public long lastNumber(final String name)
    {
        return names.getOrDefault(name, new Name()).lastNumber;
    }
}
