// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.kafka.groups.TransactionScripts;
import io.synod.kafka.groups.TransactionSeeds;

/** Breaks each rule of docs/internals/kafka-transactions.md, and expects the simulation or a script to notice. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class KafkaTransactionMutantTest
{
    private static final String COORDINATOR = "kafka/transactions/TransactionCoordinator.java";
    private static final String ENDINGS = "kafka/transactions/Endings.java";
    private static final String PENDING = "kafka/transactions/PendingOffsets.java";
    private static final String ACTIVE = "kafka/groups/ActiveCoordinator.java";
    private static final String HOLDS = "kafka/groups/GroupHolds.java";
    private static final String TABLE = "kafka/transactions/TransactionTable.java";
    private static final String FENCES = "kafka/transactions/Fences.java";
    private static final String PERMIT = "kafka/transactions/Permit.java";
    private static final String LOST = "kafka/transactions/LostTransactions.java";
    private static final String CONNECTION = "kafka/transactions/NewestConnection.java";
    private static final String COMMITS = "kafka/groups/OffsetCommits.java";
    private static final String READER = "topics/reading/JournalWalk.java";
    private static final String READING = "reading";
    private static final String STEPS = "a transaction's steps";
    private static final String LATE = "late batches";
    private static final String RESTORES = "restores";
    private static final String DONE = "CompletableFuture.<Void>completedFuture(null)";

    private static final List<Mutant> FOR_SEEDS = List.of(
        Mutant.of(
            "A reader does not wait for the marker", READING, READER, "awaitMarker(item) :", "deliver(item) :"),
        Mutant.of("A reader sees aborted records", READING, READER, ": skip(item);", ": deliver(item);"),
        Mutant.of("A partition's first record is stored too high", READING, "kafka/transactions/Admissions.java",
            "epoch, end)", "epoch, end + 1)"),
        Mutant.of("Markers are written before the decision is stored", STEPS, ENDINGS,
            "decided.thenCompose(stored -> write(ending))", "write(ending).thenCompose(written -> decided)"),
        Mutant.of("A commit is acknowledged before it is stored", STEPS, ENDINGS, "return decided;",
            "return " + DONE + ";"),
        Mutant.of("A transaction is closed before it has its markers", STEPS, ENDINGS, "Futures.all(writes)", DONE),
        Mutant.of("A marker that fails is not repeated", STEPS, ENDINGS, "retry(write, result);\n            return",
            "result.complete(null);\n            return"),
        Mutant.of("A commit stores no offsets", STEPS, ENDINGS, "isCommit && !ending.offsets().isEmpty()", "false"),
        Mutant.of("An abort stores its offsets", STEPS, ENDINGS, "isCommit && !ending.offsets()", "!ending.offsets()"),
        Mutant.of("A new term does not finish decided transactions", STEPS, COORDINATOR,
            "filter(entry -> entry.current.state().isEnding())", "filter(entry -> false)"),
        Mutant.of("A partition is acknowledged before it is stored", STEPS, COORDINATOR,
            "entry.set(next);\n        return entry.flush();",
                "entry.set(next);\n entry.flush(); return " + DONE + ";"),
        Mutant.of("A transaction begins before the previous one has ended", STEPS, COORDINATOR,
            "if (entry == null || !entry.current.state().isEnding())", "if (true)"),
        Mutant.of("A new instance keeps the epoch", STEPS, COORDINATOR,
            "next(current, sender.producerId(), sender.epoch(), timeoutMs)", "current"),
        Mutant.of("A new instance forgets the ongoing transaction", STEPS, COORDINATOR,
            "fenced.state() == State.ONGOING", "false"),
        Mutant.of("A replaced instance gets a new epoch", STEPS, COORDINATOR,
            "entry.current == null || sender.producerId() == NONE ||", "true ||"),
        Mutant.of("The coordinator ignores the sender's epoch", STEPS, COORDINATOR,
            "if (isCurrent(sender, producer))", "if (true)"),
        Mutant.of("A transaction never times out", STEPS, COORDINATOR, "> producer.timeoutMs()", "> Long.MAX_VALUE"),
        Mutant.of("A timeout does not fence the producer", STEPS, COORDINATOR,
            "next(producer, producer.id(), producer.epoch(), producer.timeoutMs())", "producer"),
        Mutant.of("An abort succeeds after a commit", STEPS, COORDINATOR, "return isRepeated ?", "return true ?"),
        Mutant.of("A stable fetch ignores pending offsets", STEPS, "kafka/groups/OffsetFetches.java",
            "request.data().requireStable()", "false"),
        Mutant.of("A member of an earlier generation adds offsets", STEPS, COMMITS,
            "group.checkMember(data.memberId(), data.groupInstanceId(), generation);", ""),
        Mutant.of(
            "A batch of an earlier epoch is appended", STEPS, PERMIT, " || epoch != found.producer().epoch()", ""),
        Mutant.of("Two transactions have one tag", LATE, "topics/transactional/StoredTransaction.java",
            "Math.max(tag.number() + 1, nowMs)", "1"),
        Mutant.of("The marker has no fence", LATE, FENCES, "nameOf(tag, leaderEpoch), Producer", "\"other\", Producer"),
        Mutant.of("The fence has the writers' epoch", LATE, FENCES, "writerEpoch(tag) + 1", "writerEpoch(tag)"),
        Mutant.of("A request on an older connection takes effect", LATE, CONNECTION, "session.number() < number",
            "false"),
        Mutant.of("A transaction commits although its partition was cut", RESTORES, COORDINATOR,
            "ongoing.partitions().stream().anyMatch(this::isCut)", "false"),
        Mutant.of("A restore fences no producer", RESTORES, TABLE, "key.revision() <= restoredAt", "false"),
        Mutant.of("A partition is not searched after its cut", RESTORES, "topics/transactional/TransactionKeys.java",
            "leaderEpoch + \" \" + restoredAt", "\" \" + restoredAt"),
        Mutant.of("A search aborts open transactions", RESTORES, LOST, "each.part(logId).isPresent()", "false"));

    private static final List<Mutant> FOR_SCRIPTS = List.of(
        Mutant.of("A failover uses up the timeout", STEPS, COORDINATOR, "inherited.contains(ongoing.tag())", "false"),
        Mutant.of("A response without a write does not confirm the term", STEPS, TABLE, "return term.confirm();",
            "return " + DONE + ";"),
        Mutant.of("A transaction counts as closed before that is stored", STEPS, TABLE, "Stream.of(current, stored)",
            "Stream.of(current)"),
        Mutant.of(
            "The marker does not wait for the fence", LATE, FENCES, "opening.thenAccept(LogProducer::close)", DONE),
        Mutant.of("A deposed coordinator rejects a new epoch", STEPS, COORDINATOR,
            "reject(entry.flush(), sender.fenced())", "reject(" + DONE + ", sender.fenced())"),
        Mutant.of("A deposed coordinator fences a producer", STEPS, COORDINATOR, "reject(entry.flush(), isKnown",
            "reject(" + DONE + ", isKnown"),
        Mutant.of("A transaction overtakes offsets that may be repeated", STEPS, COORDINATOR,
            "isCommit && pending.isCommitting(entry.current.offsets())", "false"),
        Mutant.of("A plain commit overtakes offsets that may be repeated", STEPS, PENDING,
            "before.state() == State.ABORTING", "before.state() != State.ONGOING"),
        Mutant.of("A transaction's offset overwrites a later commit", STEPS, PENDING, "superseded::contains",
            "offset -> false"),
        Mutant.of("The transaction that commits last wins", STEPS, PENDING, "rival.rank() + 1", "0"),
        Mutant.of("The transaction that commits first wins", STEPS, PENDING, "offset.rank() <", "offset.rank() !="),
        Mutant.of("A new term forgets the order of offsets", STEPS, "topics/transactional/StoredTransaction.java",
            "each.rank != 0", "false"),
        Mutant.of("A group is not held", STEPS, HOLDS, "Op.put(keys.hold(), new byte[0])", ""),
        Mutant.of("A group is released before the end", STEPS, HOLDS, "unneeded.remove(", "unneeded.get("),
        Mutant.of("A new term releases no group", STEPS, ACTIVE, "table.all().forEach(holds::inherit);", ""),
        Mutant.of("A new store is not protected", RESTORES, COORDINATOR, "table.isEmpty() && !isProtected", "false"),
        Mutant.of("An upgraded store is not protected", RESTORES, ACTIVE, "transactions::protectStore",
            "term::confirm"),
        Mutant.of("Offsets need no AddOffsetsToTxn", LATE, COORDINATOR, "isOngoing ? entry.groups : 0", "-1"),
        Mutant.of("A new term asks KafkaJS to retry", LATE, CONNECTION, " && session.namesItsSoftware()", ""),
        Mutant.of("An epoch overflows", STEPS, COORDINATOR, "current.epoch() >= Short.MAX_VALUE - 1", "false"),
        Mutant.of(
            "A batch joins a transaction that is ending", STEPS, PERMIT, "found.state() == State.ONGOING", "true"),
        Mutant.of("A batch needs no AddPartitionsToTxn", STEPS, PERMIT, "found.part(logId)",
            "found.partitions().stream().findAny()"),
        Mutant.of("A permit ignores the store's restore", RESTORES, PERMIT, "each.revision() > capacity.restoredAt()",
            "true"),
        Mutant.of("A permit outlives its fence", LATE, PERMIT, "nowNs - askedNs < Fences.PERMIT.toNanos()", "true"),
        Mutant.of("A marker waits forever for space for its fence", LATE, FENCES, "reason != Reason.LIMIT_REACHED",
            "true"),
        Mutant.of("A marker without a fence is not watched", LATE, ENDINGS, "!marker.hasFence()", "false"),
        Mutant.of("A request on a closed connection takes effect", LATE, CONNECTION, "session.closed().isDone()",
            "false"),
        Mutant.of("A new term trusts any connection", LATE, CONNECTION, "if (!isKnown &&", "if (false &&"),
        Mutant.of("A repeated InitProducerId readmits old connections", LATE, COORDINATOR,
            "assigned = entry.current.producer();",
                "assigned = entry.current.producer(); entry.connection.onNewEpoch();"),
        Mutant.of("Offsets on an older connection take effect", LATE, COORDINATOR,
            "entry.offsetsConnection.check(sender.session());", ""),
        Mutant.of("A partition is not searched after the store's restore", RESTORES,
            "topics/transactional/TransactionKeys.java", "leaderEpoch + \" \" + restoredAt", "leaderEpoch + \" \""),
        Mutant.of("A search spares a transaction that lacks the partition", RESTORES, LOST,
            "each.part(logId).isPresent()", "true"),
        Mutant.of("A search spares a transaction whose marker was cut", RESTORES, LOST, "part.leaderEpoch() < epoch",
            "false"),
        Mutant.of("A search is not repeated for late batches", RESTORES, LOST, "watch == null", "true"),
        Mutant.of("A watch ends while permits are valid", RESTORES, LOST, " + Fences.LATE_BATCHES_NS", ""),
        Mutant.of("A new term forgets to repeat a search", RESTORES, LOST,
            "startWatch(logIdOf(key), Long.parseLong(key.text()))", "logIdOf(key)"),
        Mutant.of("A restored commit moves its group back", RESTORES, "kafka/groups/OffsetWrites.java",
            "committed.isRestoredCommit()", "false"),
        Mutant.of("A deposed coordinator aborts what it does not know", RESTORES, LOST, "term.confirm()", DONE),
        Mutant.of("A backup cannot delay a commit", RESTORES, COORDINATOR, "afterPause(limitNs).thenCompose(resumed",
            DONE + ".thenCompose(resumed"),
        Mutant.of("A backup cannot detect a commit", RESTORES, TABLE, "next.state() == State.COMMITTING ?", "false ?"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(TransactionSeeds.class, FOR_SEEDS, 300),
            MutantGroup.of(TransactionScripts.class, FOR_SCRIPTS, 1));
    }
}
