// SPDX-License-Identifier: Apache-2.0
package io.synod.topics.compaction;

/**
 * Invariant checks that are always enabled, and precede the change that they guard. A violation on the applier stops
 * the replica. On the cleaner, it ends the pass before a file is deleted, and raises an alarm.
 */
final class Verify
{
    static final class Violation extends Error
    {
        private static final long serialVersionUID = 1;

        private Violation(final String invariant)
        {
            super("compaction has broken an invariant (" + invariant + "): report this as a bug of Synod");
        }
    }

    private Verify()
    {
    }

    static void that(final boolean condition, final String what, final long a, final long b)
    {
        if (!condition)
        {
            throw new Violation(what + ": " + a + ", " + b);
        }
    }
}
