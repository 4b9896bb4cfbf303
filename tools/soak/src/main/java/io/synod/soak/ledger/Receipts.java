// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What one consumer has received. */
final class Receipts
{
    final String stream;
    final Guarantee guarantee;
    private final Map<String, Long> deliveredNs = new HashMap<>();
    private final Map<String, Integer> announcedRepeats = new HashMap<>();
    private Set<String> copies = Set.of();
    private List<String> latest = List.of();

    Receipts(final String stream, final Guarantee guarantee)
    {
        this.stream = stream;
        this.guarantee = guarantee;
    }

    void onDelivered(final List<String> ids, final long timeNs)
    {
        ids.forEach(id -> deliveredNs.put(id, timeNs));
        latest = ids;
    }

    void onCopies(final Set<String> ids)
    {
        copies = ids;
    }

    void onRestore(final long backupNs)
    {
        if (guarantee == Guarantee.EXACTLY_ONCE_UNTIL_RESTORED)
        {
            // Allow one more copy of each record delivered since the backup began. Include the latest batch, whose
            // transaction may still have been open when the backup began.
            deliveredNs.forEach((id, timeNs) ->
                announcedRepeats.merge(id, timeNs >= backupNs || latest.contains(id) ? 1 : 0, Integer::sum));
        }
    }

    int allowedCopies(final String id)
    {
        return 1 + announcedRepeats.getOrDefault(id, 0);
    }

    boolean has(final String id)
    {
        return guarantee == Guarantee.AT_LEAST_ONCE ? deliveredNs.containsKey(id) : copies.contains(id);
    }
}
