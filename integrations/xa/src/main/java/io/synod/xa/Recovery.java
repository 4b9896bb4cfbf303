// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

import io.synod.branches.BranchRecord;
import io.synod.branches.BranchRecord.State;
import io.synod.branches.BranchRecord.Verdict;
import io.synod.branches.BranchTable;

/**
 * Finishes the prepared branches of one resource that their owner (the process that prepared them) cannot finish. Every
 * process does this, without a lock: all reach the same verdict, and repeating a commit or a rollback is harmless.
 * <p>
 * Each round scans the resource, reads the store's {@link BranchTable} (the live owners, and the branches' records),
 * finishes branches, and scans again.
 * <ul>
 * <li>The table is read after the first scan, so the owner of each listed branch has already registered. An owner that
 * is missing from the table has therefore been fenced: it has lost its lease, and can log no more decisions.</li>
 * <li>A branch's record is dropped only if the second scan does not list the branch. XAER_NOTA is no proof that the
 * branch has ended, because MariaDB also returns it for a branch that is still attached to another connection.</li>
 * <li>A scan proves nothing about a branch that was prepared in another database.</li>
 * </ul>
 */
final class Recovery implements Worker.Task
{
    private final Coordinator coordinator;
    private final DecisionLog log;
    private final String name;
    private final Source source;
    private final long foreignAfterNs;
    private final Runnable onChange;
    /** When each foreign branch (one of another application or cluster) was first listed. */
    private final Map<String, Long> foreignSinceNs = new HashMap<>();
    /** The connected resource; null if the next round must connect. */
    private XAResource resource;
    private volatile boolean isUnreachable;

    /** Connects to a resource for recovery. */
    interface Source
    {
        XAResource open() throws Exception;

        /** Scans the resource that was opened last. */
        default Listing list(final XAResource resource) throws Exception
        {
            return Listing.scan(resource, "");
        }

        /** Commits or rolls back a prepared branch in the resource that was opened last. */
        default void finish(final XAResource resource, final Xid xid, final boolean isCommit) throws XAException
        {
            if (isCommit)
            {
                resource.commit(xid, false);
            }
            else
            {
                resource.rollback(xid);
            }
        }

        /** How long to wait before finishing a branch whose connection may be in the middle of closing. */
        default long settleMs()
        {
            return 0;
        }

        /** Closes the resource that was opened last, if any. */
        default void close()
        {
        }
    }

    /** A foreign branch is reported once it has been prepared for {@code foreignAfter}. */
    Recovery(
        final Coordinator coordinator,
        final String name,
        final Source source,
        final Duration foreignAfter,
        final Runnable onChange)
    {
        foreignAfterNs = foreignAfter.toNanos();
        this.coordinator = coordinator;
        this.log = coordinator.log;
        this.name = name;
        this.source = source;
        this.onChange = onChange;
    }

    boolean isUnreachable()
    {
        return isUnreachable;
    }

    @Override
    public boolean run() throws Exception
    {
        final Listing before = list();
        foreignSinceNs.keySet().removeIf(id -> !before.contains(id));
        final Map<Branch, Xid> prepared = before.prepared();
        // Skip the branches that this process is still completing. It will log no further decision about the remaining
        // ones, so every decision that it has made about them is in the table that is read below.
        prepared.keySet().removeIf(branch -> coordinator.isInFlight(branch.id()));
        final BranchTable table = BranchTable.read(log.store, log.keys).get();
        prepared.keySet().removeIf(branch -> !mayActFor(table, branch.owner()));
        final Map<String, BranchRecord> tried = finishAll(table, prepared, before.database);
        final List<BranchRecord> records = recordsOf(table);
        if (tried.isEmpty() && records.isEmpty())
        {
            return true;
        }
        final Listing after = list();
        boolean isDone = true;
        for (final BranchRecord record : tried.values())
        {
            if (after.contains(record.id()) && record.state() != State.HEURISTIC)
            {
                report(table, record);
                isDone &= record.verdict() == Verdict.UNKNOWN;
            }
        }
        for (final BranchRecord record : records)
        {
            if (!after.contains(record.id()))
            {
                onMissing(table, record, after, tried.containsKey(record.id()));
            }
        }
        return isDone;
    }

    /** Tries to finish the branches. Returns, by id, what to report for each one if it is still listed afterwards. */
    private Map<String, BranchRecord> finishAll(
        final BranchTable table, final Map<Branch, Xid> prepared, final String database)
        throws InterruptedException, ExecutionException
    {
        final Map<String, BranchRecord> tried = new HashMap<>();
        if (prepared.isEmpty())
        {
            return tried;
        }
        final History history = log.history().get();
        prepared.keySet().removeIf(branch ->
            table.record(branch.id()) == null && history.isForeign(branch.owner()) && !isOverdue(branch));
        TimeUnit.MILLISECONDS.sleep(prepared.isEmpty() ? 0 : source.settleMs());
        for (final Map.Entry<Branch, Xid> entry : prepared.entrySet())
        {
            final Branch branch = entry.getKey();
            final BranchRecord record = table.record(branch.id());
            tried.put(branch.id(), finish(record != null ? record :
                branch.toRecord(name, database, verdictOf(branch, history), history.isForeign(branch.owner())),
                entry.getValue()));
        }
        return tried;
    }

    /** Whether a foreign branch has been prepared for so long that its application is unlikely to finish it. */
    private boolean isOverdue(final Branch branch)
    {
        final long nowNs = System.nanoTime();
        return nowNs - foreignSinceNs.computeIfAbsent(branch.id(), id -> nowNs) >= foreignAfterNs;
    }

