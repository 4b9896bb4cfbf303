// SPDX-License-Identifier: Apache-2.0
package io.synod.recipes;

/**
 * Notified when this process becomes the leader of a {@link LeaderElection}, and when it stops being the leader. Calls
 * are made one at a time. They may block and may close the {@link Candidate}. Exceptions are printed.
 */
public interface ElectionListener
{
    /**
     * Called when this process becomes the leader. If this method throws, the process gives up the leadership and
     * rejoins the election after a pause, which grows up to 10 seconds.
     *
     * @param leadership reports whether the process still leads, and has the fencing token of this leadership.
     */
    void onElected(HeldLock leadership);

    /**
     * Called when this process is no longer the leader. The process automatically rejoins the election. This call waits
     * until {@link #onElected} has returned, so a long-running {@code onElected} should check {@link HeldLock#isHeld}.
     */
    void onLost();
}
