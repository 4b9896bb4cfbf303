// SPDX-License-Identifier: Apache-2.0
package io.synod.retention;

/** Why a member removes nothing of its log now. */
public enum LogHold
{
    /** It does, or will when the next snapshot is written. */
    NOTHING(""),

    /** Nobody has said that anything may go. */
    WHOLE_LOG("its whole log is kept: with retention.bytes set and a restart it removes old commands"),

    /** The hosted state machine cannot go on without the whole log. */
    MACHINE("its whole log is kept, because its state machine takes no snapshots"),

    /** What the options ask for fills the disk. */
    OPTIONS("retention.bytes or retention.age keeps all that is left of its log: lower them, and start it again"),

    /** A named subscription or a backup needs it, or an application has not released it. */
    READERS("a named subscription, a backup or an application still needs its log: see 'synod subscriptions'"),

    /** Files are removed as a whole. */
    LAST_FILES("its log has only the files that it works with: the disk is too small, or others fill it");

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
