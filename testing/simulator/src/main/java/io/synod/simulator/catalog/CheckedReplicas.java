// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.catalog;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.synod.LogInfo;
import io.synod.catalog.Replicas;
import io.synod.catalog.Salvage;
import io.synod.client.catalog.CatalogEntry;
import io.synod.client.catalog.ReplicaReport.Contents;
import io.synod.client.catalog.Site;
import io.synod.simulator.check.Violation;
import io.synod.simulator.cluster.SimDisk;
import io.synod.transport.client.MemberOrder;

/** Checks what the catalog's agent does to a node's replicas, from the node's start until it crashes. */
final class CheckedReplicas implements Replicas, Salvage
{
    private final CatalogNode node;
    private final WholeNodes whole;
    private final Replicas replicas;
    private final Salvage salvage;
    /** The ids of the logs that existed when the node started. The node must not bootstrap any of them again. */
    private final List<Integer> formedAtStart;

    CheckedReplicas(final CatalogNode node, final Replicas replicas, final Salvage salvage)
    {
        this.node = node;
        this.replicas = replicas;
        this.salvage = salvage;
        whole = node.whole;
        formedAtStart = whole.logs().stream().map(LogInfo::id).toList();
    }

    @Override
    public Site site()
    {
        return node.site;
    }

    @Override
    public void confirm(final int id)
    {
        final int epoch = replicas.replica(id).membership().epoch();
        final int firstEpoch = whole.checker.firstEpoch(id);
        final boolean isKnown = node.catalog.catalog().entry(id).actual().epoch() >= firstEpoch;
        Violation.check(epoch == 0 || epoch >= firstEpoch || !isKnown, "C8",
            "node {} lets its replica of log {} accept commands, although a recovery has replaced it", node.id, id);
        replicas.confirm(id);
    }

    @Override
    public void found(final CatalogEntry entry, final long founders)
    {
        Violation.check(!formedAtStart.contains(entry.id()), "C1",
            "log {} was already in use, but node {} created it as a founder", entry.id(), node.id);
        whole.operator.onOpened(node);
        replicas.found(entry, founders);
    }

    @Override
    public void join(final CatalogEntry entry)
    {
        whole.operator.onOpened(node);
        replicas.join(entry);
    }

    @Override
    public void delete(final int id)
    {
        final SimDisk disk = node.node.disks.find(id);
        whole.checker.onDeleted(id, node.id, disk == null ? 0 : disk.digest());
        replicas.delete(id);
    }

    @Override
    public void change(final int id, final int epoch, final MemberOrder order)
    {
        whole.checker.onOrder(id, epoch);
        replicas.change(id, epoch, order);
    }

    /** The real answer needs a client of the log. */
    @Override
    public boolean isServing(final CatalogEntry entry)
    {
        return whole.hasLeader(entry.id());
    }

    @Override
    public void setAside(final int id, final String cause)
    {
        whole.checker.onSetAside(
            id, node.id, isDamaged(id), replicas.replica(id).membership().epoch(), whole.hasLeader(id));
        salvage.setAside(id, cause);
    }

    @Override
    public void continueAlone(final CatalogEntry entry, final int epoch)
    {
        final SimDisk disk = node.node.disks.find(entry.id());
        if (disk != null && disk.member != null)
        {
            node.survivors.put(entry.id(), disk.member.cluster);
        }
        salvage.continueAlone(entry, epoch);
    }

    @Override
    public Local nodes()
    {
        return replicas.nodes();
    }

    @Override
    public void alter(final CatalogEntry entry)
    {
        replicas.alter(entry);
    }

    @Override
    public Collection<Integer> ids()
    {
        return replicas.ids();
    }

    @Override
    public Local replica(final int id)
    {
        return replicas.replica(id);
    }

    @Override
    public String refusalOfReplica(final boolean isNewLog)
    {
        return replicas.refusalOfReplica(isNewLog);
    }

    @Override
    public long stranded(final int id)
    {
        return replicas.stranded(id);
    }

    @Override
    public boolean isDamaged(final int id)
    {
        return salvage.isDamaged(id);
    }

    @Override
    public Collection<Integer> leftovers()
    {
        return salvage.leftovers();
    }

    @Override
    public void discardLeftovers(final int id)
    {
        salvage.discardLeftovers(id);
    }

    @Override
    public void stop(final int id, final String cause)
    {
        salvage.stop(id, cause);
    }

    @Override
    public CompletableFuture<Contents> inspect(final int id)
    {
        return salvage.inspect(id);
    }
}
