// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * A member's log position, as reported in messages and stored in its journal. The member's <em>chain</em> is the run of
 * consecutive slots that it has accepted at one ballot, {@code chainBallot}. The chain ends at {@code acceptedThrough}.
 * The member has the decided entries of all slots up to {@code decidedThrough}.
 */
@Internal
public abstract class LogExtent
{
    protected long chainBallot;
    protected long acceptedThrough;
    protected long decidedThrough;

    public final long chainBallot()
    {
        return chainBallot;
    }

    public final long acceptedThrough()
    {
        return acceptedThrough;
    }

    public final long decidedThrough()
    {
        return decidedThrough;
    }
}
