// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

import io.synod.branches.BranchRecord;

/** The result of one scan of an XA resource: the prepared branches of all applications that use Synod. */
final class Listing
{
    /** See {@link BranchRecord#database}. */
    final String database;
    private final Map<Branch, Xid> prepared = new LinkedHashMap<>();
    private final Set<String> ids = new HashSet<>();
    /** The branches that are prepared in other databases of the same server. Maps branch id to database name. */
    private final Map<String, String> elsewhere = new LinkedHashMap<>();

    private Listing(final String database)
    {
        this.database = database;
    }

    static Listing scan(final XAResource resource, final String database) throws XAException
    {
        final Listing listing = new Listing(database);
        final Set<String> seen = new HashSet<>();
        boolean hasMore = listing.addPage(resource.recover(XAResource.TMSTARTRSCAN), seen);
        while (hasMore)
        {
            hasMore = listing.addPage(resource.recover(XAResource.TMNOFLAGS), seen);
        }
        listing.addPage(resource.recover(XAResource.TMENDRSCAN), seen);
        return listing;
    }

    /**
     * Adds a page of Xids. Some drivers return the list in pages, and others return all of it from every call.
     *
     * @return whether the page has any Xid that was not seen before, even one from another transaction manager.
     */
    private boolean addPage(final Xid[] xids, final Set<String> seen)
    {
        final int before = seen.size();
        for (final Xid xid : xids == null ? new Xid[0] : xids)
        {
            if (xid != null && seen.add(Branch.textOf(xid)))
            {
                add(xid);
            }
        }
        return seen.size() > before;
    }

    void add(final Xid xid)
    {
        final Branch branch = Branch.of(xid);
        if (branch != null && ids.add(branch.id()))
        {
            prepared.put(branch, xid);
        }
    }

    void addElsewhere(final Xid xid, final String otherDatabase)
    {
        Optional.ofNullable(Branch.of(xid)).ifPresent(branch -> elsewhere.put(branch.id(), otherDatabase));
    }

    Map<Branch, Xid> prepared()
    {
        return new LinkedHashMap<>(prepared);
    }

    boolean contains(final String id)
    {
        return ids.contains(id);
    }

    /** Returns the database that prepared a branch, if that is known to differ from the scanned database. */
    Optional<String> otherDatabaseOf(final BranchRecord record)
    {
        final boolean differs =
            !database.isEmpty() && !record.database().isEmpty() && !database.equals(record.database());
        return differs ? Optional.of(record.database()) : Optional.ofNullable(elsewhere.get(record.id()));
    }
}
