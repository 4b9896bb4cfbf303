// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What one consumer has received. */
final class Receipts
{
    final String stream;
    final Guarantee guarantee;
    /** The last delivery of each record; {@link Entry#NOT_YET} while its transaction may be open. */
    final Map<String, Long> deliveredNs = new HashMap<>();
    /** The records that the consumer has found by reading the current state. */
    final Set<String> listed = new HashSet<>();
    /** When the consumer last started at the end of each log. */
    final Map<String, Long> startedNs = new HashMap<>();
    /** The ids that the latest audit has found in the consumer's copy. */
    Set<String> copies = Set.of();
    private final Map<String, Integer> announcedRepeats = new HashMap<>();

    Receipts(final String stream, final Guarantee guarantee)
    {
        this.stream = stream;
        this.guarantee = guarantee;
    }

    void onLoss(final Loss loss)
    {
        if (guarantee == Guarantee.EXACTLY_ONCE_UNTIL_RESTORED && loss.affects(Ledger.MAIN_LOG) &&
            loss.keptNs() != Loss.NEVER)
        {
            deliveredNs.entrySet().stream().filter(each -> each.getValue() >= loss.keptNs())
                .forEach(each -> allowRepeat(each.getKey()));
        }
    }

    /** A process that was killed has not reported its last commit, but the audit has found the copies. */
    void onChecked(final long timeNs)
    {
        deliveredNs.replaceAll((id, lastNs) -> lastNs == Entry.NOT_YET && copies.contains(id) ? timeNs : lastNs);
    }

    void allowRepeat(final String id)
    {
        announcedRepeats.merge(id, 1, Integer::sum);
    }

    int allowedCopies(final String id)
    {
        return 1 + announcedRepeats.getOrDefault(id, 0);
    }

    boolean has(final String id)
    {
        return guarantee == Guarantee.AT_LEAST_ONCE ?
            deliveredNs.containsKey(id) || listed.contains(id) : copies.contains(id);
    }

    boolean lacks(final Entry entry)
    {
        return !has(entry.id) && entry.sentNs > startedNs.getOrDefault(entry.log, Long.MIN_VALUE);
    }
}
