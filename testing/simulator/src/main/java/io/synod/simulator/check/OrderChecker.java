// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;

import io.synod.CommandHandler;
import io.synod.memory.MemoryRecord;
import io.synod.protocol.BatchDescriptor;
import io.synod.protocol.EntryKind;
import io.synod.protocol.Rejection;
import io.synod.session.SessionTable;

/**
 * The total order of commands, as clients see it. Each slot's entry is taken from the first member that decides it.
 * Checks that:
 * <ul>
 * <li>sequences are dense, each session's requests appear once and in order, and time never decreases (I12);
 * <li>all members have the same session table at the same slot (I13);
 * <li>acknowledgements match the order (I14);
 * <li>an entry marks each restore (I19).
 * </ul>
 */
public final class OrderChecker
{
    private final Map<Long, Long> lastRequestOf = new HashMap<>();
    private final Map<Long, Long> digests = new HashMap<>();
    private final List<Long> commands = new ArrayList<>();
    private final List<MemoryRecord> records = new ArrayList<>();
    private final IntArrayList offsets = new IntArrayList();
    private final Set<Long> seen = new HashSet<>();
    /** The decided record of every slot. */
    private final List<MemoryRecord> decided = new ArrayList<>();
    /** The first slot after each backup that was restored. */
    private final Set<Long> restored = new HashSet<>();
    private final PositionChecker positions = new PositionChecker();
    private final ProducerChecker producers = new ProducerChecker();
    private final ConditionChecker conditions = new ConditionChecker();
    /** The rejected request ids of each session, in order. */
    private final Map<Long, List<Long>> rejectedOf = new HashMap<>();
    private long slots;
    private long lastTimeNs = Long.MIN_VALUE;
    /** Whether each command begins with a unique number. */
    private final boolean isNumbered;

    /** Creates a checker. With {@code isNumbered}, the first eight bytes of each command are unique. */
    public OrderChecker(final boolean isNumbered)
    {
        this.isNumbered = isNumbered;
    }

    /** A command's unique id: the number that it begins with, or else its session and request id. */
    long numberOf(final long sessionId, final long requestId, final DirectBuffer buffer, final int offset)
    {
        return isNumbered ? buffer.getLong(offset) : sessionId << 32 | requestId;
    }

    /** Adds a decided record to the order, unless another member has already decided its slot. */
    public void onDecided(final MemoryRecord record)
    {
        if (record.slot() <= slots)
        {
            return;
        }
        Violation.check(record.slot() == slots + 1, "I9", "slot {} was decided next, but the last decided slot is {}",
            record.slot(), slots);
        slots++;
        decided.add(record);
        Violation.check(record.timeNs() >= lastTimeNs, "I12",
            "the replicated time of slot {} is below that of the previous slot", record.slot());
        lastTimeNs = record.timeNs();
        Violation.check((record.kind() == EntryKind.RESTORED) == restored.contains(record.slot()), "I19",
            "slot {} has kind {}, but exactly the first slot after a backup must have the kind RESTORED", record.slot(),
            record.kind());
        Violation.check(record.firstSequence() == commands.size() + 1, "I12",
            "slot {} starts at sequence {}, but the previous slots have {} commands", record.slot(),
            record.firstSequence(), commands.size());
        if (isNumbered)
        {
            producers.onDecided(record);
        }
        switch (record.kind())
        {
            case EntryKind.BATCH -> onBatch(record);
            case EntryKind.REJECTION -> onRejection(record.body());
            case EntryKind.SESSION_OPEN -> lastRequestOf.put(record.slot(), 0L);
            case EntryKind.SESSION_CLOSE -> lastRequestOf.remove(BatchDescriptor.sessionId(record.body(), 0));
            case EntryKind.SUBSCRIPTION -> positions.onDecided(record);
            default ->
            {
                // Other entries are invisible to clients.
            }
        }
    }

    /** Copies the decided records of another log, in preparation for a {@link #restore}. */
    public void copy(final OrderChecker other)
    {
        decided.addAll(other.decided);
        restored.addAll(other.restored);
    }

    /** Makes an entry the decided one of its slot, as a recovery does. Call {@link #restore} afterward. */
    public void adopt(MemoryRecord record)
    {
        if (record.slot() <= decided.size())
        {
            decided.remove((int)record.slot() - 1);
        }
        decided.add((int)record.slot() - 1, record);
    }

    /** Continues from a backup that ends at {@code throughSlot}, and forgets all later decisions. */
    public void restore(final long throughSlot)
    {
        final List<MemoryRecord> kept = List.copyOf(decided.subList(0, (int)throughSlot));
        lastRequestOf.clear();
        digests.clear();
        commands.clear();
        records.clear();
        offsets.clear();
        seen.clear();
        decided.clear();
        positions.clear();
        producers.clear();
        conditions.clear();
        rejectedOf.clear();
        slots = 0;
        lastTimeNs = Long.MIN_VALUE;
        restored.removeIf(slot -> slot > throughSlot);
        kept.forEach(this::onDecided);
        restored.add(throughSlot + 1);
    }

