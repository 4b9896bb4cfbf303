// SPDX-License-Identifier: Apache-2.0
package io.synod.recovery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.synod.MachineKind;
import io.synod.messaging.AtomicAppender;
import io.synod.recovery.KafkaDecisions.Known;
import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.Finding.Kind;
import io.synod.recovery.copy.LogCopy;
import io.synod.topics.format.KafkaNames;
import io.synod.topics.format.TopicLogs;
import io.synod.topics.format.TransactionTag;
import io.synod.topics.transactional.StoredTransaction.Offset;
import io.synod.topics.transactional.StoredTransaction.Part;
import io.synod.topics.transactional.StoredTransaction.State;
import io.synod.topics.transactional.TransactionKeys;

/**
 * Ends the transactions of Kafka clients that lack a marker in a surviving partition, or are open in the surviving
 * store. A transaction is committed if any commit marker or the store's decision has survived, and is otherwise
 * aborted.
 * <p>
 * A partition that lacks a commit marker may also have lost the records before it. Nothing shows whether it has.
 */
final class KafkaRepair
{
    /** The most lines of one kind. */
    static final int MAX_LINES = 100;

    private final Map<String, ScannedLog> partitions = new TreeMap<>();
    private final Map<TransactionTag, List<ScannedLog>> unmarked = new HashMap<>();
    private final Map<Kind, Integer> lines = new EnumMap<>(Kind.class);
    private final Consumer<Finding> report;
    private final KafkaDecisions store;
    private final KafkaOffsets offsets;
    /** Retention may have deleted markers of the transactions that began before this time. */
    private long retainedFromMs;
    private int lostDecisions;

    private KafkaRepair(
        final Map<String, LogCopy> copies, final Map<String, MachineKind> kinds, final Consumer<Finding> report)
    {
        this.report = report;
        store = new KafkaDecisions(copies.get(TransactionKeys.LOG_NAME), report);
        offsets = new KafkaOffsets(copies, partitions, kinds);
        // Also read the partitions without the mark, which the surviving catalog may have lost.
        copies.values().stream().filter(
            copy -> TopicLogs.initialPartitionsOf(copy.options()) > 0 && !AtomicAppender.isTarget(copy.options()))
            .forEach(copy -> add(new ScannedLog(copy)));
    }

    private void add(final ScannedLog partition)
    {
        partitions.put(partition.copy.name(), partition);
        partition.unmarked().forEach(tag -> unmarked.computeIfAbsent(tag, absent -> new ArrayList<>()).add(partition));
        if (partition.truncatedMs > 0 && TransactionKeys.hasTransactions(partition.copy.options()))
        {
            retainedFromMs = Math.max(retainedFromMs, partition.truncatedMs + ScannedLog.SKEW_MS);
        }
    }

    static void repairAll(
        final Collection<? extends LogCopy> copies, final Map<String, MachineKind> kinds,
        final Consumer<Finding> report)
    {
        final Map<String, LogCopy> byName = new TreeMap<>();
        copies.forEach(copy -> byName.put(copy.name(), copy));
        if (byName.containsKey(TransactionKeys.LOG_NAME) ||
            copies.stream().map(LogCopy::options).anyMatch(TransactionKeys::hasTransactions))
        {
            new KafkaRepair(byName, kinds, report).run();
        }
    }

    private void run()
    {
        final Set<TransactionTag> wanted = new HashSet<>(store.known().keySet());
        wanted.addAll(unmarked.keySet());
        new KafkaMarkers(partitions.values(), wanted).all().forEach((tag, markers) -> new Repair(tag, markers).run());
        lines.forEach((kind, count) ->
        {
            if (count > MAX_LINES)
            {
                report.accept(new Finding(kind, TransactionKeys.LOG_NAME,
                    "the same applies to " + (count - MAX_LINES) + " older Kafka transactions."));
            }
        });
        if (lostDecisions > 0 && store.mayHaveOffsets())
        {
            report.accept(new Finding(Kind.UNCHECKED, TransactionKeys.LOG_NAME,
                "log " + TransactionKeys.LOG_NAME + " has lost the decisions of " + lostDecisions + " committed " +
                "Kafka transactions. If a group has lost their offsets too, it processes their input again."));
        }
    }

    private static String namesOf(final List<ScannedLog> logs)
    {
        return logs.stream().map(log -> log.copy.name()).sorted().toList().toString();
    }

    /** The repair of one transaction. */
    private final class Repair
    {
        private final TransactionTag tag;
        private final KafkaMarkers.Found markers;
        /** Null if the store does not have the transaction. */
        private final Known known;
        private final boolean isOpen;
        /** The partitions that lack the marker, and have or may have records. */
        private final List<ScannedLog> lacking;
        /** The partitions that have neither. */
        private final List<ScannedLog> empty = new ArrayList<>();

