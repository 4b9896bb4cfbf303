// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.util.ArrayList;
import java.util.List;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

import io.synod.store.Condition;
import io.synod.store.Op;

/**
 * The {@link XAResource} that implements a {@link StoreBranch}. Its branch is never in doubt, because the store
 * transaction that logs the commit decision also applies the branch's changes.
 */
final class StoreResource implements XAResource
{
    private final Coordinator coordinator;
    private final List<Condition> conditions = new ArrayList<>();
    private final List<Op> ops = new ArrayList<>();
    private boolean isEnded;
    /** The branch, once it is prepared; null before that, and after a rollback. */
    private Branch branch;

    StoreResource(final Coordinator coordinator)
    {
        this.coordinator = coordinator;
    }

    synchronized void add(final List<Condition> moreConditions, final List<Op> moreOps)
    {
        if (isEnded)
        {
            throw new IllegalStateException("the transaction of this branch has ended: call storeBranch() in each one");
        }
        conditions.addAll(moreConditions);
        ops.addAll(moreOps);
    }

    @Override
    public void start(final Xid xid, final int flags)
    {
    }

    @Override
    public synchronized void end(final Xid xid, final int flags)
    {
        isEnded = true;
    }

    @Override
    public synchronized int prepare(final Xid xid) throws XAException
    {
        if (conditions.isEmpty() && ops.isEmpty())
        {
            return XA_RDONLY;
        }
        branch = coordinator.join(xid, conditions, ops);
        return XA_OK;
    }

    @Override
    public void commit(final Xid xid, final boolean isOnePhase) throws XAException
    {
        if (!isOnePhase || decideAlone(xid))
        {
            coordinator.checkDecided(branch);
            coordinator.onCommitted(branch);
        }
    }

    /** Returns false if there is nothing to commit. */
    private boolean decideAlone(final Xid xid) throws XAException
    {
        try
        {
            if (prepare(xid) == XA_RDONLY)
            {
                return false;
            }
        }
        catch (final XAException ex)
        {
            throw XaErrors.of(XAException.XA_RBROLLBACK, ex.getMessage());
        }
        final DecisionLog.Result result = coordinator.decide(branch.transaction());
        if (result.outcome() == DecisionLog.Outcome.ROLLBACK)
        {
            rollback(xid);
            throw XaErrors.of(XAException.XA_RBROLLBACK, result.cause());
        }
        return true;
    }

    @Override
    public void rollback(final Xid xid)
    {
        if (branch != null)
        {
            coordinator.leave(branch);
            branch = null;
        }
    }

    @Override
    public void forget(final Xid xid)
    {
    }

    @Override
    public Xid[] recover(final int flags)
    {
        return new Xid[0];
    }

    @Override
    public boolean isSameRM(final XAResource other)
    {
        return equals(other);
    }

    @Override
    public int getTransactionTimeout()
    {
        return 0;
    }

    @Override
    public boolean setTransactionTimeout(final int seconds)
    {
        return false;
    }

    @Override
    public String toString()
    {
        return Coordinator.STORE;
    }
}
