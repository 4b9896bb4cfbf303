// SPDX-License-Identifier: Apache-2.0
package io.synod.transport.client;

import io.synod.annotation.Internal;

/** Why a member is not truncating its log. */
@Internal
public enum TruncationBlocker
{
    /** Nothing prevents truncation, though it may wait for the next snapshot. */
    NOTHING(""),

    /** No retention limit is set, and the application has not released any commands for deletion. */
    WHOLE_LOG("it retains its entire log: to delete old commands, set retention.bytes and restart it"),

    /** The state machine takes no snapshots, so it needs the whole log. */
    MACHINE("it retains its entire log, because its state machine takes no snapshots, or they cannot be tried"),

    /** The retention options require the rest of the log. */
    OPTIONS("retention.bytes or retention.age retains the rest of its log: lower them, and restart it"),

    /** A named subscription or a backup needs the log, or an application has not released it for deletion. */
    READERS("a named subscription, a backup or an application still needs its log: see 'synod subscriptions'"),

    /** Only whole files can be deleted, and the remaining files are in use. */
    LAST_FILES("its log is already at its minimum size: the disk is too small, or other files are filling it");

    private static final TruncationBlocker[] ALL = values();

    private final String reason;

    TruncationBlocker(final String reason)
    {
        this.reason = reason;
    }

    /** A message for operators, with advice. Empty if nothing is wrong. */
    public String reason()
    {
        return reason;
    }

    public static TruncationBlocker of(final long code)
    {
        return ALL[(int)code];
    }
}
