// SPDX-License-Identifier: Apache-2.0
package io.synod.catalog;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.LogMembership;
import io.synod.client.catalog.Update;
import io.synod.protocol.MemberSet;

/**
 * Delays the removal of a node from log 0 (the main log) until the node is <i>drained</i>, which means that its
 * replicas have moved to other nodes. Each removal request sets or renews a <i>mark</i> in the catalog, which makes the
 * planner move the node's replicas. The mark expires if the operator stops asking. Requests, marks and answers are
 * valid for only one membership epoch of log 0, because in a later epoch the node's id may belong to a new node.
 */
final class Removals
{
    /** How long a node keeps draining after the last request to remove it. */
    static final long EXPIRY_NS = 600_000_000_000L;

    private static final long RENEWAL_NS = 5_000_000_000L;

    /** The nodes that may be removed in an epoch of log 0. */
    private record Removable(int epoch, long nodes)
    {
    }

    private final AtomicLong asked = new AtomicLong();
    private volatile Removable removable = new Removable(0, MemberSet.EMPTY);
    /** The nodes whose marks this node has renewed recently. {@code renewing} has those whose renewal is in flight. */
    private long renewed;
    private long renewing;
    private final long[] renewedNs = new long[Long.SIZE];
    private final long[] seenRevisions = new long[Long.SIZE];
    private final long[] seenNs = new long[Long.SIZE];

    /**
     * Returns whether a node is drained, and requests draining if it is not. {@code epoch} is log 0's membership epoch.
     * Any thread may call this; it does not block.
     */
    boolean mayRemove(final int node, final int epoch)
    {
        final Removable known = removable;
        if (known.epoch == epoch && MemberSet.contains(known.nodes, node))
        {
            return true;
        }
        asked.accumulateAndGet(MemberSet.of(node), (nodes, added) -> nodes | added);
        return false;
    }

    /** Blocks all removals while this node does not know the catalog's state. */
    void suspend()
    {
        removable = new Removable(removable.epoch, MemberSet.EMPTY);
    }

    /** Renews marks and finds drained nodes. The local catalog must have applied all successful updates. */
    void work(final Catalog catalog, final LogMembership nodes, final List<Update> updates, final long nowNs)
    {
        if (nodes.epoch() != removable.epoch)
        {
            asked.set(MemberSet.EMPTY);
        }
        renewed |= renewing;
        long drained = MemberSet.EMPTY;
        for (int node = MemberSet.first(renewed); node != MemberSet.NOBODY; node = MemberSet.next(renewed, node))
        {
            if (nowNs - renewedNs[node] >= RENEWAL_NS || catalog.drainEpoch(node) != nodes.epoch())
            {
                renewed = MemberSet.without(renewed, node);
            }
            else if (isDrained(catalog, node))
            {
                drained = MemberSet.with(drained, node);
            }
        }
        removable = new Removable(nodes.epoch(), drained);
        renewing = asked.getAndSet(MemberSet.EMPTY) & nodes.members() & ~renewed;
        for (int node = MemberSet.first(renewing); node != MemberSet.NOBODY; node = MemberSet.next(renewing, node))
        {
            renewedNs[node] = nowNs;
            updates.add(new Update.Drain(node, true, catalog.revision(), nodes.epoch()));
        }
    }

    /** Called when the last updates may not have reached the catalog. */
    void onFailed()
    {
        renewing = MemberSet.EMPTY;
    }

    /**
     * Whether no named log has a replica on the node. The node may still be a learner of the catalog, provided that it
     * can no longer be promoted.
     */
    private static boolean isDrained(final Catalog catalog, final int node)
    {
        final List<CatalogEntry> entries = catalog.entries();
        final boolean isSafe = entries.get(0).actual().epoch() > catalog.unsafeEpoch();
        return isSafe && entries.stream().noneMatch(entry -> MemberSet.contains(
            entry.id() == Catalog.ID ? entry.wanted().voters() | entry.actual().voters() : entry.nodes(), node));
    }

    /** On the catalog's leader: clears the marks of earlier epochs, and those that are no longer renewed. */
    void expire(final Catalog catalog, final LogMembership nodes, final List<Update> updates, final long nowNs)
    {
        final long draining = catalog.draining();
        for (int node = MemberSet.first(draining); node != MemberSet.NOBODY; node = MemberSet.next(draining, node))
        {
            if (catalog.drainRevision(node) != seenRevisions[node])
            {
                seenRevisions[node] = catalog.drainRevision(node);
                seenNs[node] = nowNs;
            }
            final int epoch = catalog.drainEpoch(node);
            if (epoch < nodes.epoch() || nowNs - seenNs[node] >= EXPIRY_NS)
            {
                updates.add(new Update.Drain(node, false, seenRevisions[node], epoch));
            }
        }
    }
}
