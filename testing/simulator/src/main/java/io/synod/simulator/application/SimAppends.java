// SPDX-License-Identifier: Apache-2.0
package io.synod.simulator.application;

import java.util.Objects;

import io.synod.Append;
import io.synod.OrderedLog;
import io.synod.client.TaggedCommands;

/** The limits of an {@link Append} in a user's simulation. */
public final class SimAppends
{
    private static final int MAX_GROUP = 7;

    private SimAppends()
    {
    }

    /** Returns the {@code maxCommandLength} that an append needs. Throws if it has too many commands. */
    public static int lengthOf(final Append append)
    {
        final int count = Objects.requireNonNull(append, "append must not be null").parts().size();
        if (count > MAX_GROUP)
        {
            throw new IllegalArgumentException("a group of " + count + " commands exceeds " +
                MAX_GROUP + ", the limit of simulations");
        }
        return Math.toIntExact(TaggedCommands.lengthOf(append) + (long)count * OrderedLog.ATOMIC_COMMAND_OVERHEAD);
    }
}
