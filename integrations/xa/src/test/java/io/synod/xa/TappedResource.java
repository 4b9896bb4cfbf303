// SPDX-License-Identifier: Apache-2.0
package io.synod.xa;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A driver's resource with a tap. A proxy would be serializable, and Narayana's file store would try to save it. */
final class TappedResource implements XAResource
{
    private final XAResource tapped;

    TappedResource(final XAResource target, final Taps.Tap tap)
    {
        tapped = Taps.tap(XAResource.class, target, tap);
    }

    @Override
    public void start(final Xid xid, final int flags) throws XAException
    {
        tapped.start(xid, flags);
    }

    @Override
    public void end(final Xid xid, final int flags) throws XAException
    {
        tapped.end(xid, flags);
    }

    @Override
    public int prepare(final Xid xid) throws XAException
    {
        return tapped.prepare(xid);
    }

    @Override
    public void commit(final Xid xid, final boolean isOnePhase) throws XAException
    {
        tapped.commit(xid, isOnePhase);
    }

    @Override
    public void rollback(final Xid xid) throws XAException
    {
        tapped.rollback(xid);
    }

    @Override
    public void forget(final Xid xid) throws XAException
    {
        tapped.forget(xid);
    }

    @Override
    public Xid[] recover(final int flags) throws XAException
    {
        return tapped.recover(flags);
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
}
