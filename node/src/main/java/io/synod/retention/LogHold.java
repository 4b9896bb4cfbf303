// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

import io.synod.annotation.Internal;

/** Why a member removes nothing of its log now. */
@Internal
public enum LogHold
{
    /** It does, or will when the next snapshot is written. */
    NOTHING(""),

    /** Nobody has said that anything may go. */
    WHOLE_LOG("it retains its entire log: to delete old commands, set retention.bytes and restart it"),

    /** The hosted state machine cannot go on without the whole log. */
    MACHINE("it retains its entire log, because its state machine takes no snapshots"),

    /** What the options ask for fills the disk. */
    OPTIONS("retention.bytes or retention.age retains the rest of its log: lower them, and restart it"),

    /** A named subscription or a backup needs it, or an application has not released it. */
    READERS("a named subscription, a backup or an application still needs its log: see 'synod subscriptions'"),

    /** Files are removed as a whole. */
    LAST_FILES("its log is already at its minimum size: the disk is too small, or other files are filling it");

    private static final LogHold[] ALL = values();

    private final String reason;

    LogHold(final String reason)
    {
        this.reason = reason;
    }

    /** For people, with what to do. Empty if nothing is wrong. */
    public String reason()
    {
        return reason;
    }

    public static LogHold of(final long code)
    {
        return ALL[(int)code];
    }
}
