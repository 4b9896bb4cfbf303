// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.synod.CommandHandler;
import io.synod.LogOptions;
import io.synod.LogPosition;
import io.synod.MachineKind;
import io.synod.ReplicatedStateMachine;
import io.synod.SynodException;
import io.synod.failure.Reason;
import io.synod.messaging.AppenderCommands;
import io.synod.messaging.AtomicAppender;
import io.synod.messaging.Messaging;
import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.Finding.Kind;
import io.synod.recovery.copy.LogCopy;
import io.synod.simulator.mutant.TestScript;
import io.synod.store.Op;
import io.synod.store.StoreMachine;
import io.synod.store.Txn;
import io.synod.store.engine.Version;
import io.synod.topics.format.GroupKeys;
import io.synod.topics.format.GroupOffset;
import io.synod.topics.format.KafkaNames;
import io.synod.topics.format.KafkaNote;
import io.synod.topics.format.PartitionErrors;
import io.synod.topics.format.RecordFormat;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.lag.GroupsKind;
import io.synod.topics.transactional.StoredTransaction;
import io.synod.topics.transactional.StoredTransaction.Offset;
import io.synod.topics.transactional.StoredTransaction.Part;
import io.synod.topics.transactional.StoredTransaction.State;
import io.synod.topics.transactional.TransactionKeys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Recovers a store, two output partitions, and an input topic with its groups, each of which may have lost its end. */
public final class KafkaRepairTest
{
    private static final MachineKind APPENDER = new AtomicAppender.AppenderKind();
    private static final Map<String, MachineKind> KINDS =
        Map.of(TopicLogs.GROUPS_KIND, new GroupsKind(), APPENDER.name(), APPENDER);
    private static final String ID = "shop\n1";
    private static final GroupKeys GROUP = new GroupKeys(KafkaNames.group("my group"));
    private static final byte[] RECORD = new RecordFormat(null, List.of(), OptionalLong.empty(), new byte[1]).encode();
    private static final int INPUTS = 120;

    private final List<Copy> copies = new ArrayList<>();
    private long nowMs = 1_000_000;
    private final Copy store = new Copy(TransactionKeys.LOG_NAME, LogOptions.defaults().withMachine("store"));
    private final Copy left =
        new Copy("out/0", TransactionKeys.withTransactions(TopicLogs.firstOptions(LogOptions.defaults(), 2)));
    private final Copy right = new Copy("out/1", left.options);
    private final Copy input = new Copy("kafka/x_in/0", TopicLogs.firstOptions(LogOptions.defaults(), 1));
    private final Copy groups = new Copy("kafka/x_in/groups", TopicLogs.withTopicId(LogOptions.defaults(), 1));
    private StoredTransaction current =
        new StoredTransaction(ID, new StoredTransaction.Producer(7, (short)0, -1, (short)-1, 60_000),
        State.EMPTY, new TransactionTag(7, (short)0, 0), nowMs, List.of(), List.of());

    private record Stored(long sequence, long timeNs, DirectBuffer buffer) implements ReplicatedStateMachine.Command
    {
        @Override
        public long sessionId()
        {
            return 1;
        }

        @Override
        public int offset()
        {
            return 0;
        }

        @Override
        public int length()
        {
            return buffer.capacity();
        }
    }

    private final class Copy implements LogCopy
    {
        private final int id = copies.size() + 2;
        private final String name;
        private final LogOptions options;
        private final List<Stored> commands = new ArrayList<>();
        private final List<byte[]> repairs = new ArrayList<>();
        private int truncated;

        Copy(final String name, final LogOptions options)
        {
            this.name = name;
            this.options = options;
            copies.add(this);
        }

        void add(final byte[] command)
        {
            commands.add(
                new Stored(commands.size() + 1, TimeUnit.MILLISECONDS.toNanos(++nowMs), new UnsafeBuffer(command)));
        }

