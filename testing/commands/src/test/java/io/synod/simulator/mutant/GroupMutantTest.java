// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.commands.nodes.NodeSeeds;

/** The simulation of whole nodes finds each deliberate mistake in the rules of {@code docs/internals/topics.md}. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
class GroupMutantTest
{
    private static final String ATTEMPTS = "Attempts.java";
    private static final String GROWTH = "topics/TopicGrowth.java";
    private static final String MEMBER = "topics/GroupMember.java";
    private static final String OFFSETS = "topics/Offsets.java";
    private static final String READER = "topics/PartitionReader.java";

    private static final List<Mutant> MUTANTS = List.of(
        Mutant.of("A record counts as processed before its handler has returned", "G1", READER,
            "assignment.advanceTo(first.sequence());", "assignment.advancePast(first.sequence(), first.timeNs());"),
        Mutant.of("A record is passed before its dead letter is acknowledged", "G5", ATTEMPTS,
            ".thenCompose(each -> policy", ".thenApply(each -> policy"),
        Mutant.of("The offset passes a record while its dead letter is in flight", "G2", READER,
            "final Future<?> unused = attempts.sending()",
            "assignment.advanceTo(feed.commands().peek().sequence() + 1); final Future<?> unused = attempts.sending()"),
        Mutant.of("A rejected dead letter counts as sent", "G1", ATTEMPTS,
            "if (rejection != null)", "if (rejection != null && attempts < 0)"),
        Mutant.of("A handover does not wait for a dead letter", "G4", MEMBER,
            "excess.removeIf(unsettled::contains)", "unsettled.size() < 0"),
        Mutant.of("A failed batch is passed", "G1", READER, "reports.onRetry();", "advancePast(batch.size());"),
        Mutant.of("A pause takes effect only at the next poll", "G6", READER,
            "delivered < limit && mayDeliver()", "delivered < limit"),
        Mutant.of("A stopped partition continues without being resumed", "G6", READER,
            "assignment.takeResume() || hasThrown", "assignment.takeResume() || !hasThrown"),
        Mutant.of("A resume does not restart a stopped partition", "progress", READER,
            "assignment.takeResume() || hasThrown", "hasThrown"),
        Mutant.of("A commit is not fenced", "G3", OFFSETS,
            "Txn.when(each.fence()).then(", "Txn.of("),
        Mutant.of("Any owner passes the fence", "G3", "topics/Assignment.java",
            "Condition.Relation.EQUAL", "Condition.Relation.GREATER")
            .and("GREATER, fencingToken", "GREATER, 0"),
        Mutant.of("A rejected commit is reported as stored", "G3", OFFSETS,
            "if (!lost.isEmpty())", "if (lost.size() > updates.size())"),
        Mutant.of("A claim takes a partition from its owner", "G3", MEMBER,
            "Condition.isMissing(keys.owner(partition))", "Condition.isMissing(keys.owner(-1))")
            .and(" && owners[partition] == Shares.NO_OWNER", " && held.stream().noneMatch(" +
                "each -> each.partition() == partition)"),
        Mutant.of("A consumer continues after its lease has ended", "G3", MEMBER,
            "if (lease != null && !lease.isHeld())", "if (lease != null && lease.id() == 0)")
            .and(READER, " && assignment.isHeld()", ""),
        Mutant.of("A release does not commit", "G4", MEMBER,
            "isCommitDue = options.commitInterval().isPresent();", ""),
        Mutant.of("A consumer closes without its last commit", "G4", MEMBER,
            "options.commitInterval().isPresent() && !each.isCommitted()", "each.partition() < 0"),
        Mutant.of("A release keeps the owner's key", "progress", OFFSETS,
            "Op.delete(keys.owner(assignment.partition()))", "Op.get(keys.owner(assignment.partition()))"),
        Mutant.of("A consumer does not notice that others come and go", "progress", MEMBER,
            "            isRebalanceDue = true;\n            readers.wake();\n", "            readers.wake();\n"),
        Mutant.of("A group starts an added partition after its first record", "G1", "topics/format/GroupOffset.java",
            "return of(logId, 1);", "return of(logId, 2);"),
        Mutant.of("A repeated growth moves the offsets of added partitions to their ends", "G1", GROWTH,
            "store.commit(Txn.of(keys.startAdded(logIds)))", "added.get(0).endSequence().thenCompose(end -> " +
                "store.commit(Txn.of(keys.putOffset(initial, " +
                "io.synod.topics.format.GroupOffset.of(logIds.get(initial), end)))))"),
        Mutant.of("A claim relies on the growth to have stored the offset", "progress", MEMBER,
            "filter(each -> each >= initial)", "filter(each -> each < 0)"),
        Mutant.of("An open consumer does not look for added partitions", "progress", "topics/TopicConsumer.java",
            "topic.known().refreshIfDue();", "")
            .and("topics/Topic.java", "known.refreshIfStale();", ""),
        Mutant.of("The number of partitions rises before their logs exist", "progress", GROWTH,
            ".thenCompose(this::createPartitions)",
            ".thenCompose(ready -> raiseNumber(first).thenCompose(raised -> createPartitions(ready)))"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(), MutantGroup.of(NodeSeeds.Groups.class, MUTANTS, 200));
    }
}
