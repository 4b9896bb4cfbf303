// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.synod.messaging.MessageLink;
import io.synod.messaging.MessageLinks;
import io.synod.recovery.copy.Finding;
import io.synod.recovery.copy.LogCopy;
import io.synod.transactions.protocol.Wire;

/**
 * Repairs partitioned stores after the loss of a majority, working on the surviving copies of their logs. It discards
 * all messages in flight between partitions, because a partition that has lost commands could answer them differently
 * than before. A {@link RecoveryOrder} then ends the transactions and splits that were waiting for these messages.
 */
public final class StoreRepair
{
    private static final int MAX_KEY_SHOWN = 200;

    private StoreRepair()
    {
    }

    /** Repairs all stores. Returns the remaining message links: those whose sender is not a partition. */
    public static List<MessageLink> repairAll(
        final Collection<? extends LogCopy> copies, final MessageLinks links, final Consumer<Finding> report)
    {
        final Map<String, Map<Integer, PartitionCopy>> stores = new TreeMap<>();
        final Map<LogCopy, PartitionCopy> partitions = new HashMap<>();
        for (final LogCopy copy : copies)
        {
            if (links.machineOf(copy).orElse(null) instanceof PartitionMachine machine)
            {
                final PartitionCopy partition = new PartitionCopy(copy, numberOf(copy.name()), machine);
                stores.computeIfAbsent(Wire.storeOf(copy.name()), name -> new TreeMap<>())
                    .put(partition.number, partition);
                partitions.put(copy, partition);
            }
        }
        final List<MessageLink> others = new ArrayList<>();
        for (final MessageLink link : links.all())
        {
            if (partitions.containsKey(link.sender()))
            {
                partitions.get(link.sender()).links.put(numberOf(link.targetName()), link);
                link.discard();
            }
            else
            {
                others.add(link);
            }
        }
        stores.forEach((name, store) -> repair(name, store, report));
        return others;
    }

    private static int numberOf(final String log)
    {
        return Wire.partitionOf(Wire.prefixOf(Wire.storeOf(log)), log);
    }

    private static void repair(
        final String name, final Map<Integer, PartitionCopy> store, final Consumer<Finding> report)
    {
        new SplitRepair(name, store, report).repair();
        new TransactionRepair(name, store, report).repair();
        store.values().stream().filter(partition -> partition.needsOrder).forEach(partition -> MessageLinks.inject(
            partition.log, partition.log.name(),
            new RecoveryOrder(partition.committed, partition.span, partition.next).toBytes()));
    }

    /** Quotes a key in printable ASCII. */
    static String quote(final byte[] key)
    {
        final StringBuilder text = new StringBuilder("'");
        new String(key, StandardCharsets.ISO_8859_1).chars().limit(MAX_KEY_SHOWN).forEach(c -> text.append(
            c < ' ' || c > '~' || c == '\\' || c == '\'' ? String.format("\\x%02x", c) : Character.toString(c)));
        return text.append(key.length > MAX_KEY_SHOWN ? "...'" : "'").toString();
    }
}
