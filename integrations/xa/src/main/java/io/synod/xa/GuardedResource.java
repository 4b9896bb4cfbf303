// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import java.lang.System.Logger.Level;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

import io.synod.branches.BranchRecord;
import io.synod.branches.BranchRecord.Verdict;

/**
 * Wraps a driver's {@link XAResource} for one transaction branch. Narayana, the transaction manager, calls the wrapper.
 * The wrapper ensures that an error after the prepare never changes the outcome. After such an error, it leaves the
 * branch to {@link Recovery}, which trusts only the database's list of prepared branches. Without the wrapper, Narayana
 * would interpret XAER_RMERR as a rollback, although PostgreSQL's driver also reports it for a branch that is still
 * prepared.
 */
final class GuardedResource implements XAResource
{
    private final Coordinator coordinator;
    private final String name;
    private final XAResource delegate;
    private final Link link;
    private final Thread enlister = Thread.currentThread();
    /** The branch, from its prepare until its commit or rollback; otherwise null. */
    private Branch branch;
    private boolean isDiscarded;

    /** The connection that a resource uses; {@code NONE} if it is not known. */
    interface Link
    {
        Link NONE = new Link()
        {
        };

        /** See {@link BranchRecord#database}. */
        default String database()
        {
            return "";
        }

        /**
         * Whether a branch is prepared even if the driver votes read-only. PostgreSQL's driver votes read-only whenever
         * the connection's read-only flag is set, but that flag does not prevent writes in an XA transaction.
         */
        default boolean alwaysPrepares()
        {
            return false;
        }

        /** Whether the database would answer a prepare or a commit with a silent rollback. */
        default boolean hasFailed()
        {
            return false;
        }

        /**
         * Closes the connection. That rolls back a branch that is not prepared, and releases a prepared one to
         * recovery.
         *
         * @return false if there is no connection to close.
         */
        default boolean discard()
        {
            return false;
        }
    }

    GuardedResource(final Coordinator coordinator, final String name, final XAResource delegate, final Link link)
    {
        this.coordinator = coordinator;
        this.name = name;
        this.delegate = delegate;
        this.link = link;
    }

    @Override
    public void start(final Xid xid, final int flags) throws XAException
    {
        delegate.start(xid, flags);
    }

    @Override
    public void end(final Xid xid, final int flags) throws XAException
    {
        // After a transaction timeout, another thread rolls the branch back. Close the connection, because the
        // application's next statement on it would otherwise auto-commit.
        if (flags == TMFAIL && !Thread.currentThread().equals(enlister) && discard())
        {
            return;
        }
        try
        {
            delegate.end(xid, flags);
        }
        catch (final XAException ex)
        {
            discard();
            throw XaErrors.standard(ex);
        }
    }

    @Override
    public int prepare(final Xid xid) throws XAException
    {
        checkNotFailed(xid);
        branch = coordinator.join(xid, name, link.database());
        boolean hasVoted = false;
        try
        {
            final int vote = delegate.prepare(xid);
            hasVoted = true;
            if (vote != XA_RDONLY)
            {
                return vote;
            }
            if (link.alwaysPrepares())
            {
                return XA_OK;
            }
            coordinator.leave(take());
            return XA_RDONLY;
        }
        catch (final XAException ex)
        {
            throw XaErrors.standard(ex);
        }
        finally
        {
            if (!hasVoted)
            {
                // Leave the branch to recovery. The prepare may have succeeded despite the error, and Narayana does not
                // roll back after every error.
                discard();
                coordinator.abandon(take());
            }
        }
    }

    private void checkNotFailed(final Xid xid) throws XAException
    {
        if (link.hasFailed())
        {
            rollback(xid);
            throw XaErrors.of(XAException.XA_RBROLLBACK,
                "a statement in " + name + " has failed, after which PostgreSQL can only roll back");
        }
    }