    private void onBatch(final MemoryRecord record)
    {
        int at = 0;
        for (int i = 0; i < record.commandCount(); i++)
        {
            final long sessionId = BatchDescriptor.sessionId(record.body(), at);
            final long requestId = BatchDescriptor.requestId(record.body(), at);
            final Long last = lastRequestOf.get(sessionId);
            Violation.check(last != null, "I12", "session {} is not open, but its request {} is in the log", sessionId,
                requestId);
            Violation.check(requestId == last + 1, "I12",
                "session {} has request {} in the log directly after request {}", sessionId, requestId, last);
            lastRequestOf.put(sessionId, requestId);
            final long command =
                numberOf(sessionId, requestId, record.body(), at + BatchDescriptor.HEADER_LENGTH);
            Violation.check(seen.add(command), "I14", "command {} is in the log twice", command);
            conditions.onDecided(command, record.body().getStringWithoutLengthUtf8(
                at + BatchDescriptor.HEADER_LENGTH + BatchDescriptor.length(record.body(), at),
                BatchDescriptor.subjectLength(record.body(), at)), i == record.commandCount() - 1);
            commands.add(command);
            records.add(record);
            offsets.addInt(at);
            at += BatchDescriptor.storedLength(record.body(), at);
        }
    }

    private void onRejection(final DirectBuffer body)
    {
        final long sessionId = BatchDescriptor.sessionId(body, 0);
        for (int i = 0; i < Rejection.count(body, 0); i++)
        {
            final long requestId = BatchDescriptor.requestId(body, 0) + i;
            Violation.check(Objects.equals(lastRequestOf.put(sessionId, requestId), requestId - 1), "I12",
                "request {} of session {} is rejected out of order", requestId, sessionId);
            rejectedOf.computeIfAbsent(sessionId, id -> new ArrayList<>()).add(requestId);
        }
    }

    /** The request id of a session's command, which is given by its index among those in the log, from 1. */
    public long requestIdOf(final long sessionId, final long index)
    {
        long requestId = index;
        for (final long rejected : rejectedOf.getOrDefault(sessionId, List.of()))
        {
            requestId += rejected <= requestId ? 1 : 0;
        }
        return requestId;
    }

    public ConditionChecker conditions()
    {
        return conditions;
    }

    /** Checks a member's session table after it has decided up to {@code slot}. */
    public void onSessions(final int memberId, final long slot, final SessionTable sessions)
    {
        if (onDigest(memberId, slot, sessions.digest()) && slot == slots)
        {
            Violation.check(
                sessions.openSessions() == lastRequestOf.size(), "I13",
                "member {} at slot {} has {} open sessions, but the log gives {}", memberId, slot,
                sessions.openSessions(), lastRequestOf.size());
            lastRequestOf.forEach((sessionId, last) -> Violation.check(
                sessions.expectedRequestId(sessionId) == last + 1, "I13",
                "the session table of member {} at slot {} disagrees with the log, in which session {} " +
                "ends with request {}", memberId, slot, sessionId, last));
        }
    }

    public ProducerChecker producers()
    {
        return producers;
    }

    public PositionChecker positions()
    {
        return positions;
    }

    /**
     * Checks that all members have the same session digest at a slot. Returns true if this member is the first to
     * report a digest for the slot.
     */
    public boolean onDigest(final int memberId, final long slot, final long digest)
    {
        final Long before = digests.putIfAbsent(slot, digest);
        Violation.check(
            before == null || before == digest, "I13",
            "the session table of member {} at slot {} differs from an earlier one at that slot", memberId, slot);
        return before == null;
    }

    /** Checks that an acknowledged command, identified by its unique number, is in the log at that sequence. */
    public void onAcknowledged(final long command, final long sequence)
    {
        Violation.check(sequence >= 1 && sequence <= commands.size(), "I14",
            "command {} was acknowledged with sequence {}, but the log has {} commands", command, sequence,
            commands.size());
        Violation.check(commands.get((int)sequence - 1) == command, "I14",
            "command {} was acknowledged with sequence {}, but that sequence has command {}", command, sequence,
            commands.get((int)sequence - 1));
    }

    public void onRead(
        final long sequence,
        final long timeNs,
        final long sessionId,
        final DirectBuffer buffer,
        final int offset,
        final int length)
    {
        Violation.check(
            sequence <= commands.size(), "I9", "a subscriber read sequence {}, but only {} commands are decided",
            sequence, commands.size());
        final MemoryRecord record = records.get((int)sequence - 1);
        final int at = offsets.getInt((int)sequence - 1);
        final boolean isSame = record.timeNs() == timeNs &&
            BatchDescriptor.sessionId(record.body(), at) == sessionId &&
            BatchDescriptor.length(record.body(), at) == length &&
            IntStream.range(0, length).allMatch(
                i -> record.body().getByte(at + BatchDescriptor.HEADER_LENGTH + i) == buffer.getByte(offset + i));
        Violation.check(isSame, "I9",
            "a subscriber read at sequence {} a command of session {} with {} bytes that differs from the log's",
            sequence, sessionId, length);
        final DirectBuffer subject = CommandHandler.subjectOf(buffer);
        Violation.check(
            conditions.subjectAt(sequence).equals(subject.getStringWithoutLengthUtf8(0, subject.capacity())),
            "I9", "a subscriber read sequence {} with another subject", sequence);
    }

    /** Whether a session is closed according to the order. A session's id is the slot that opened it. */
    public boolean isClosed(final long sessionId)
    {
        return sessionId <= slots && !lastRequestOf.containsKey(sessionId);
    }

    /** The unique number of the command at a sequence. Sequences start at 1. */
    public long commandAt(final long sequence)
    {
        return commands.get((int)sequence - 1);
    }

    public long timeAt(final long sequence)
    {
        return records.get((int)sequence - 1).timeNs();
    }

    public boolean isInOrder(final long command)
    {
        return seen.contains(command);
    }

    public long commandCount()
    {
        return commands.size();
    }

    public long slotCount()
    {
        return slots;
    }
}