        void commit(final Op... steps)
        {
            add(StoreMachine.commandOf(Txn.of(steps)));
        }

        long timeOf(final int sequence)
        {
            return commands.get(sequence - 1).timeNs;
        }

        void lose(final int count)
        {
            commands.subList(commands.size() - count, commands.size()).clear();
        }

        Optional<byte[]> get(final String key)
        {
            final StoreMachine machine = new StoreMachine();
            replay(machine);
            return Optional.ofNullable(machine.keyspace().get(key.getBytes(StandardCharsets.UTF_8)))
                .map(Version::value);
        }

        /** Whether the first marker is a commit; empty without a marker. */
        Optional<Boolean> outcomeOf(final TransactionTag tag)
        {
            return commands.stream().filter(each -> TransactionTag.isMarker(each.buffer, 0, each.length()) &&
                TransactionTag.read(each.buffer, 0).equals(tag))
                .findFirst().map(marker -> TransactionTag.isCommit(marker.buffer, 0));
        }

        long recordsOf(final TransactionTag tag)
        {
            return commands.stream().filter(each -> TransactionTag.isTagged(each.buffer, 0, each.length()) &&
                TransactionTag.read(each.buffer, 0).equals(tag)).count();
        }

        @Override
        public int id()
        {
            return id;
        }

        @Override
        public String name()
        {
            return name;
        }

        @Override
        public LogOptions options()
        {
            return options;
        }

        @Override
        public long lastSequence()
        {
            return commands.size();
        }

        @Override
        public void replay(final ReplicatedStateMachine machine)
        {
            assertFalse(TopicLogs.initialPartitionsOf(options) > 0, "a partition needs no replay");
            machine.onStart(AppenderCommands.NO_TIMERS);
            commands.forEach(command -> machine.onCommand(command, (buffer, offset, length) -> {}));
        }

        @Override
        public long read(final CommandHandler handler)
        {
            commands.stream().skip(truncated)
                .forEach(each -> handler.onCommand(each.sequence, each.timeNs, 1, each.buffer, 0, each.length()));
            return truncated == 0 ? 0 : commands.get(truncated - 1).timeNs;
        }

        @Override
        public void append(final byte[] command)
        {
            repairs.add(command);
        }
    }

    @BeforeEach
    void fillInput()
    {
        IntStream.range(0, INPUTS).forEach(each -> input.add(RECORD));
    }

    private void save(final StoredTransaction next)
    {
        current = next;
        final boolean isOpen = next.state().isOpen();
        store.commit(Op.delete((isOpen ? TransactionKeys.IDLE : TransactionKeys.OPEN) + ID),
            Op.put((isOpen ? TransactionKeys.OPEN : TransactionKeys.IDLE) + ID, next.encode()));
    }

    /** Stores the transaction, and gives each partition two records. */
    private TransactionTag begin(final long offset)
    {
        nowMs += 10_000;
        save(current.begin(nowMs).with(
            List.of(new Part("out", 0, left.id, 0, left.lastSequence() + 1),
                new Part("out", 1, right.id, 0, right.lastSequence() + 1)),
            List.of(new Offset(new Offset.Key("my group", "_in", 0), offset, -1, 0, ""))));
        Stream.of(left, right, left, right).forEach(partition -> partition.add(current.tag().wrap(RECORD)));
        return current.tag();
    }

    /** Adds two commands to the store, one to each partition, and for a commit one to the groups. */
    private TransactionTag run(final long offset, final boolean isCommit)
    {
        final TransactionTag tag = begin(offset);
        save(current.with(isCommit ? State.COMMITTING : State.ABORTING));
        Stream.of(left, right).forEach(partition -> partition.add(tag.marker(isCommit, 2)));
        if (isCommit)
        {
            moveGroup(offset);
        }
        save(current.close(isCommit ? State.COMMITTED : State.ABORTED, nowMs));
        return tag;
    }

