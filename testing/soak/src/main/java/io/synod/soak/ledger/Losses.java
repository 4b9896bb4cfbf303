// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The announced losses, and the rules by which they explain what an audit finds. */
final class Losses
{
    private final List<Loss> all = new ArrayList<>();
    /** When the log of each drop was there again. */
    private final Map<Loss, Long> repairedNs = new HashMap<>();
    private final Set<String> resendingLogs = new HashSet<>();
    private final Violations violations;

    Losses(final Violations violations)
    {
        this.violations = violations;
    }

    void expectResends(final String logs)
    {
        resendingLogs.add(logs);
    }

    void add(final Loss loss)
    {
        all.add(loss);
    }

    void onRepaired(final long timeNs)
    {
        all.forEach(loss -> repairedNs.putIfAbsent(loss, timeNs));
    }

    List<Loss> since(final long timeNs)
    {
        return all.stream().filter(loss -> loss.untilNs() >= timeNs).toList();
    }

    /** How many restores and recoveries found the record in flight, and let its writer send it again. */
    long resends(final Entry entry)
    {
        return !isResent(entry) ? 0 :
            all.stream().filter(loss -> loss.interrupts(entry)).mapToLong(Loss::untilNs).distinct().count();
    }

    private boolean isResent(final Entry entry)
    {
        return resendingLogs.stream().anyMatch(logs -> Loss.includes(logs, entry.log));
    }

    /**
     * From this time on, the record cannot reach a restored log through its writer. A Kafka producer resends it until
     * it is acknowledged, even if a consumer has already received it.
     */
    private long finalNs(final Entry entry)
    {
        return isResent(entry) ? Math.min(entry.acknowledgedNs, entry.settledNs) : entry.confirmedNs;
    }

    void onFound(final String stream, final Entry entry, final long startNs)
    {
        entry.foundNs = startNs;
        if (entry.isLost)
        {
            violations.add(stream + " has records that were gone before", entry);
        }
        else if (all.stream().anyMatch(loss -> loss.mustRemove(entry, finalNs(entry), startNs)))
        {
            violations.add(stream + " has records that a command must have removed", entry);
        }
    }

    void onMissing(final String stream, final Entry entry, final long startNs, final long endNs)
    {
        final List<Loss> causes = all.stream().filter(loss -> loss.mayRemove(entry, endNs)).toList();
        if (!causes.isEmpty())
        {
            entry.isLost = true;
            if (causes.stream().noneMatch(Loss::isDrop))
            {
                entry.rolledBackNs = causes.get(causes.size() - 1).untilNs();
            }
        }
        else if (all.stream().noneMatch(loss -> loss.isDrop() && loss.affects(entry.needs) && endNs >= loss.fromNs() &&
            startNs <= repairedNs.getOrDefault(loss, Loss.NEVER)))
        {
            violations.add(stream + " has lost records, and no command has announced that", entry);
        }
    }

    /** Checks that each restore and recovery has lost only whole transactions, and only the end of each log. */
    void review(final List<Entry> entries)
    {
        final Map<String, List<Entry>> logs = new HashMap<>();
        entries.forEach(entry -> logs.computeIfAbsent(entry.log, absent -> new ArrayList<>()).add(entry));
        for (final Entry lost : entries.stream().filter(entry -> entry.rolledBackNs != Entry.NOT_YET).toList())
        {
            if (!lost.isReportedMissing && lost.transaction.stream().anyMatch(kept -> kept.foundNs > lost.rolledBackNs))
            {
                violations.add("a transaction is restored in part", lost.transaction);
            }
            if (!lost.log.endsWith("/") && logs.get(lost.log).stream().anyMatch(kept ->
                kept.sentNs > lost.confirmedNs && kept.foundNs > lost.rolledBackNs &&
                finalNs(kept) < lost.rolledBackNs))
            {
                violations.add("a restored log lacks a record, but has a later one", lost);
            }
        }
    }
}
