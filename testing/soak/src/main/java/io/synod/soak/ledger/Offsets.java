// SPDX-License-Identifier: Apache-2.0
package io.synod.soak.ledger;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the records of one Kafka producer against its acknowledgements, as an audit reads them. */
public final class Offsets
{
    private final Map<String, Receipt> receipts;
    /** For each record that was read, whether a copy was at the reported offset. */
    private final Map<String, Boolean> isInPlace = new HashMap<>();
    private final Map<Integer, Long> lastNumbers = new HashMap<>();
    private final List<String> problems = new ArrayList<>();

    /** An acknowledged record: its number in the order of sending, and the offset that the producer was told. */
    public record Receipt(long number, long offset)
    {
    }

    /** Call this before the audit looks up the ends of the partitions. */
    public Offsets(final Map<String, Receipt> receipts)
    {
        this.receipts = Map.copyOf(receipts);
    }

    /** The first copies must be in order. The {@link Ledger} decides whether a record may have a second. */
    public void onRead(final String id, final int partition, final long offset)
    {
        final Receipt receipt = receipts.get(id);
        if (receipt != null)
        {
            if (!isInPlace.containsKey(id) && lastNumbers.merge(partition, receipt.number, Math::max) > receipt.number)
            {
                problems.add(id + " follows a record that was sent later");
            }
            isInPlace.merge(id, offset == receipt.offset, Boolean::logicalOr);
        }
    }

    public List<String> problems()
    {
        final List<String> all = new ArrayList<>(problems);
        isInPlace.entrySet().stream().filter(each -> !each.getValue()).map(Map.Entry::getKey).sorted()
            .forEach(id -> all.add(id + " is not at the offset " + receipts.get(id).offset));
        return all;
    }
}