    /** Whether this process may finish an owner's branches: the owner must be this process, or have been fenced. */
    private boolean mayActFor(final BranchTable table, final String owner)
    {
        return !table.isLive(owner) || owner.equals(coordinator.owner().name());
    }

    private List<BranchRecord> recordsOf(final BranchTable table)
    {
        return table.records().stream()
            .filter(record -> name.equals(record.resource()) && mayActFor(table, record.owner()))
            .filter(record -> record.state() != State.FINISHED && record.state() != State.HEURISTIC)
            .filter(record -> !coordinator.isInFlight(record.id()))
            .toList();
    }

    /**
     * Returns the verdict for a branch that has no record. It is COMMIT if the store has a "committed" key for the
     * branch, which is left behind when a decision to commit is purged. It is UNKNOWN if the record may have been lost
     * or written to another store. Otherwise it is ROLLBACK.
     */
    private Verdict verdictOf(final Branch branch, final History history)
        throws InterruptedException, ExecutionException
    {
        if (log.store.get(log.keys.committed(branch.id())).get().isPresent())
        {
            return Verdict.COMMIT;
        }
        return history.isComplete(branch.owner()) ? Verdict.ROLLBACK : Verdict.UNKNOWN;
    }

    /** Commits or rolls back a branch as its record requires. Returns what to report if the branch stays listed. */
    private BranchRecord finish(final BranchRecord record, final Xid xid)
    {
        if (record.state() == State.HEURISTIC)
        {
            forget(xid);
            return record;
        }
        if (record.verdict() == Verdict.UNKNOWN)
        {
            return record.state() == State.UNREACHABLE ? record.with(State.PENDING, "") : record;
        }
        try
        {
            final boolean isCommit = record.verdict() == Verdict.COMMIT;
            source.finish(resource, xid, isCommit);
            (isCommit ? coordinator.recoveredCommits : coordinator.recoveredRollbacks).increment();
            DecisionLog.LOG.log(Level.INFO, "recovery has " +
                (isCommit ? "committed" : "rolled back") + " branch " + record.id() + " in " + name);
            return record;
        }
        catch (final XAException ex)
        {
            return onError(record, xid, ex);
        }
    }

    /**
     * Handles a failed commit or rollback. Only the heuristic error codes indicate damage. XA_RBROLLBACK does not,
     * because MariaDB returns it for the commit of a branch that has changed nothing.
     */
    private BranchRecord onError(final BranchRecord record, final Xid xid, final XAException ex)
    {
        final String detail = XaErrors.describe(ex);
        if (!XaErrors.isHeuristic(ex))
        {
            return record.with(ex.errorCode == XAException.XAER_NOTA ? State.ATTACHED : State.FAILED, detail);
        }
        if (!XaErrors.contradicts(ex, record.verdict()) || log.recordHeuristic(record, detail))
        {
            forget(xid);
        }
        onChange.run();
        return record.with(State.HEURISTIC, detail);
    }

    private void forget(final Xid xid)
    {
        try
        {
            resource.forget(xid);
        }
        catch (final XAException ex)
        {
            DecisionLog.LOG.log(Level.DEBUG, "the next round tries again to make " + name + " forget a branch", ex);
        }
    }

    private void report(final BranchTable table, final BranchRecord record)
        throws InterruptedException, ExecutionException
    {
        final BranchRecord old = table.record(record.id());
        if ((old == null || old.state() != record.state()) &&
            log.store.commit(table.replace(record)).get().succeeded())
        {
            DecisionLog.LOG.log(Level.WARNING, "branch " + record.id() + " in " + name + " is in doubt (" +
                table.reason(record) + "); see 'synod xa list'. " + record.detail());
            onChange.run();
        }
    }

    /**
     * Handles a record whose branch the scan does not list. The branch has ended if it was prepared in this database,
     * or if the round's first scan listed it. Otherwise, reports that the resource name denotes another database.
     */
    private void onMissing(
        final BranchTable table, final BranchRecord record, final Listing listing, final boolean wasListed)
        throws InterruptedException, ExecutionException
    {
        final Optional<String> other = listing.otherDatabaseOf(record);
        if (wasListed || other.isEmpty())
        {
            drop(table, record);
        }
        else if (record.state() == State.PENDING || record.state() == State.UNREACHABLE)
        {
            report(table, record.with(State.FAILED, "the branch was prepared in '" + other.get() + "', but in " +
                "process " + coordinator.owner().name() + " the name '" + name + "' denotes another database, '" +
                listing.database + "': correct its data source, or check the data and dismiss the branch"));
        }
    }

    /**
     * Deletes the record of a branch that has ended. A decision to commit is only marked as finished, because a fenced
     * owner may still look for it, and MariaDB may list the branch again.
     */
    private void drop(final BranchTable table, final BranchRecord record)
        throws InterruptedException, ExecutionException
    {
        log.store.commit(record.verdict() == Verdict.COMMIT ?
            table.replace(record.finishedAt(System.currentTimeMillis())) : table.remove(record.id())).get();
        onChange.run();
    }

    /** Scans the resource. If it is unreachable, marks its records as unreachable, and rethrows. */
    private Listing list() throws Exception
    {
        try
        {
            if (resource == null)
            {
                resource = source.open();
            }
            final Listing listing = source.list(resource);
            isUnreachable = false;
            return listing;
        }
        catch (final Exception ex)
        {
            onClose();
            isUnreachable = true;
            final BranchTable table = BranchTable.read(log.store, log.keys).get();
            for (final BranchRecord record : recordsOf(table))
            {
                if (record.state() != State.DISMISSED)
                {
                    report(table, record.with(State.UNREACHABLE, XaErrors.describe(ex)));
                }
            }
            throw ex;
        }
    }

    @Override
    public void onClose()
    {
        resource = null;
        source.close();
    }
}
