// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.environment;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.agrona.MutableDirectBuffer;

import io.synod.journal.JournalReader;
import io.synod.journal.MappedJournal;
import io.synod.memory.MemoryJournal;
import io.synod.memory.MemoryRecord;
import io.synod.port.AcceptorState;
import io.synod.port.Journal;
import io.synod.port.JournalRepairs;
import io.synod.port.RecordHandler;
import io.synod.protocol.Entry;
import io.synod.role.Acceptor;
import io.synod.simulator.check.Violation;

/**
 * Runs the production journal on a simulated disk alongside a simple in-memory reference journal, and checks that both
 * agree. A simulated crash can interrupt the calls that write.
 */
public final class SimJournal implements Journal
{
    private final int memberId;
    public final MappedJournal mapped;
    private MemoryJournal memory;
    private final CrashPoint crashPoint;
    private final LongUnaryOperator onAppended;
    private final int firstRecord;
    private final Entry found = new Entry();
    private final Entry expected = new Entry();
    private int replayed;
    private boolean isReplaying;

    /** Null until a record is damaged while the member runs. From then on, each body that is read is compared. */
    private JournalReader reader;
    private long undropped = -1;

    /**
     * Pairs an opened journal with a reference journal that contains the surviving records. If older records were
     * truncated, replay begins at {@code firstRecord}. {@code onAppended} receives the result of each append and
     * returns it.
     */
    public SimJournal(
        final int memberId,
        final MappedJournal mapped,
        final MemoryJournal memory,
        final int firstRecord,
        final CrashPoint crashPoint,
        final LongUnaryOperator onAppended)
    {
        this.memberId = memberId;
        this.onAppended = onAppended;
        this.mapped = mapped;
        this.memory = memory;
        this.firstRecord = firstRecord;
        this.crashPoint = crashPoint;
    }

    @Override
    public boolean prepareSpace(final int maxLength)
    {
        return mapped.prepareSpace(maxLength);
    }

    @Override
    public boolean isSmall()
    {
        return mapped.isSmall();
    }

    @Override
    public int batchLength(final int firstLength, final int maxLength)
    {
        return mapped.batchLength(firstLength, maxLength);
    }

    @Override
    public int openBody(final int maxLength)
    {
        return mapped.openBody(maxLength);
    }

    @Override
    public int openBodyInReserve(final int maxLength)
    {
        return mapped.openBodyInReserve(maxLength);
    }

    @Override
    public MutableDirectBuffer bodyBuffer()
    {
        return mapped.bodyBuffer();
    }

    @Override
    public long closeBody(final long chainFrom, final long recoveryEnd, final Entry entry)
    {
        crashPoint.onCall();
        final long end = mapped.closeBody(chainFrom, recoveryEnd, entry);
        memory.appendAccept(chainFrom, recoveryEnd, entry);
        return onAppended.applyAsLong(end);
    }

    private long append(final LongSupplier onDisk, final Runnable inMemory)
    {
        crashPoint.onCall();
        final long end = onDisk.getAsLong();
        if (end != FULL)
        {
            inMemory.run();
        }
        return onAppended.applyAsLong(end);
    }

    @Override
    public long appendAccept(final long chainFrom, final long recoveryEnd, final Entry entry)
    {
        return append(() -> mapped.appendAccept(chainFrom, recoveryEnd, entry),
            () -> memory.appendAccept(chainFrom, recoveryEnd, entry));
    }

    @Override
    public long appendReAccept(final long ballot, final long chainFrom, final long recoveryEnd, final long slot)
    {
        return append(() -> mapped.appendReAccept(ballot, chainFrom, recoveryEnd, slot),
            () -> memory.appendReAccept(ballot, chainFrom, recoveryEnd, slot));
    }

    @Override
    public long appendDecidedEntry(final Entry entry)
    {
        return append(() -> mapped.appendDecidedEntry(entry), () -> memory.appendDecidedEntry(entry));
    }

    @Override
    public long appendPromise(final long ballot)
    {
        return append(() -> mapped.appendPromise(ballot), () -> memory.appendPromise(ballot));
    }

    @Override
    public long appendDecidedMark(final long decidedThrough)
    {
        return append(() -> mapped.appendDecidedMark(decidedThrough), () -> memory.appendDecidedMark(decidedThrough));
    }

    @Override
    public long appendState(final AcceptorState state)
    {
        return append(() -> mapped.appendState(state), () -> memory.appendState(state));
    }

    @Override
    public boolean isStateDue()
    {
        return mapped.isStateDue();
    }

    @Override
    public boolean isNearlyFull()
    {
        return mapped.isNearlyFull();
    }

    @Override
    public long appendSnapshot(final long ballot, final long slot)
    {
        return append(() -> mapped.appendSnapshot(ballot, slot), () -> memory.appendSnapshot(ballot, slot));
    }

