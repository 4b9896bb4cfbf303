// SPDX-License-Identifier: Apache-2.0
package io.synod.transactions.partition;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.synod.messaging.MessageLink;
import io.synod.messaging.MessageLinks;
import io.synod.messaging.codec.FieldReader;
import io.synod.recovery.copy.Finding;
import io.synod.transactions.protocol.Span;
import io.synod.transactions.protocol.Wire;

/**
 * Gives each key of a store one owner after a recovery. A split ends with a hand-over message, which transfers a key
 * range from the source partition to the target. The repair completes a split if the source has sent that message or
 * the target has received it, and cancels the split otherwise.
 */
final class SplitRepair
{
    private final String prefix;
    private final Map<Integer, PartitionCopy> store;
    private final Consumer<Finding> report;
    /** The partitions that own keys, by their first key, which never changes. */
    private final NavigableMap<byte[], PartitionCopy> owners = new TreeMap<>(Arrays::compareUnsigned);

    SplitRepair(final String name, final Map<Integer, PartitionCopy> store, final Consumer<Finding> report)
    {
        prefix = Wire.prefixOf(name);
        this.store = store;
        this.report = report;
    }

    void repair()
    {
        for (final PartitionCopy partition : store.values())
        {
            final PartitionCopy other =
                partition.span == null ? null : owners.putIfAbsent(partition.span.from(), partition);
            if (other != null)
            {
                report(Finding.Kind.GAP, partition, "logs " + other.log.name() + " and " + partition.log.name() +
                    " both own the keys from " + StoreRepair.quote(partition.span.from()) + " on. Restore this store " +
                    "from a backup.");
            }
        }
        for (byte[] from = owners.ceilingKey(new byte[0]); from != null; from = owners.higherKey(from))
        {
            final Map.Entry<byte[], PartitionCopy> following = owners.higherEntry(from);
            fit(owners.get(from), following == null ? null : following.getValue());
        }
        store.values().forEach(this::cancel);
    }

    private void fit(final PartitionCopy owner, final PartitionCopy following)
    {
        final byte[] limit = owner.span.limit();
        final byte[] start = following == null ? null : following.span.from();
        if (start != null && Span.isBelow(start, limit))
        {
            owner.own(new Span(owner.span.from(), start), following.number);
            report(Finding.Kind.GAP, owner, "log " + owner.log.name() + " has lost the split at key " +
                StoreRepair.quote(start) + ", which was completed. The keys from there on are newer than its other " +
                "keys, so transactions before the split may be applied only in part.");
        }
        else if (limit != null && Span.isBelow(limit, start))
        {
            final PartitionCopy target = store.get(owner.next);
            if (target == null || target.span != null)
            {
                report(Finding.Kind.GAP, owner, "no log has the keys from " + StoreRepair.quote(limit) + " on, which " +
                    "were in log " + prefix + owner.next + ". Restore this store from a backup.");
                return;
            }
            target.own(new Span(limit, start), following == null ? Wire.NOBODY : following.number);
            owners.put(limit, target);
            handOver(owner, target);
        }
    }

    /**
     * Completes a split whose last messages the target has lost. The source has already deleted the keys, but replaying
     * its log has reproduced the messages that carried them.
     */
    private void handOver(final PartitionCopy source, final PartitionCopy target)
    {
        // Search the messages of all partitions, because `source` may not have sent the keys. `source` is merely the
        // target's predecessor in key order. If the real sender was split again later, `source` may be the partition
        // which that second split created.
        final MessageLink link = store.values().stream().map(partition -> partition.links.get(target.number))
            .filter(found -> found != null && found.missed().stream().anyMatch(message -> message[0] == Wire.HAND_OVER))
            .findFirst().orElse(null);
        for (final byte[] message : link == null ? List.<byte[]>of() : link.missed())
        {
            final FieldReader in = new FieldReader(message);
            final int kind = in.readByte();
            if (kind == Wire.KEYS || kind == Wire.HAND_OVER)
            {
                // Resend the split's offer, in case the target has lost it too. A target ignores a second offer.
                MessageLinks.inject(target.log, link.sender().name(), Wire.begin(Wire.OFFER).toBytes());
                MessageLinks.inject(target.log, link.sender().name(), message);
            }
            if (kind == Wire.HAND_OVER)
            {
                in.readLong();
                target.own(Span.read(in), in.readInt());
            }
        }
        final boolean isWhole = link != null && link.unreadable() == 0;
        report(isWhole ? Finding.Kind.SPLIT : Finding.Kind.GAP, target, "the split of log " + source.log.name() +
            " at key " + StoreRepair.quote(target.span.from()) + " was completed" +
            (isWhole ? "." : ", but keys that it had moved to log " + target.log.name() + " may be lost."));
    }

    private void cancel(final PartitionCopy partition)
    {
        final Splitter splitter = partition.machine.splitter;
        final PartitionCopy target = store.get(splitter.target());
        partition.needsOrder |= splitter.target() != Wire.NOBODY || partition.span == null && !splitter.isUnused();
        if (splitter.target() != Wire.NOBODY && (target == null || target.span == null))
        {
            report(Finding.Kind.SPLIT, partition, "the split of log " + partition.log.name() + " into log " + prefix +
                splitter.target() + " was cancelled.");
        }
        else if (partition.span == null && !splitter.isUnused())
        {
            report(Finding.Kind.SPLIT, partition, "log " + partition.log.name() + " was receiving keys from a split " +
                "that did not finish, and is empty now.");
        }
    }

    private void report(final Finding.Kind kind, final PartitionCopy partition, final String text)
    {
        report.accept(new Finding(kind, partition.log.name(), text));
    }
}