        Repair(final TransactionTag tag, final KafkaMarkers.Found markers)
        {
            this.tag = tag;
            this.markers = markers;
            known = store.known().get(tag);
            isOpen = known != null && known.isOpen();
            lacking = new ArrayList<>(unmarked.getOrDefault(tag, List.of()));
        }

        void run()
        {
            if (known != null)
            {
                known.stored().partitions().forEach(this::check);
            }
            final boolean isCommit = markers.isCommit || store.isCommitted(tag);
            final int count = Math.max(markers.partitions, known == null ? 0 : known.stored().partitions().size());
            lacking.forEach(partition -> partition.copy.append(tag.marker(isCommit, count)));
            if (isOpen)
            {
                store.close(known.stored(), isCommit);
            }
            if (isCommit)
            {
                commit();
            }
            else if (isOpen || !lacking.isEmpty())
            {
                abort();
            }
        }

        private void check(final Part part)
        {
            final ScannedLog partition = partitions.get(part.logName());
            if (partition == null || partition.copy.id() != part.logId() || markers.logIds.contains(part.logId()) ||
                lacking.contains(partition) || partition.completeBeforeMs() > known.endedMs())
            {
                return;
            }
            if (partition.retains(part.firstSequence()))
            {
                empty.add(partition);
            }
            else if (partition.truncatedMs + ScannedLog.SKEW_MS < known.endedMs())
            {
                // The snapshot of a compacted partition may have its records.
                lacking.add(partition);
            }
        }

        private void commit()
        {
            final boolean isListed = known != null && known.stored().state() == State.COMMITTING;
            // The number of a transaction is the time at which it began.
            final int unknown = isListed || tag.number() < retainedFromMs ? 0 :
                markers.partitions - markers.logIds.size() - lacking.size() - empty.size();
            if (!store.isCommitted(tag) && (isOpen || tag.number() >= store.completeBeforeMs()))
            {
                lostDecisions++;
            }
            // If records are evidently lost, it is better to process their input again.
            final boolean hadLostOffsets = known != null && empty.isEmpty() && unknown <= 0 && restoreOffsets();
            final String losses = losses(unknown);
            if (!losses.isEmpty())
            {
                report(Kind.PARTIAL, " is committed, but may be incomplete." + losses);
            }
            else if (isOpen || hadLostOffsets)
            {
                report(Kind.COMMITTED, " had not ended in all logs, and its decision survived.");
            }
        }

        private String losses(final int unknown)
        {
            final StringBuilder text = new StringBuilder();
            if (!lacking.isEmpty())
            {
                text.append(" Logs ").append(namesOf(lacking))
                    .append(" lacked its marker, and may have lost its last records.");
            }
            if (!empty.isEmpty())
            {
                text.append(" Logs ").append(namesOf(empty)).append(" have none of its records.");
            }
            if (unknown > 0)
            {
                text.append(" Nothing of it is left in ").append(unknown).append(" of its ").append(markers.partitions)
                    .append(" partitions; that is harmless if their topic was dropped.");
            }
            return text.toString();
        }

        private boolean restoreOffsets()
        {
            boolean hadLost = false;
            for (final Offset offset : known.stored().offsets())
            {
                hadLost |= offsets.restore(offset, known.endedMs());
            }
            return hadLost;
        }

        private void abort()
        {
            final boolean isUndecided = isOpen && known.stored().state() == State.ONGOING && markers.logIds.isEmpty();
            final Optional<Offset> reached = isUndecided ?
                known.stored().offsets().stream().filter(offsets::isReached).findFirst() : Optional.empty();
            if (reached.isPresent())
            {
                final Offset.Key key = reached.get().key();
                report(Kind.PARTIAL, " was aborted, because no decision to commit survived. But group " +
                    KafkaNames.quoted(key.groupId()) + " has already reached its offset " + reached.get().offset() +
                    " in partition " + key.partition() + " of " + key.topic() + ", and so skips its input.");
            }
            else
            {
                report(Kind.ABORTED, " was open" + (lacking.isEmpty() ? "" : " in logs " + namesOf(lacking)) +
                    ", and no decision to commit survived.");
            }
        }

        private void report(final Kind kind, final String text)
        {
            if (lines.merge(kind, 1, Integer::sum) <= MAX_LINES)
            {
                report.accept(new Finding(kind, tag.producerId() + "/" + tag.number(), store.nameOf(tag) + text));
            }
        }
    }
}
