// SPDX-License-Identifier: Apache-2.0
package io.synod.tree;

/** Aborts an operation before it has changed anything. */
final class TreeRefusal extends RuntimeException
{
    /** One of {@link TreeError}. */
    final int error;

    TreeRefusal(final int error)
    {
        super(null, null, false, false);
        this.error = error;
    }

    static void refuseIf(final boolean condition, final int error)
    {
        if (condition)
        {
            throw new TreeRefusal(error);
        }
    }
}