    private void moveGroup(final long offset)
    {
        groups.commit(GROUP.putOffset(0, GroupOffset.of(LogPosition.UNKNOWN_LOG, offset + 1)));
    }

    @Test
    void anOffsetThatMovesBackKeepsItsLeaderEpoch()
    {
        groups.commit(GROUP.putOffset(0, GroupOffset.of(LogPosition.UNKNOWN_LOG, INPUTS + 1)),
            GROUP.putNote(0, new KafkaNote(77, 77, false)));
        input.lose(5);
        recover();
        assertEquals(INPUTS - 5, groupOffset());
        assertEquals("77 -1 0", new String(groups.get(GROUP.kafkaNote(0)).orElseThrow(), StandardCharsets.US_ASCII));
    }

    @Test
    void aGroupThatHasSurvivedItsDeadLettersIsReported()
    {
        Stream.of(GROUP.group(), "other", GROUP.group()).forEach(group -> left.add(deadLetterOf(group)));
        left.add(current.tag().marker(false, 0));
        moveGroup(10);
        groups.commit(Op.put(GROUP.errors(0), PartitionErrors.NONE.plus(5, 2, 0).encode()));
        assertRecovers(Kind.LETTERS, "has passed 2 dead letters");

        left.lose(2);
        assertRecovers(Kind.GAP, "lack 1 from partitions [0]");
    }

    private static byte[] deadLetterOf(final String group)
    {
        final List<RecordFormat.Field> headers = new ArrayList<>();
        Map.of("source", "kafka/x_in", "partition", "0", "group", group).forEach(
            (name, value) -> headers.add(new RecordFormat.Field("dead-letter." + name, RecordFormat.utf8(value))));
        return new RecordFormat(null, headers, OptionalLong.empty(), new byte[1]).encode();
    }

    /** Runs a transform that has reached a sequence, and whose group has committed another. */
    private Copy transform(final int transformed, final int committed)
    {
        final Copy appender = new Copy("appender", Messaging.options(APPENDER.name()));
        final LogPosition position = new LogPosition(input.id, transformed + 1, input.timeOf(transformed));
        appender.add(AppenderCommands.move(GROUP.positionName(input.name), position));
        groups.commit(GROUP.putOffset(0, new GroupOffset(input.id, committed + 1, input.timeOf(committed), false)));
        return appender;
    }

    @Test
    void theGroupOfATransformMovesBackToItsAppender()
    {
        transform(100, 110);
        assertEquals(List.of(Finding.Kind.OFFSET), recover().stream().map(Finding::kind).toList());
        assertEquals(100, groupOffset());
    }

    public static TestScript.Result run(final long seed) throws Exception
    {
        return TestScript.run(KafkaRepairTest.class);
    }

    @Test
    void aRestoreWithoutACutMovesTheGroupOfATransformBackToo()
    {
        transform(100, 110);
        assertEquals(List.of(Kind.OFFSET), Resolution.resolveAppenders(copies).stream().map(Finding::kind).toList());
        groups.repairs.forEach(groups::add);
        assertEquals(100, groupOffset());
    }

    @Test
    void aRestoreWhoseMessagesExceedTheHeapStopsBeforeAnyRepair()
    {
        final Copy target = new Copy("target", AppenderCommands.targetOptions("appender"));
        final Copy appender = transform(100, 110);
        appender.add(AppenderCommands.append(target.name, new byte[10_000]));
        appender.add(AppenderCommands.acknowledgeFirst(appender.id, target.name));

        assertEquals(Reason.LIMIT_REACHED,
            assertThrows(SynodException.class, () -> Resolution.resolveAppenders(copies, 30_000)).reason());
        assertTrue(copies.stream().allMatch(copy -> copy.repairs.isEmpty()));
        Resolution.resolveAppenders(copies, 50_000);
        assertEquals(1, target.repairs.size());
    }

