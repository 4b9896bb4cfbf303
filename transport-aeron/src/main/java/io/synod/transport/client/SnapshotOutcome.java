// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

/** The outcome of a member's last snapshot attempt. The ordinal is the wire encoding. */
public enum SnapshotOutcome
{
    /** There has been no attempt since startup. */
    NONE,

    /** The snapshot is in progress. */
    UNDER_WAY,

    /** The snapshot is written. */
    WRITTEN,

    /** The member's state machine does not support snapshots, or they need a trial restore that is impossible. */
    UNSUPPORTED,

    /** The disk is full. */
    DISK_FULL,

    /** The attempt failed for another reason; see the member's error log. */
    FAILED,

    /** The request was rejected because another snapshot was in progress. */
    BUSY;

    private static final SnapshotOutcome[] ALL = values();

    /** Returns the outcome with the given wire code, or null if there is none. */
    public static SnapshotOutcome of(final long code)
    {
        return code < 0 || code >= ALL.length ? null : ALL[(int)code];
    }
}
