// SPDX-License-Identifier: Apache-2.0
package io.synod.applier;

/** Follows what an applier has applied. Only the thread that uses the state machine calls it. */
@FunctionalInterface
public interface ApplierProgress
{
    /** Gets the last applied sequence. It must not block, because the replica thread may call it. */
    void onApplied(long sequence);

    /** Whether the applier thread must be woken for {@link #writeIfDue}. */
    default boolean isWriteDue()
    {
        return false;
    }

    /** Stores what must survive a restart. The replica thread never calls it. */
    default void writeIfDue()
    {
    }
}