    @Test
    void aPositionThatMovesBackHasTheTimeOfTheLastRecord()
    {
        final Copy appender = transform(INPUTS, 90);
        input.lose(5);
        recover();
        assertEquals(90, groupOffset());
        assertEquals(List.of(new LogPosition(input.id, INPUTS - 4, input.timeOf(INPUTS - 5))),
            AppenderCommands.positionsIn(appender));
    }

    private long groupOffset()
    {
        return groups.get(GROUP.offset(0)).map(text -> Long.parseLong(new String(text, StandardCharsets.US_ASCII)) - 1)
            .orElse(-1L);
    }

    private List<Finding> recover()
    {
        final List<Finding> findings = Resolution.resolve(copies, KINDS);
        for (final Copy copy : copies)
        {
            copy.repairs.forEach(copy::add);
            copy.repairs.clear();
        }
        assertEquals(Optional.empty(), store.get(TransactionKeys.OPEN + ID));
        return findings;
    }

    private void assertRecovers(final Kind kind, final String text)
    {
        final List<Finding> findings = recover();
        assertEquals(List.of(kind), findings.stream().map(Finding::kind).toList(), findings::toString);
        assertTrue(findings.get(0).text().contains(text), findings::toString);
    }

    private void assertOutcome(final TransactionTag tag, final boolean isCommit)
    {
        assertEquals(
            List.of(Optional.of(isCommit), Optional.of(isCommit)), List.of(left.outcomeOf(tag), right.outcomeOf(tag)));
    }

    @Test
    void endedTransactionsNeedNothingEvenIfRetentionHasDeletedTheirMarkers()
    {
        run(5, true);
        run(6, false);
        run(7, true);
        left.truncated = 9;
        final long ends = copies.stream().mapToLong(Copy::lastSequence).sum();

        assertEquals(List.of(), recover());
        store.lose(9);
        store.commit(Op.put("later", RECORD));
        nowMs += 10_000;
        store.commit(Op.put("later", RECORD));
        assertEquals(List.of(), recover());
        assertEquals(ends - 7, copies.stream().mapToLong(Copy::lastSequence).sum());
    }

    @Test
    void anUndecidedTransactionIsAborted()
    {
        run(5, true);
        final TransactionTag tag = begin(9);

        assertRecovers(Kind.ABORTED, "of 'shop?1' was open in logs [out/0, out/1]");
        assertOutcome(tag, false);
        assertEquals(5, groupOffset());
    }

    @Test
    void oneMarkerCommitsItAlthoughTheStoreHasLostTheDecision()
    {
        final TransactionTag tag = run(5, true);
        store.lose(2);
        right.lose(1);
        groups.lose(1);

        assertEquals(List.of(Kind.PARTIAL, Kind.UNCHECKED), recover().stream().map(Finding::kind).toList());
        assertOutcome(tag, true);
        assertEquals(5, groupOffset());
        assertEquals(
            State.COMMITTED, StoredTransaction.decode(store.get(TransactionKeys.IDLE + ID).orElseThrow()).state());
    }

    @Test
    void theHistoryOfTheStoreCommitsItAlthoughAllMarkersAreLost()
    {
        final TransactionTag tag = run(5, true);
        save(current.begin(nowMs).close(State.ABORTED, nowMs));
        left.lose(1);
        right.lose(2);

        assertRecovers(Kind.PARTIAL, "Logs [out/0, out/1] lacked its marker");
        assertOutcome(tag, true);
    }

    @Test
    void aLostOffsetIsStoredAgainButNotBeyondTheInput()
    {
        run(5, true);
        run(INPUTS, true);
        groups.lose(1);
        input.lose(10);

        assertRecovers(Kind.COMMITTED, "its decision survived");
        assertEquals(INPUTS - 10, groupOffset());
    }

    @Test
    void aGroupThatHasMovedSinceKeepsItsOffset()
    {
        run(5, true);
        nowMs += 10_000;
        moveGroup(2);
        assertEquals(List.of(), recover());
        assertEquals(2, groupOffset());

        run(6, true);
        store.lose(1);
        moveGroup(8);
        assertRecovers(Kind.COMMITTED, "its decision survived");
        assertEquals(8, groupOffset());
    }

