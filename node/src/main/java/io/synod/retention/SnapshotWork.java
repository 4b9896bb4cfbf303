// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.annotation.Internal;

/** The writing of a snapshot, with what an executor needs to schedule it. */
@Internal
public interface SnapshotWork extends Runnable
{
    /** Whether the state machine applies no commands until this work is done. */
    boolean blocksMachine();

    /** A number that grows while the state machine writes; negative outside its code. For any thread. */
    long progress();

    /** Releases the work's resources, instead of running it. */
    void discard();
}
