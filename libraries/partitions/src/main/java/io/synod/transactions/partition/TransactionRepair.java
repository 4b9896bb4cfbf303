// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.synod.messaging.MessageLink;
import io.synod.messaging.MessageLinks;
import io.synod.messaging.codec.FieldReader;
import io.synod.recovery.copy.Finding;
import io.synod.transactions.protocol.KeyAdd;
import io.synod.transactions.protocol.KeyWrite;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Stamp;
import io.synod.transactions.protocol.TxnPart;
import io.synod.transactions.protocol.Verdict;
import io.synod.transactions.protocol.Wire;

/**
 * Decides the open transactions of a store after the loss of a majority. A transaction commits if the surviving log of
 * any partition has the decision to commit it, and aborts otherwise. If only some partitions have a decision, a {@link
 * MessageLink} shows it as <i>missed</i> (only the sender has the message) or as an <i>orphan</i> (only the receiver
 * has it).
 */
final class TransactionRepair
{
    private static final int MAX_KEYS_SHOWN = 20;

    /** What the surviving logs show of one transaction. The sets contain partition numbers. */
    private static final class Evidence
    {
        private final int coordinator;
        private final Set<Integer> involved = new TreeSet<>();
        private final Set<Integer> prepared = new TreeSet<>();
        private final Set<Integer> applied = new HashSet<>();
        /** The writes in the prepare messages that never arrived, keyed by the receiving partition. */
        private final Map<Integer, TxnPart> writes = new TreeMap<>();

        private Evidence(final int coordinator)
        {
            this.coordinator = coordinator;
            involved.add(coordinator);
        }
    }

    private final String name;
    private final Map<Integer, PartitionCopy> store;
    private final Consumer<Finding> report;
    private final Map<Stamp, Evidence> transactions = new TreeMap<>();

    TransactionRepair(final String name, final Map<Integer, PartitionCopy> store, final Consumer<Finding> report)
    {
        this.name = name;
        this.store = store;
        this.report = report;
    }

    void repair()
    {
        for (final PartitionCopy partition : store.values())
        {
            for (final Prepared txn : partition.machine.locks.all())
            {
                final Evidence evidence = evidenceOf(txn.id, txn.coordinator);
                evidence.prepared.add(partition.number);
                evidence.involved.addAll(txn.participants);
                partition.needsOrder = true;
            }
            partition.links.forEach((target, link) -> read(partition.number, target, link));
        }
        transactions.values().stream().map(evidence -> evidence.coordinator).distinct()
            .filter(coordinator -> !store.containsKey(coordinator)).forEach(this::readDecisionsOf);
        transactions.forEach(this::decide);
    }

    private Evidence evidenceOf(final Stamp id, final int coordinator)
    {
        return transactions.computeIfAbsent(id, absent -> new Evidence(coordinator));
    }

    private void read(final int sender, final int target, final MessageLink link)
    {
        for (final byte[] message : link.missed())
        {
            final FieldReader in = new FieldReader(message);
            if (in.readByte() == Wire.PREPARE)
            {
                final Evidence evidence = evidenceOf(Stamp.read(in), sender);
                Stamp.read(in);
                evidence.writes.put(target, TxnPart.read(in));
                evidence.involved.add(target);
            }
            ifCommit(message, id ->
            {
                evidenceOf(id, sender).applied.add(sender);
                evidenceOf(id, sender).involved.add(target);
            });
        }
        link.orphans().forEach(message -> ifCommit(message, id -> evidenceOf(id, sender).applied.add(target)));
        if (link.unreadable() > 0)
        {
            report.accept(new Finding(Finding.Kind.GAP, link.targetName(), "logs " + link.sender().name() + " and " +
                link.targetName() + " disagree on " + link.unreadable() + " messages that a snapshot has replaced. " +
                "Transactions in these messages are not listed, and may be applied only in part."));
        }
    }

    /** Searches the participants' logs for the decisions of a coordinator whose own log is lost. */
    private void readDecisionsOf(final int coordinator)
    {
        store.values().forEach(partition -> MessageLinks.forEachApplied(
            partition.log, Wire.prefixOf(name) + coordinator, message -> ifCommit(message, id ->
            {
                if (transactions.containsKey(id))
                {
                    transactions.get(id).applied.add(partition.number);
                }
            })));
    }

    private static void ifCommit(final byte[] message, final Consumer<Stamp> action)
    {
        final FieldReader in = new FieldReader(message);
        if (in.readByte() == Wire.DECISION)
        {
            final Stamp id = Stamp.read(in);
            if (in.readBoolean())
            {
                action.accept(id);
            }
        }
    }

    private void decide(final Stamp id, final Evidence evidence)
    {
        final PartitionCopy coordinator = store.get(evidence.coordinator);
        if (coordinator != null && coordinator.machine.coordinator.outcomeOf(id).verdict() == Verdict.OK)
        {
            evidence.applied.add(evidence.coordinator);
        }
        final String subject = id + "@" + evidence.coordinator;
        final String title = "transaction " + subject + " of store " + name;
        if (evidence.applied.isEmpty())
        {
            if (!evidence.prepared.isEmpty())
            {
                report.accept(new Finding(Finding.Kind.ABORTED, subject, title + " was prepared in partitions " +
                    evidence.prepared + ", and no decision to commit it survived."));
            }
            return;
        }
        evidence.prepared.forEach(partition -> store.get(partition).committed.add(id));
        final String lacking = evidence.involved.stream()
            .filter(partition -> !evidence.prepared.contains(partition) && !evidence.applied.contains(partition))
            .map(partition -> describeLoss(partition, evidence.writes.get(partition))).collect(Collectors.joining());
        if (!lacking.isEmpty())
        {
            report.accept(new Finding(Finding.Kind.PARTIAL, subject, title + " is applied only in part." + lacking));
        }
        else if (!evidence.prepared.isEmpty())
        {
            report.accept(new Finding(Finding.Kind.COMMITTED, subject, title + " was prepared in partitions " +
                evidence.prepared + ", and its decision survived."));
        }
    }

    /**
     * Describes a partition's lost writes. Returns an empty text if the transaction only read there, or wrote only keys
     * that a later split has moved elsewhere.
     */
    private String describeLoss(final int number, final TxnPart part)
    {
        if (part == null)
        {
            return " Partition " + number + " has lost its writes, whose keys are not known.";
        }
        final PartitionCopy partition = store.get(number);
        final Span owned = partition == null || partition.span == null ? Span.ALL : partition.span;
        final List<String> keys = Stream.concat(
            Stream.concat(part.writes().stream().map(KeyWrite::key), part.adds().stream().map(KeyAdd::key))
                .filter(owned::has).map(StoreRepair::quote),
            part.clears().stream().filter(clear -> clear.within(owned) != null)
                .map(clear -> "the range from " + StoreRepair.quote(clear.from()))).toList();
        return keys.isEmpty() ? "" : " Partition " + number + " has lost its writes to " +
            keys.stream().limit(MAX_KEYS_SHOWN).collect(Collectors.joining(", ")) +
            (keys.size() > MAX_KEYS_SHOWN ? " and " + (keys.size() - MAX_KEYS_SHOWN) + " more keys." : ".");
    }
}
