// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

import io.synod.catalog.CatalogEntry;
import io.synod.catalog.Salvage;

/** Models how a {@link CatalogNode} moves damaged directories away and recovers logs. Each change is atomic. */
final class CatalogSalvage implements Salvage
{
    private final WholeNodes whole;
    private final CatalogNode node;
    private final Set<Integer> leftovers = new TreeSet<>();

    CatalogSalvage(final WholeNodes whole, final CatalogNode node)
    {
        this.whole = whole;
        this.node = node;
    }

    void erase()
    {
        leftovers.clear();
    }

    @Override
    public boolean isDamaged(final int id)
    {
        return node.directories.containsKey(id) && node.directories.get(id).isDamaged();
    }

    @Override
    public boolean isServing(final CatalogEntry entry)
    {
        return whole.hasLeader(entry.id());
    }

    @Override
    public void setAside(final int id, final String cause)
    {
        whole.checker.onSetAside(id, node.id, node.directories.get(id), whole.hasLeader(id));
        node.onDisk(id, () ->
        {
            node.directories.remove(id).delete();
            leftovers.add(id);
        });
    }

    @Override
    public Collection<Integer> leftovers()
    {
        return List.copyOf(leftovers);
    }

    @Override
    public void discardLeftovers(final int id)
    {
        leftovers.remove(id);
    }

    @Override
    public void stop(final int id, final String cause)
    {
        node.directories.get(id).stop(cause);
    }

    @Override
    public CompletableFuture<Contents> inspect(final int id)
    {
        final CatalogReplica.Remains remains = remainsOf(id);
        return remains == null ? CompletableFuture.failedFuture(new IllegalStateException("unreadable")) :
            CompletableFuture.completedFuture(remains.contents());
    }

    private CatalogReplica.Remains remainsOf(final int id)
    {
        return node.directories.containsKey(id) ? node.directories.get(id).remains() : null;
    }

    @Override
    public void continueAlone(final CatalogEntry entry, final int epoch)
    {
        final int id = entry.id();
        node.onDisk(id, () ->
        {
            final CatalogReplica.Remains remains = remainsOf(id);
            final CatalogReplica old = node.directories.computeIfAbsent(
                id, absent -> new CatalogReplica(whole, node.id, id));
            if (remains == null)
            {
                old.stop("unreadable");
                return;
            }
            old.delete();
            leftovers.add(id);
            node.directories.put(id, new CatalogReplica(whole, node.id, id));
            node.directories.get(id).continueAlone(entry, remains, epoch);
        });
    }
}