    @Override
    public void commit(final Xid xid, final boolean isOnePhase) throws XAException
    {
        if (isOnePhase)
        {
            checkNotFailed(xid);
            try
            {
                delegate.commit(xid, true);
            }
            catch (final XAException | RuntimeException ex)
            {
                discard();
                throw XaErrors.standard(ex);
            }
            return;
        }
        final Branch prepared = take();
        try
        {
            coordinator.checkDecided(prepared);
        }
        catch (final XAException ex)
        {
            discard();
            throw ex;
        }
        finish(xid, prepared, Verdict.COMMIT);
    }

    @Override
    public void rollback(final Xid xid) throws XAException
    {
        if (branch != null)
        {
            finish(xid, take(), Verdict.ROLLBACK);
        }
        else if (!isDiscarded)
        {
            try
            {
                delegate.rollback(xid);
            }
            catch (final XAException ex)
            {
                if (!discard() && XaErrors.isHeuristic(ex))
                {
                    throw ex;
                }
            }
        }
    }

    private void finish(final Xid xid, final Branch prepared, final Verdict verdict) throws XAException
    {
        boolean isFinished = false;
        try
        {
            if (verdict == Verdict.COMMIT)
            {
                delegate.commit(xid, false);
            }
            else
            {
                delegate.rollback(xid);
            }
            isFinished = true;
        }
        catch (final XAException | RuntimeException ex)
        {
            onError(xid, prepared, verdict, ex);
        }
        finally
        {
            if (!isFinished)
            {
                discard();
                coordinator.abandon(prepared);
            }
            else if (verdict == Verdict.COMMIT)
            {
                coordinator.onCommitted(prepared);
            }
            else
            {
                coordinator.leave(prepared);
            }
        }
    }

    /** Handles a failed commit or rollback. Throws only if the data may contradict the verdict. */
    private void onError(final Xid xid, final Branch prepared, final Verdict verdict, final Exception ex)
        throws XAException
    {
        final BranchRecord record = prepared.toRecord(name, link.database(), verdict, false);
        final boolean isExclusive = coordinator.isExclusive(prepared);
        if (XaErrors.contradicts(ex, record.verdict()))
        {
            coordinator.log.recordHeuristic(record, XaErrors.describe(ex));
            throw (XAException)ex;
        }
        if (record.verdict() == Verdict.COMMIT && isExclusive && XaErrors.isUnknownBranch(ex) && isGone(xid))
        {
            final String detail = "the branch had vanished from the database before its commit";
            coordinator.log.recordHeuristic(record, detail);
            throw XaErrors.of(XAException.XA_HEURHAZ, name + ": " + detail);
        }
        DecisionLog.LOG.log(Level.INFO, "branch " + record.id() + " in " + name + " is left to recovery: " +
            XaErrors.describe(ex));
    }

    private boolean isGone(final Xid xid)
    {
        try
        {
            return !Listing.scan(delegate, link.database()).contains(Branch.of(xid).id());
        }
        catch (final XAException ex)
        {
            return false;
        }
    }

    private Branch take()
    {
        final Branch taken = branch;
        branch = null;
        return taken;
    }

    private boolean discard()
    {
        isDiscarded = link.discard();
        return isDiscarded;
    }

    @Override
    public void forget(final Xid xid)
    {
        // Recovery makes the database forget the branch, once the outcome is recorded in the store.
    }

    @Override
    public Xid[] recover(final int flags) throws XAException
    {
        return delegate.recover(flags);
    }

    /** Compares by identity, because neither PostgreSQL nor MariaDB lets a second connection join a branch. */
    @Override
    public boolean isSameRM(final XAResource other)
    {
        return equals(other);
    }

    @Override
    public int getTransactionTimeout() throws XAException
    {
        return delegate.getTransactionTimeout();
    }

    @Override
    public boolean setTransactionTimeout(final int seconds) throws XAException
    {
        return delegate.setTransactionTimeout(seconds);
    }

    @Override
    public String toString()
    {
        return name;
    }
}
