// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/** Invariant checks that are always enabled. A passing check costs one comparison and builds no message. */
@Internal
public final class Verify
{
    private Verify()
    {
    }

    public static void that(final boolean condition, final String what)
    {
        if (!condition)
        {
            throw new InvariantViolation(what);
        }
    }

    public static void that(final boolean condition, final String what, final long a, final long b)
    {
        if (!condition)
        {
            throw violation(what, a, b);
        }
    }

    private static InvariantViolation violation(final String what, final long a, final long b)
    {
        return new InvariantViolation(what + ": " + a + ", " + b);
    }
}
