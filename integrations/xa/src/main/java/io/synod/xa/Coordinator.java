// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;

import io.synod.branches.BranchRecord;
import io.synod.branches.BranchRecord.Verdict;
import io.synod.store.Condition;
import io.synod.store.Op;

/**
 * Tracks the branches that this process is completing, from just before their prepare until their commit or rollback
 * has been attempted. Recovery skips these branches. A branch is a transaction's work in one resource.
 */
final class Coordinator
{
    /** The resource name in the record of a {@link StoreBranch}. No database can have this name. */
    static final String STORE = "(store)";

    final DecisionLog log;
    final LongAdder commits = new LongAdder();
    final LongAdder refusals = new LongAdder();
    final LongAdder recoveredCommits = new LongAdder();
    final LongAdder recoveredRollbacks = new LongAdder();
    private final Map<Long, Attempt> attempts = new ConcurrentHashMap<>();
    private final Set<String> inFlight = ConcurrentHashMap.newKeySet();
    private final Consumer<String> onUnfinished;
    private volatile Owner owner;

    /** The state of one transaction. Narayana makes the calls for a transaction one at a time, under its lock. */
    private static final class Attempt
    {
        private final Owner owner;
        private final Map<String, BranchRecord> open = new LinkedHashMap<>();
        private final List<String> committed = new ArrayList<>();
        private final List<Condition> conditions = new ArrayList<>();
        private final List<Op> ops = new ArrayList<>();
        private DecisionLog.Result result;

        Attempt(final Owner owner)
        {
            this.owner = owner;
        }
    }

    /** {@code onUnfinished} is called with a resource's name when one of its branches is left to recovery. */
    Coordinator(final DecisionLog log, final Owner owner, final Consumer<String> onUnfinished)
    {
        this.log = log;
        this.owner = owner;
        this.onUnfinished = onUnfinished;
    }

    Owner owner()
    {
        return owner;
    }

    void rename(final Owner newOwner)
    {
        owner = newOwner;
    }

    boolean isInFlight(final String id)
    {
        return inFlight.contains(id);
    }

    /**
     * Adds a branch that is about to be prepared.
     *
     * @throws XAException if this process is no longer allowed to log a decision for the branch. The branch must then
     *     not be prepared.
     */
    Branch join(final Xid xid, final String resource, final String database) throws XAException
    {
        final Branch branch = Branch.of(xid);
        final Attempt earlier = branch == null ? null : attempts.get(branch.transaction());
        final Owner current = earlier == null ? owner : earlier.owner;
        if (branch == null || !branch.owner().equals(current.name()) || !current.lease().isHeld())
        {
            refusals.increment();
            throw XaErrors.of(XAException.XAER_RMFAIL, log.fenced().cause());
        }
        final BranchRecord record = branch.toRecord(resource, database, Verdict.COMMIT, false);
        attempts.computeIfAbsent(branch.transaction(), key -> new Attempt(current)).open
            .put(branch.id(), STORE.equals(resource) ? record.finishedAt(record.sinceMs()) : record);
        inFlight.add(branch.id());
        return branch;
    }

    /** Adds a {@link StoreBranch}. Its conditions and operations join the store transaction that logs the decision. */
    Branch join(final Xid xid, final List<Condition> conditions, final List<Op> ops) throws XAException
    {
        final Branch branch = join(xid, STORE, "");
        final Attempt attempt = attempts.get(branch.transaction());
        attempt.conditions.addAll(conditions);
        attempt.ops.addAll(ops);
        return branch;
    }

    /** Logs the decision to commit, once. Returns null if the transaction has no open branches. */
    DecisionLog.Result decide(final long transaction)
    {
        final Attempt attempt = attempts.get(transaction);
        if (attempt != null && attempt.result == null)
        {
            attempt.result =
                log.decide(attempt.owner, List.copyOf(attempt.open.values()), attempt.conditions, attempt.ops);
            if (attempt.result.outcome() != DecisionLog.Outcome.UNKNOWN)
            {
                (attempt.result.outcome() == DecisionLog.Outcome.COMMIT ? commits : refusals).increment();
            }
        }
        return attempt == null ? null : attempt.result;
    }

    /** Abandons the branch and throws, unless the decision to commit it is known to be in the log. */
    void checkDecided(final Branch branch) throws XAException
    {
        final DecisionLog.Result result = attempts.get(branch.transaction()).result;
        if (result == null || result.outcome() != DecisionLog.Outcome.COMMIT)
        {
            abandon(branch);
            throw XaErrors.of(XAException.XA_HEURHAZ, "the outcome is unknown, and recovery will make it the same in " +
                "all resources: " + (result == null ? "Narayana has not logged the decision" : result.cause()));
        }
    }

    /** Whether this process still holds its lease, so that no other process can have finished the branch. */
    boolean isExclusive(final Branch branch)
    {
        return attempts.get(branch.transaction()).owner.lease().isHeld();
    }

    void onCommitted(final Branch branch)
    {
        attempts.get(branch.transaction()).committed.add(branch.id());
        leave(branch);
    }

    /** Stops tracking a branch that may still be prepared, and asks recovery to finish it. */
    void abandon(final Branch branch)
    {
        onUnfinished.accept(leave(branch).resource());
    }

    /**
     * Stops tracking a branch, and returns its record. When the transaction's last branch leaves, the records of its
     * committed branches are deleted.
     */
    BranchRecord leave(final Branch branch)
    {
        final Attempt attempt = attempts.get(branch.transaction());
        final BranchRecord record = attempt.open.remove(branch.id());
        if (attempt.open.isEmpty())
        {
            attempts.remove(branch.transaction());
            log.forget(attempt.committed);
        }
        inFlight.remove(branch.id());
        return record;
    }
}
