// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

import io.synod.branches.BranchRecord;
import io.synod.branches.BranchRecord.State;
import io.synod.branches.BranchRecord.Verdict;
import io.synod.branches.BranchTable;

/**
 * Finishes the prepared branches of one resource that their owner cannot finish. Every process does this, without a
 * lock: all reach the same verdict, and repeating a commit or a rollback is harmless.
 * <p>
 * The order of a round matters. The table is read after the scan, so a missing owner has been fenced, and is not merely
 * new. A record is dropped only if a scan after that read does not list its branch: MariaDB answers XAER_NOTA for a
 * branch that is still attached to another connection.
 */
final class Recovery implements Worker.Task
{
    private final Coordinator coordinator;
    private final DecisionLog log;
    private final String name;
    private final Source source;
    private final Runnable onChange;
    /** Null if the next round must connect. */
    private XAResource resource;
    private volatile boolean isUnreachable;

    /** Connects to a resource for recovery. */
    interface Source
    {
        XAResource open() throws Exception;

        /** How long to wait before finishing a branch whose connection may just be closing. */
        default long settleMs()
        {
            return 0;
        }

        /** Closes what was opened last, if anything. */
        default void close()
        {
        }
    }

    Recovery(final Coordinator coordinator, final String name, final Source source, final Runnable onChange)
    {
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
        final Map<Branch, Xid> prepared = list();
        // A branch that is prepared and not in flight now can get no decision from this process after the read.
        prepared.keySet().removeIf(branch -> coordinator.isInFlight(branch.id()));
        final BranchTable table = BranchTable.read(log.store, log.keys).get();
        final Map<String, BranchRecord> tried = new HashMap<>();
        prepared.keySet().removeIf(branch -> !isOurs(table, branch.owner()));
        TimeUnit.MILLISECONDS.sleep(prepared.isEmpty() ? 0 : source.settleMs());
        for (final Map.Entry<Branch, Xid> entry : prepared.entrySet())
        {
            tried.put(entry.getKey().id(), finish(recordOf(table, entry.getKey()), entry.getValue()));
        }
        final List<BranchRecord> records = recordsOf(table);
        if (tried.isEmpty() && records.isEmpty())
        {
            return true;
        }
        final Set<String> left = list().keySet().stream().map(Branch::id).collect(Collectors.toSet());
        boolean isDone = true;
        for (final BranchRecord record : tried.values())
        {
            if (left.contains(record.id()) && record.state() != State.HEURISTIC)
            {
                report(table, record);
                isDone &= record.verdict() == Verdict.UNKNOWN;
            }
        }
        for (final BranchRecord record : records)
        {
            if (!left.contains(record.id()))
            {
                drop(table, record);
            }
        }
        return isDone;
    }

    /** Whether this process may act for an owner: for itself, and for one that has been fenced. */
    private boolean isOurs(final BranchTable table, final String owner)
    {
        return !table.isLive(owner) || owner.equals(coordinator.owner().name());
    }

    /** The records that wait for this resource. */
    private List<BranchRecord> recordsOf(final BranchTable table)
    {
        return table.records().stream()
            .filter(record -> name.equals(record.resource()) && isOurs(table, record.owner()))
            .filter(record -> record.state() != State.FINISHED && record.state() != State.HEURISTIC)
            .filter(record -> !coordinator.isInFlight(record.id()))
            .toList();
    }

    /** A branch without a record is rolled back, unless a restore may have lost the record. */
    private BranchRecord recordOf(final BranchTable table, final Branch branch)
        throws InterruptedException, ExecutionException
    {
        final BranchRecord record = table.record(branch.id());
        return record != null ? record :
            branch.toRecord(name, log.predatesRestore(branch.owner()).get() ? Verdict.UNKNOWN : Verdict.ROLLBACK);
    }

    /** Returns what to report if the branch is still listed afterwards. */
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
            if (record.verdict() == Verdict.COMMIT)
            {
                resource.commit(xid, false);
                coordinator.recoveredCommits.increment();
            }
            else
            {
                resource.rollback(xid);
                coordinator.recoveredRollbacks.increment();
            }
            DecisionLog.LOG.log(Level.INFO, "recovery has " +
                (record.verdict() == Verdict.COMMIT ? "committed" : "rolled back") + " branch " + record.id() + " in " +
                name);
            return record;
        }
        catch (final XAException ex)
        {
            return onError(record, xid, ex);
        }
    }

    /** MariaDB ends a branch without changes with XA_RBROLLBACK, so only the heuristic codes report damage. */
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

    /** Keeps a decision for a while: a fenced owner may still ask for it, and MariaDB may list the branch again. */
    private void drop(final BranchTable table, final BranchRecord record)
        throws InterruptedException, ExecutionException
    {
        log.store.commit(record.verdict() == Verdict.COMMIT ?
            table.replace(record.finishedAt(System.currentTimeMillis())) : table.remove(record.id())).get();
        onChange.run();
    }

    /** The application's prepared branches. If the resource is unreachable, its records say so. */
    private Map<Branch, Xid> list() throws Exception
    {
        try
        {
            if (resource == null)
            {
                resource = source.open();
            }
            final Map<Branch, Xid> prepared = scan(resource);
            prepared.keySet().removeIf(branch -> !branch.sharesApplicationWith(coordinator.owner().name()));
            isUnreachable = false;
            return prepared;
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

    /** The prepared branches of all applications that use Synod. */
    static Map<Branch, Xid> scan(final XAResource resource) throws XAException
    {
        final Map<Branch, Xid> prepared = new LinkedHashMap<>();
        boolean hasMore = add(resource.recover(XAResource.TMSTARTRSCAN), prepared);
        while (hasMore)
        {
            hasMore = add(resource.recover(XAResource.TMNOFLAGS), prepared);
        }
        add(resource.recover(XAResource.TMENDRSCAN), prepared);
        return prepared;
    }

    /** Some drivers return the list in parts, and others all of it for every call. */
    private static boolean add(final Xid[] xids, final Map<Branch, Xid> prepared)
    {
        final int before = prepared.size();
        for (final Xid xid : xids == null ? new Xid[0] : xids)
        {
            final Branch branch = xid == null ? null : Branch.of(xid);
            if (branch != null)
            {
                prepared.put(branch, xid);
            }
        }
        return prepared.size() > before;
    }

    @Override
    public void onClose()
    {
        resource = null;
        source.close();
    }
}