    @Override
    public void dropThrough(final long slot)
    {
        mapped.dropThrough(slot);
        memory.dropThrough(slot);
    }

    public void truncate(final long throughSlot, final long neededPosition)
    {
        if (mapped.truncate(throughSlot, neededPosition))
        {
            memory.dropThrough(mapped.firstSlotKept() - 1);
        }
    }

    @Override
    public void place(final long slot)
    {
        crashPoint.onCall();
        mapped.place(slot);
        memory.place(slot);
        if (isReplaying && read(slot, found))
        {
            memory.read(slot, expected);
            Violation.check(hasSameBody(found, expected), "S2",
                "member {} read a body in slot {} that differs from the appended one", memberId, slot);
        }
    }

    @Override
    public void stage(final long slot)
    {
        crashPoint.onCall();
        mapped.stage(slot);
        memory.stage(slot);
    }

    @Override
    public void adopt(final long fromSlot, final long throughSlot)
    {
        crashPoint.onCall();
        mapped.adopt(fromSlot, throughSlot);
        memory.adopt(fromSlot, throughSlot);
    }

    @Override
    public void dropStaged()
    {
        mapped.dropStaged();
        memory.dropStaged();
    }

    @Override
    public void dropAbove(final long slot, final long ballot)
    {
        mapped.dropAbove(slot, ballot);
        memory.dropAbove(slot, ballot);
        // A void entry is not dropped if its header, and so its ballot, is lost. It may be repaired later.
        undropped = mapped.lastSlot() != memory.lastSlot() && mapped.isFaulty(mapped.lastSlot()) ?
            mapped.lastSlot() : undropped;
    }

    @Override
    public boolean read(final long slot, final Entry into)
    {
        final boolean isRead = mapped.read(slot, into);
        checkBody(slot, isRead, into);
        if (!mapped.isFaulty(slot))
        {
            compare(slot, isRead, into, memory.read(slot, expected));
        }
        return isRead;
    }

    public void onDecay()
    {
        reader = reader == null ? mapped.newReader() : reader;
    }

    /** Reads a decided entry as a subscriber or an applier does. */
    public boolean readDecided(final long slot, final Entry into)
    {
        if (reader == null)
        {
            return read(slot, into);
        }
        reader.releaseTruncated();
        final boolean isRead = reader.read(slot, into);
        checkBody(slot, isRead, into);
        return isRead;
    }

    private void checkBody(final long slot, final boolean isRead, final Entry read)
    {
        if (isRead && reader != null)
        {
            Violation.check(memory.read(slot, expected) && hasSameHead(read, expected) && hasSameBody(read, expected),
                "D1", "member {} read damaged data in slot {} without detecting the damage", memberId, slot);
        }
    }

    @Override
    public JournalRepairs repairs()
    {
        return mapped.repairs();
    }

    @Override
    public boolean readStaged(final long slot, final Entry into)
    {
        final boolean isRead = mapped.readStaged(slot, into);
        if (!mapped.isStagedFaulty(slot))
        {
            compare(slot, isRead, into, memory.readStaged(slot, expected));
        }
        return isRead;
    }

    @Override
    public boolean readHeader(final long slot, final Entry into)
    {
        final boolean isThere = mapped.readHeader(slot, into);
        final boolean isExpected = memory.readHeader(slot, expected);
        if (isThere || !mapped.isFaulty(slot))
        {
            compare(slot, isThere, into, isExpected);
        }
        return isThere;
    }

    @Override
    public boolean isFaulty(final long slot)
    {
        return mapped.isFaulty(slot);
    }

    @Override
    public long firstSlotKept()
    {
        return mapped.firstSlotKept();
    }

    @Override
    public long lastSlot()
    {
        Violation.check(mapped.lastSlot() == memory.lastSlot() || mapped.lastSlot() == undropped ||
            reader != null && mapped.isFaulty(mapped.lastSlot()),
            "S2", "the journal of member {} ends at slot {}, but should end at slot {}", memberId, mapped.lastSlot(),
            memory.lastSlot());
        return mapped.lastSlot();
    }

    @Override
    public long tailPosition()
    {
        return mapped.tailPosition();
    }

    @Override
    public void replay(final RecordHandler handler)
    {
        if (mapped.hasGaps() && handler instanceof Acceptor acceptor)
        {
            replayAcrossGaps(acceptor);
            return;
        }
        replayed = 0;
        isReplaying = true;
        mapped.replay(new Compared(handler));
        isReplaying = false;
        Violation.check(replayed == memory.records().size(), "S1",
            "member {} replayed {} records after a restart, but should have replayed {}", memberId, replayed,
            memory.records().size());
    }

