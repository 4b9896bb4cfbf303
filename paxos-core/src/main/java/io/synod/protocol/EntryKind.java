// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/** Kinds of entries. The numbers are stored in journals and sent in messages, so their meaning never changes. */
@Internal
public final class EntryKind
{
    /** Only in a promise: the slot has an entry, but its body is damaged. */
    public static final byte FAULTY = 0;

    public static final byte BATCH = 1;

    /** No commands. Each new leader proposes one, so that an entry of its own ballot is decided soon. */
    public static final byte NO_OP = 2;

    /** Opens a session. The session's id is the slot of the entry. */
    public static final byte SESSION_OPEN = 3;

    /** Closes a session, at its owner's request or because it expired. */
    public static final byte SESSION_CLOSE = 4;

    /** Replaces the membership. */
    public static final byte MEMBERSHIP = 5;

    /** Updates or removes the position of a named subscription. */
    public static final byte SUBSCRIPTION = 6;

    /**
     * The first entry that a cluster decides after it was restored from a backup. State machines then skip ahead in the
     * numbers that they issue, such as fencing tokens, so that none repeats.
     */
    public static final byte RESTORED = 7;

    /** Activates a version of a state machine; see {@link VersionDescriptor}. */
    public static final byte VERSION = 8;
    /** Uses up the requests of a conditional append that has failed; see {@link Rejection}. */
    public static final byte REJECTION = 9;

    private EntryKind()
    {
    }

    /** Whether a number from a message or a file is a kind that can be stored. {@link #FAULTY} is not. */
    public static boolean isStorable(final int kind)
    {
        return kind >= BATCH && kind <= REJECTION;
    }
}
