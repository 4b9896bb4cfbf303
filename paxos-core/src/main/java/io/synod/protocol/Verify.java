// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/**
 * Checks of invariants, which are always on. A message is built only if a check fails: else it costs one comparison.
 */
@Internal
public final class Verify
{
    private Verify()
    {
    }

    public static void that(final boolean holds, final String what)
    {
        if (!holds)
        {
            throw new InvariantViolation(what);
        }
    }

    /** As {@link #that(boolean, String)}, with the two numbers that were compared. */
    public static void that(final boolean holds, final String what, final long a, final long b)
    {
        if (!holds)
        {
            throw violation(what, a, b);
        }
    }

    private static InvariantViolation violation(final String what, final long a, final long b)
    {
        return new InvariantViolation(what + ": " + a + ", " + b);
    }
}