    /** The records cannot be compared one by one, so this compares the result with a replay that lacks none. */
    private void replayAcrossGaps(final Acceptor acceptor)
    {
        final MemoryJournal reference = memory;
        memory = new MemoryJournal();
        mapped.replay(acceptor);
        memory = reference;
        final Acceptor whole = new Acceptor(memory);
        memory.dropThrough(mapped.firstSlotKept() - 1);
        // The gap may have held the mark of a snapshot, whose slots the real journal still has.
        mapped.dropThrough(memory.firstSlotKept() - 1);
        Violation.check(stateOf(acceptor).equals(stateOf(whole)), "S1",
            "member {} has another promise or chain after skipping lost records", memberId);
        LongStream.rangeClosed(firstSlotKept(), lastSlot()).forEach(slot -> read(slot, found));
    }

    private static List<Long> stateOf(final Acceptor acceptor)
    {
        return List.of(
            acceptor.promisedBallot(), acceptor.chainBallot(), acceptor.chainFrom(), acceptor.acceptedThrough());
    }

    /** Compares each replayed record with the record that was appended, and forwards it to the handler. */
    private final class Compared implements RecordHandler
    {
        private final RecordHandler handler;

        private Compared(final RecordHandler handler)
        {
            this.handler = handler;
        }

        @Override
        public void onAcceptRecord(final long ballot, final long slot, final long chainFrom, final long recoveryEnd)
        {
            expect(record -> record.ballot() == ballot && record.slot() == slot && record.chainFrom() == chainFrom &&
                record.recoveryEnd() == recoveryEnd &&
                (record.type() == MemoryRecord.Type.ACCEPT || record.type() == MemoryRecord.Type.RE_ACCEPT));
            handler.onAcceptRecord(ballot, slot, chainFrom, recoveryEnd);
        }

        @Override
        public void onDecidedEntryRecord(final long ballot, final long slot)
        {
            expect(record -> record.ballot() == ballot && record.slot() == slot &&
                record.type() == MemoryRecord.Type.DECIDED_ENTRY);
            handler.onDecidedEntryRecord(ballot, slot);
        }

        @Override
        public void onPromiseRecord(final long ballot)
        {
            expect(record -> record.ballot() == ballot && record.type() == MemoryRecord.Type.PROMISE);
            handler.onPromiseRecord(ballot);
        }

        @Override
        public void onDecidedMarkRecord(final long decidedThrough)
        {
            expect(record -> record.slot() == decidedThrough &&
                (record.type() == MemoryRecord.Type.DECIDED_MARK || record.type() == MemoryRecord.Type.STATE));
            handler.onDecidedMarkRecord(decidedThrough);
        }

        @Override
        public void onStateRecord(final AcceptorState state)
        {
            // Skip the records that were truncated from the real journal.
            replayed = firstRecord;
            final MemoryRecord replayedState = expect(record ->
                record.type() == MemoryRecord.Type.STATE && record.ballot() == state.promisedBallot() &&
                record.slot() == state.decidedThrough() && record.chainFrom() == state.chainFrom());
            memory.dropThrough(replayedState.firstSequence());
            handler.onStateRecord(state);
        }

        @Override
        public void onSnapshotRecord(final long ballot, final long slot)
        {
            expect(record -> record.ballot() == ballot && record.slot() == slot &&
                record.type() == MemoryRecord.Type.SNAPSHOT);
            handler.onSnapshotRecord(ballot, slot);
        }
    }

    private MemoryRecord expect(final Predicate<MemoryRecord> isSame)
    {
        Violation.check(replayed < memory.records().size(), "S1",
            "member {} replayed record {}, which was never appended or was cut off in a crash", memberId, replayed);
        final MemoryRecord record = memory.replayOne(replayed++);
        Violation.check(isSame.test(record), "S1",
            "member {} replayed a record {} that differs from the appended one, which has ballot {} and slot {}",
            memberId, replayed, record.ballot(), record.slot());
        return record;
    }

    private void compare(final long slot, final boolean isRead, final Entry read, final boolean isExpected)
    {
        Violation.check(isRead == isExpected, "S2",
            "on member {}, slot {} is in only one of the real journal and the reference journal", memberId, slot);
        Violation.check(!isRead || hasSameHead(read, expected), "S2",
            "member {} read an entry in slot {} that differs from the appended one", memberId, slot);
    }

    private static boolean hasSameHead(final Entry a, final Entry b)
    {
        return a.slot() == b.slot() && a.ballot() == b.ballot() && a.originBallot() == b.originBallot() &&
            a.checksum() == b.checksum() && a.kind() == b.kind() && a.epoch() == b.epoch() &&
            a.firstSequence() == b.firstSequence() && a.timeNs() == b.timeNs() &&
            a.commandCount() == b.commandCount() && a.length() == b.length();
    }

    private static boolean hasSameBody(final Entry a, final Entry b)
    {
        return IntStream.range(0, b.length())
            .allMatch(i -> a.buffer().getByte(a.offset() + i) == b.buffer().getByte(b.offset() + i));
    }
}
