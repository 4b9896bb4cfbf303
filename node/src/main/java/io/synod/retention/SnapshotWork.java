// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

/** A task that writes a snapshot. Its additional methods help an executor to schedule and monitor it. */
public interface SnapshotWork extends Runnable
{
    /** Whether the state machine applies no commands until this work is done. */
    boolean blocksMachine();

    /** A number that grows while the state machine writes its state; otherwise negative. Any thread may call this. */
    long progress();

    /** Releases the work's resources, instead of running it. */
    void discard();
}
