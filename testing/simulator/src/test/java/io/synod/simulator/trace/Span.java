// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.trace;

import io.synod.protocol.Ballot;

/** A chain, or what is staged to become one: the slots in {@code [from, through]} are of one ballot. */
record Span(long ballot, long from, long through)
{
    /** Before any. */
    static final Span NONE = new Span(Ballot.NONE, 1, 0);

    /** The order in which promises make a source. */
    boolean isAbove(final Span other)
    {
        return ballot > other.ballot || ballot == other.ballot && through > other.through;
    }

    @Override
    public String toString()
    {
        return Ballot.toString(ballot) + " [" + from + ", " + through + "]";
    }
}
