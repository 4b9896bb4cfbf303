// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import io.synod.protocol.LogExtent;

/**
 * A checkpoint of the acceptor's state, equivalent to replaying all earlier journal records. The journal can be
 * truncated up to such a checkpoint. No checkpoint is written while slots are staged, that is, stored for a new leader
 * but not yet accepted. Instances are reusable.
 */
public final class AcceptorState extends LogExtent
{
    private long promisedBallot;
    private long chainFrom;
    private long timeNs;

    /**
     * Sets the promised ballot and the <i>chain</i>: the consecutive slots that the acceptor has accepted at one
     * ballot. The chain is given by that ballot, its first slot (at least 1) and its last slot.
     */
    public AcceptorState chain(
        final long newPromisedBallot, final long newChainBallot, final long newChainFrom, final long newAcceptedThrough)
    {
        promisedBallot = newPromisedBallot;
        chainBallot = newChainBallot;
        chainFrom = newChainFrom;
        acceptedThrough = newAcceptedThrough;
        return this;
    }

    /** Sets the slot up to which this member has all decided entries, and the replicated time of that slot. */
    public AcceptorState decided(final long newDecidedThrough, final long newTimeNs)
    {
        decidedThrough = newDecidedThrough;
        timeNs = newTimeNs;
        return this;
    }

    public long promisedBallot()
    {
        return promisedBallot;
    }

    public long chainFrom()
    {
        return chainFrom;
    }

    public long timeNs()
    {
        return timeNs;
    }
}
