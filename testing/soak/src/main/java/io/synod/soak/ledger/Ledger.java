// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tracks every record of the soak test, to detect losses and duplicates. A <i>stream</i> is the records of one writer.
 * An <i>audit</i> reads back all records of a stream, or of a consumer's copy of it. Times are {@link System#nanoTime}
 * values. This class is thread-safe.
 * <p>
 * A <i>violation</i> is a broken guarantee. <i>Arrears</i> are records that a consumer lacks, but may still receive. A
 * loss is <i>announced</i> if an operator's command has warned that it will happen.
 */
public final class Ledger
{
    public static final String MAIN_LOG = "main";

    private final Map<String, Map<String, Entry>> streams = new TreeMap<>();
    private final Map<String, Receipts> consumers = new TreeMap<>();
    private final Violations violations = new Violations();
    private final Losses losses = new Losses(violations);
    /** The first is the startup, during which clients may fail to connect. */
    private final List<Fault> faults = new ArrayList<>(List.of(new Fault(Long.MIN_VALUE)));
    /** By stream and id, the deliveries that one process has reported before another reported the sending. */
    private final Map<List<String>, Long> earlyNs = new HashMap<>();
    private long checkedNs = Long.MIN_VALUE;

    /** Registers a consumer that must receive all records of a stream. It may be registered again. */
    public synchronized void expect(final String consumer, final String stream, final Guarantee guarantee)
    {
        if (consumers.putIfAbsent(consumer, new Receipts(stream, guarantee)) == null)
        {
            faults.get(0).withoutOffsets.add(consumer);
        }
        entriesOf(stream);
    }

    /** Registers logs whose writer is a Kafka producer, which resends to a restored log what was in flight. */
    public synchronized void expectResends(final String logs)
    {
        losses.expectResends(logs);
    }

    /** Notes that a writer is about to send a record with a new id to a log. */
    public synchronized void onSent(final String stream, final String id, final String log, final long timeNs)
    {
        entriesOf(stream).put(id, new Entry(id, log, timeNs));
        Optional.ofNullable(earlyNs.remove(List.of(stream, id))).ifPresent(seenNs -> onSeen(stream, id, seenNs));
    }

    /** Like {@link #onSent}, for writes that must all exist if one does. */
    public synchronized void onTransaction(final List<Write> writes, final long timeNs)
    {
        final List<Entry> transaction = new ArrayList<>();
        for (final Write write : writes)
        {
            final Entry entry = new Entry(write.id(), write.log(), timeNs);
            entry.key = write.key();
            entry.needs = write.needs();
            entry.transaction = transaction;
            transaction.add(entry);
            entriesOf(write.stream()).put(write.id(), entry);
        }
    }

    /** Notes that the writer received an acknowledgement. */
    public synchronized void onAcknowledged(final String stream, final String id, final long timeNs)
    {
        final Entry entry = entriesOf(stream).get(id);
        entry.acknowledgedNs = Math.min(entry.acknowledgedNs, timeNs);
        onSeen(stream, id, timeNs);
    }

    /** Notes that the writer's record was refused or aborted: it was not written, and a retry is safe. */
    public synchronized void onRefused(final String stream, final String id)
    {
        final Entry entry = entriesOf(stream).get(id);
        entry.isRefused = true;
        if (entry.confirmedNs != Entry.NOT_YET)
        {
            violate(stream + " has records whose writer was told that a retry is safe", entry);
        }
    }

    /** Notes that a task has met a transient failure, and tries again. */
    public synchronized void onRetried(final String task, final String failure, final long timeNs)
    {
        if (faultAt(timeNs).isEmpty())
        {
            violate(task + " fails although nothing disturbs it", failure);
        }
    }

    /** Notes that a consumer has received a batch of records, and has committed them if it uses a transaction. */
    public synchronized void onDelivered(final String consumer, final List<String> ids, final long timeNs)
    {
        final Receipts receipts = consumers.get(consumer);
        for (final String id : ids)
        {
            final Long lastNs = receipts.deliveredNs.put(id, timeNs);
            if (lastNs != null && receipts.guarantee == Guarantee.AT_LEAST_ONCE &&
                faultAt(timeNs).filter(fault -> fault.mayRepeat(consumer, lastNs)).isEmpty())
            {
                violate(consumer + " receives records again that no fault has left uncommitted", id);
            }
            onReceived(receipts.stream, id, timeNs);
        }
    }

    /** Notes that a consumer begins a transaction for a batch of records. */
    public synchronized void onHandling(final String consumer, final List<String> ids, final long timeNs)
    {
        onDelivered(consumer, ids, timeNs);
        ids.forEach(id -> consumers.get(consumer).deliveredNs.put(id, Entry.NOT_YET));
    }

