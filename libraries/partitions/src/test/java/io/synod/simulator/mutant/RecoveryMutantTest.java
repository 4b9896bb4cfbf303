// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.mutant;

import java.util.List;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import io.synod.messaging.RecoveredAppenderSeeds;
import io.synod.recovery.KafkaRepairTest;
import io.synod.recovery.RecoveredStoreSeeds;

/** Breaks each rule of a recovery's repairs, and expects the simulations of random cuts to notice. */
@Tag("mutants-rest")
@Tag("once")
@Tag("slow")
final class RecoveryMutantTest
{
    private static final String TRANSACTIONS = "transactions/partition/TransactionRepair.java";
    private static final String SPLITS = "transactions/partition/SplitRepair.java";
    private static final String SPLITTER = "transactions/partition/Splitter.java";
    private static final String LINK = "messaging/MessageLink.java";
    private static final String LINKS = "messaging/MessageLinks.java";
    private static final String RULE = "recovery.md";

    private static final List<Mutant> OF_STORES = List.of(
        Mutant.of("A decision that only a participant has is ignored", RULE, TRANSACTIONS,
            "evidenceOf(id, sender).applied.add(target)", "{}"),
        Mutant.of("A transaction whose decision survived is aborted", RULE, TRANSACTIONS,
            "store.get(partition).committed.add(id)", "{}"),
        Mutant.of("An abort is taken for a commit", RULE, TRANSACTIONS, "if (in.readBoolean())", "if (id != null)"),
        Mutant.of("Prepared transactions keep their locks", RULE, TRANSACTIONS, "partition.needsOrder = true;", ""),
        Mutant.of("A transaction that is applied in part is not listed", RULE, TRANSACTIONS,
            "if (!lacking.isEmpty())", "if (lacking == null)"),
        Mutant.of("Messages that cannot be read are not reported", RULE, TRANSACTIONS,
            "link.unreadable() > 0", "link.unreadable() < 0"),
        Mutant.of("Partitions keep their messages and numbers", RULE, "transactions/partition/StoreRepair.java",
            "link.discard();", ""),
        Mutant.of("Messages with equal numbers are taken for equal", RULE, LINK,
            "own != null && !Arrays.equals(own, applied.getValue())", "own == applied.getValue()"),
        Mutant.of("The source of a split keeps keys that its target owns", RULE, SPLITS,
            "owner.own(new Span(owner.span.from(), start), following.number);", ""),
        Mutant.of("The target of a split does not get the keys that it has lost", RULE, SPLITS,
            "kind == Wire.KEYS || kind == Wire.HAND_OVER", "kind == Wire.HAND_OVER"),
        Mutant.of("A split that is half done continues", RULE, "transactions/partition/PartitionMachine.java",
            "splitter.cancel();", ""),
        Mutant.of("The target of a cancelled split keeps its keys", RULE, SPLITTER,
            "keys.apply(deletes);\n            source", "source"));

    private static final List<Mutant> OF_APPENDERS = List.of(
        Mutant.of("A sender reuses numbers that its target has applied", RULE, LINK,
            "renumber(isExact ? agreed() : received, received);", ""),
        Mutant.of("Messages that the sender has lost are not reported", RULE, LINK,
            "report.accept(describeOrphans());", ""),
        Mutant.of("Messages that the target has lost are skipped", RULE, LINK, "resend(report);", ""),
        Mutant.of("An appender waits for the old numbers", RULE, "messaging/AppenderMachine.java",
            "sent.put(append.log(), outbox.lastNumber(append.log()));", "sent.merge(append.log(), 1L, Long::sum);"),
        Mutant.of("An appender's position stays beyond the end", RULE, LINKS,
            "appender.append(new AtomicBatch().moveOffset(name, position, end).toBytes());", ""),
        Mutant.of("A paused appender rejects the repair", RULE, LINKS,
            "if (wrapper.outbox.isPaused())", "if (wrapper == null)"),
        Mutant.of("A group's offset stays beyond the end", RULE, "recovery/GroupRepair.java",
            "offset.sequence() > end", "offset.sequence() > end + 1"));

    private static final List<Mutant> OF_TRANSFORMS = List.of(
        Mutant.of("A group stays ahead of its appender", RULE, "recovery/GroupRepair.java",
            "transformed < Math.min(end, offset.sequence())", "transformed < 0"),
        Mutant.of("A restore's repair depends on the heap", "backup.md", "recovery/Resolution.java",
            "if (links.exceedHeap())", "if (links == null)"),
        Mutant.of("A restore without a cut repairs nothing", "backup.md", "recovery/Resolution.java",
            "anyMatch(isAppender)", "allMatch(isAppender)"));

    @TestFactory
    List<DynamicTest> killsEveryMutant()
    {
        return MutantSuite.of(getClass(),
            MutantGroup.of(RecoveredStoreSeeds.class, OF_STORES, 500),
            MutantGroup.of(RecoveredAppenderSeeds.class, OF_APPENDERS, 500),
            MutantGroup.of(KafkaRepairTest.class, OF_TRANSFORMS, 1));
    }
}
