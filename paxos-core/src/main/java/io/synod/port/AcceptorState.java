// SPDX-License-Identifier: Apache-2.0
package io.synod.port;

import io.synod.protocol.LogReach;

/**
 * What all records up to a place in the journal have made of the acceptor, while no recovered slots are staged. With it
 * a journal can begin at that place, and the records before it can be removed. A reusable record.
 */
public final class AcceptorState extends LogReach
{
    private long promisedBallot;
    private long chainFrom;
    private long timeNs;

    /** Sets what was promised, and the chain of what was accepted, with its first slot (at least 1) and its last. */
    public AcceptorState chain(
        final long newPromisedBallot, final long newChainBallot, final long newChainFrom, final long newAcceptedThrough)
    {
        promisedBallot = newPromisedBallot;
        chainBallot = newChainBallot;
        chainFrom = newChainFrom;
        acceptedThrough = newAcceptedThrough;
        return this;
    }

    /** Sets the slot up to which this member holds all decided entries, and the replicated time of that slot. */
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