    /** Notes that a watcher has read the current state. That is no delivery, so it may repeat any record. */
    public synchronized void onListed(final String consumer, final List<String> ids, final long timeNs)
    {
        final Receipts receipts = consumers.get(consumer);
        receipts.listed.addAll(ids);
        ids.forEach(id -> onReceived(receipts.stream, id, timeNs));
    }

    /** Notes that a consumer has found no offset for a log, and has started at its end. */
    public synchronized void onStartedAtEnd(final String consumer, final String log, final long timeNs)
    {
        if (faultAt(timeNs).filter(fault -> fault.withoutOffsets.contains(consumer)).isEmpty())
        {
            violate(consumer + " has lost its offset, and skips to the end", log);
        }
        consumers.get(consumer).startedNs.put(log, timeNs);
    }

    /** Permits transient failures, and repeats of uncommitted records, until the next check ends. */
    public synchronized void announceFault(final long timeNs)
    {
        if (faultAt(timeNs).isEmpty())
        {
            faults.add(new Fault(timeNs));
        }
    }

    /** Permits a consumer to receive any record again during the current fault. */
    public synchronized void announceRewind(final String consumer)
    {
        faults.get(faults.size() - 1).rewound.add(consumer);
    }

    /** Permits the consumers of a stream to begin at their configured start during the current fault. */
    public synchronized void announceLostOffsets(final String stream)
    {
        consumers.entrySet().stream().filter(each -> each.getValue().stream.equals(stream))
            .forEach(each -> faults.get(faults.size() - 1).withoutOffsets.add(each.getKey()));
    }

    public synchronized void announce(final Loss loss)
    {
        losses.add(loss);
        consumers.values().forEach(receipts -> receipts.onLoss(loss));
    }

    /** Notes that the dropped logs exist again. */
    public synchronized void announceRepair(final long timeNs)
    {
        losses.onRepaired(timeNs);
    }

    /** Permits one more copy of each record, because the report of a recovery has a {@code gap} for it. */
    public synchronized void announceRepeats(final String consumer, final List<String> ids)
    {
        ids.forEach(consumers.get(consumer)::allowRepeat);
    }

    /** Permits the transaction that was open at a time to lack its writes to some logs, as a recovery has reported. */
    public synchronized void announcePartial(final long timeNs, final Predicate<String> logs)
    {
        entries().filter(entry -> entry.transaction.size() > 1 && entry.sentNs <= timeNs)
            .max(Comparator.comparingLong(entry -> entry.sentNs)).stream().flatMap(last -> last.transaction.stream())
            .filter(entry -> logs.test(entry.log)).forEach(entry -> entry.isReportedMissing = true);
    }

    /** The losses that were announced after the last check. */
    public synchronized List<Loss> recentLosses()
    {
        return losses.since(checkedNs);
    }

    /**
     * Notes the end of a check, which ends the current fault. Every writer has had a record acknowledged that it sent
     * after {@code startNs}, and an audit has followed. So the outcomes of all earlier records are final.
     */
    public synchronized void onChecked(final long startNs, final long endNs)
    {
        entries().filter(entry -> entry.sentNs < startNs && entry.settledNs == Entry.NOT_YET)
            .forEach(entry -> entry.settledNs = endNs);
        earlyNs.entrySet().stream().filter(each -> each.getValue() < startNs)
            .forEach(each -> onSeen(each.getKey().get(0), each.getKey().get(1), each.getValue()));
        consumers.values().forEach(receipts -> receipts.onChecked(endNs));
        faultAt(endNs).ifPresent(fault -> fault.endNs = endNs);
        checkedNs = endNs;
    }

    /** Records the ids that an audit found in a stream, in their order, or in a consumer's copy of it. */
    public synchronized void onAudit(final String name, final List<String> ids, final long startNs, final long endNs)
    {
        final Map<String, Integer> counts = new HashMap<>();
        ids.forEach(id -> counts.merge(id, 1, Integer::sum));
        final Receipts receipts = consumers.get(name);
        counts.forEach((id, count) ->
        {
            onSeen(receipts == null ? name : receipts.stream, id, endNs);
            if (count > 1 && count > (receipts == null ? allowedCopies(name, id) : receipts.allowedCopies(id)))
            {
                violate(name + " has duplicates", id + " (" + count + " times)");
            }
        });
        if (receipts != null)
        {
            receipts.copies = counts.keySet();
            return;
        }
        final Map<String, Long> latestNs = latestOfKeys(name, ids);
        for (final Entry entry : entriesOf(name).values())
        {
            if (counts.containsKey(entry.id))
            {
                losses.onFound(name, entry, startNs);
            }
            else if (entry.isDueAt(startNs) && entry.sentNs >= latestNs.getOrDefault(entry.key, Long.MIN_VALUE))
            {
                losses.onMissing(name, entry, startNs, endNs);
            }
        }
    }

