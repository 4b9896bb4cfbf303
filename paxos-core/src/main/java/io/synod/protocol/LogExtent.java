// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/** A member's log position, as reported in messages and stored in its journal. */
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
