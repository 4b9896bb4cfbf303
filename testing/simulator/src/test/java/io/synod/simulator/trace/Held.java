// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.trace;

import io.synod.protocol.Ballot;

/** What a member holds in a slot: it took the value at {@code ballot}, and the ballot {@code origin} made it. */
record Held(long ballot, long origin, long value)
{
    boolean isSameValue(final Held other)
    {
        return other != null && origin == other.origin && value == other.value;
    }

    @Override
    public String toString()
    {
        return "<" + Ballot.toString(ballot) + ", " + Ballot.toString(origin) + ":" + value + ">";
    }
}