    @Test
    void anInputThatWasCreatedAgainGetsNoOffset()
    {
        run(5, true);
        groups.lose(1);
        input.lose(INPUTS);
        nowMs += 10_000;
        fillInput();

        assertEquals(List.of(), recover());
        assertEquals(-1, groupOffset());
    }

    @Test
    void aPartitionWithoutAnyRecordIsReportedAndTheInputIsProcessedAgain()
    {
        run(5, true);
        run(9, true);
        right.lose(3);
        groups.lose(1);

        assertRecovers(Kind.PARTIAL, "Logs [out/1] have none of its records");
        assertEquals(5, groupOffset());
    }

    @Test
    void withoutTheStoreTheMarkersShowThatAPartitionHasLostIt()
    {
        IntStream.rangeClosed(0, KafkaRepair.MAX_LINES + 1).forEach(offset -> run(offset, true));
        right.lose(3 * (KafkaRepair.MAX_LINES + 2));
        store.lose((int)store.lastSequence());
        copies.remove(store);

        final List<Finding> findings = recover();
        assertTrue(findings.get(0).toString().matches("partial: .* of producer 7 .* left in 1 of its 2 partitions.*"),
            findings.get(0)::toString);
        assertEquals(
            "partial: the same applies to 2 older Kafka transactions.", findings.get(KafkaRepair.MAX_LINES).toString());
    }

    @Test
    void anAbortThatLeavesItsOffsetNeedsAReview()
    {
        run(5, true);
        store.lose(2);
        left.lose(1);
        right.lose(1);

        assertRecovers(Kind.PARTIAL, "group 'my group' has already reached its offset 5");
    }

    @Test
    void recordsThatAreOnlyInASnapshotGetTheirMarker()
    {
        final TransactionTag tag = begin(5);
        save(current.with(State.COMMITTING));
        left.add(tag.marker(true, 2));
        right.truncated = 2;

        assertRecovers(Kind.PARTIAL, "Logs [out/1] lacked its marker");
        assertOutcome(tag, true);
    }

    @Test
    void afterAnyLossEachTransactionHasOneOutcomeAndIsWholeOrReported()
    {
        for (int seed = 0; seed < 100; seed++)
        {
            final KafkaRepairTest each = new KafkaRepairTest();
            each.fillInput();
            each.loseAndCheck(new Random(seed), "seed " + seed);
        }
    }

    private void loseAndCheck(final Random random, final String seed)
    {
        final Map<TransactionTag, Boolean> outcomes = new HashMap<>();
        for (int offset = 1; offset <= 6; offset++)
        {
            final boolean isCommit = random.nextInt(4) > 0;
            outcomes.put(run(offset, isCommit), isCommit);
        }
        Stream.of(store, left, right).forEach(copy -> copy.lose(random.nextInt(8)));
        groups.lose(Math.min(random.nextInt(3), (int)groups.lastSequence()));
        final List<Finding> findings = recover();
        outcomes.forEach((tag, wasCommitted) ->
        {
            final Set<Boolean> found = new HashSet<>();
            for (final Copy partition : List.of(left, right))
            {
                assertTrue(partition.recordsOf(tag) == 0 || partition.outcomeOf(tag).isPresent(), seed);
                partition.outcomeOf(tag).ifPresent(found::add);
            }
            assertTrue(found.size() <= 1 && (wasCommitted || !found.contains(true)), seed);
            final boolean isTorn = found.contains(true) && left.recordsOf(tag) + right.recordsOf(tag) < 4;
            assertTrue(!isTorn || findings.stream().anyMatch(
                each -> each.kind() == Kind.PARTIAL && each.subject().equals("7/" + tag.number())), seed + findings);
        });
    }
}