    private long allowedCopies(final String stream, final String id)
    {
        final Entry entry = entriesOf(stream).get(id);
        return entry == null ? 1 : 1 + losses.resends(entry);
    }

    /** Returns when the last value of each key was sent, and checks that the values are in that order. */
    private Map<String, Long> latestOfKeys(final String stream, final List<String> ids)
    {
        final Map<String, Long> latestNs = new HashMap<>();
        for (final String id : ids)
        {
            final Entry entry = entriesOf(stream).get(id);
            if (entry != null && !entry.key.isEmpty() && latestNs.merge(entry.key, entry.sentNs, Math::max) >
                entry.sentNs)
            {
                violate(stream + " has an older value of a key after a newer one", entry);
            }
        }
        return latestNs;
    }

    private void onReceived(final String stream, final String id, final long timeNs)
    {
        if (entriesOf(stream).containsKey(id))
        {
            onSeen(stream, id, timeNs);
        }
        else
        {
            earlyNs.putIfAbsent(List.of(stream, id), timeNs);
        }
    }

    private void onSeen(final String stream, final String id, final long timeNs)
    {
        final Entry entry = entriesOf(stream).get(id);
        if (entry == null)
        {
            violate(stream + " has records that were never sent", id);
            return;
        }
        if (entry.isRefused)
        {
            violate(stream + " has records whose writer was told that a retry is safe", entry);
        }
        else if (entry.settledNs < timeNs && entry.confirmedNs == Entry.NOT_YET)
        {
            violate(stream + " has records that appeared after a check had found them absent", entry);
        }
        entry.confirm(timeNs);
    }

    /** Records a violation. Those with the same description are reported together. */
    public synchronized void violate(final String description, final Object example)
    {
        violations.add(description, example);
    }

    /** The violations that no earlier call has returned. */
    public synchronized List<String> takeViolations()
    {
        losses.review(entries().toList());
        return violations.take();
    }

    /** Whether a log has acknowledged any record of a stream. */
    public synchronized boolean hasAcknowledged(final String stream, final String log)
    {
        return entriesOf(stream).values().stream().anyMatch(entry -> entry.isAcknowledged() && entry.log.equals(log));
    }

    /** Lists, for each stream, the logs that have acknowledged none of the records sent after the given time. */
    public synchronized List<String> silentSince(final long timeNs)
    {
        final List<String> silent = new ArrayList<>();
        streams.forEach((stream, entries) ->
        {
            final Map<String, Boolean> logs = new TreeMap<>();
            entries.values().forEach(
                entry -> logs.merge(entry.log, entry.isAcknowledged() && entry.sentNs > timeNs, Boolean::logicalOr));
            if (logs.isEmpty() || logs.containsValue(false))
            {
                logs.values().removeIf(isLive -> isLive);
                silent.add(stream + " gets no acknowledgements from " + logs.keySet());
            }
        });
        return silent;
    }

    /** Lists the consumers that lack a record that was confirmed before the given time and is not lost. */
    public synchronized List<String> arrears(final long timeNs)
    {
        final List<String> arrears = new ArrayList<>();
        consumers.forEach((name, receipts) ->
        {
            final Collection<Entry> all = entriesOf(receipts.stream).values();
            final List<Entry> missing =
                all.stream().filter(entry -> entry.isDueAt(timeNs) && receipts.lacks(entry)).toList();
            if (!missing.isEmpty())
            {
                final Entry first = missing.get(0);
                final long later = all.stream().filter(
                    entry -> entry.log.equals(first.log) && entry.sentNs > first.sentNs && receipts.has(entry.id))
                    .count();
                arrears.add(name + (later == 0 ? " has not received records" :
                    " has received " + later + " later records of " + first.log + ", but skipped") + ": " +
                    Violations.some(missing));
            }
        });
        return arrears;
    }

    public synchronized String totals()
    {
        return entries().filter(Entry::isAcknowledged).count() + " acknowledged, " +
            entries().filter(entry -> entry.isAcknowledged() && entry.isLost).count() + " of them lost as announced";
    }

    private Optional<Fault> faultAt(final long timeNs)
    {
        return faults.stream().filter(fault -> fault.includes(timeNs)).findFirst();
    }

    private Stream<Entry> entries()
    {
        return streams.values().stream().flatMap(entries -> entries.values().stream());
    }

    private Map<String, Entry> entriesOf(final String stream)
    {
        return streams.computeIfAbsent(stream, absent -> new LinkedHashMap<>());
    }
}
