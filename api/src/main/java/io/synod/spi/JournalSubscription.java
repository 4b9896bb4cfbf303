// SPDX-License-Identifier: Apache-2.0
package io.synod.spi;

/** A subscription to a journal in this process. It closes when its member does. */
public interface JournalSubscription extends UnnamedSubscription
{
    /** Whether the last poll has stopped at a damaged entry. */
    boolean isDamaged();

    /**
     * Arranges for a listener to run when a poll may have something to report, so that one thread can wait for
     * thousands of subscriptions without polling them. The listener replaces any earlier one. It runs on the replica
     * thread, possibly more than once, and must not block. Truncation does not run it.
     *
     * @return false if a poll may have something to report already, in which case the listener might not run.
     */
    boolean watch(Runnable listener);
}
