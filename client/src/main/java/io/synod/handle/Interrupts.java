// SPDX-License-Identifier: Apache-2.0
package io.synod.handle;

/** Lets a wait ignore interrupts, and leave the interrupt status as it was. */
public final class Interrupts
{
    private Interrupts()
    {
    }

    /** Sets the interrupt status again, if {@link Thread#interrupted} has cleared it. */
    public static void restore(final boolean wasInterrupted)
    {
        if (wasInterrupted)
        {
            Thread.currentThread().interrupt();
        }
    }
}
