// SPDX-License-Identifier: Apache-2.0
package io.synod.replica;

import io.synod.session.LogState;

/** Chooses the snapshot from which a replica starts. */
@FunctionalInterface
public interface StartSnapshots
{
    /** Returns the state of a snapshot on disk, given the last slot that the journal knows to be decided. */
    LogState choose(long decidedThrough);
}
