// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.annotation.Internal;

/** The writing of a snapshot, as an executor that queues it needs to see it. */
@Internal
public interface SnapshotWork extends Runnable
{
    /** Whether the state machine applies no commands until this work is done. */
    boolean holdsMachine();

    /** A number that grows while the state machine writes; negative outside its code. For any thread. */
    long progress();

    /** Releases what the work holds, in place of running it. */
    void discard();
}
