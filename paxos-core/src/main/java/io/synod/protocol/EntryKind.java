// SPDX-License-Identifier: Apache-2.0
package io.synod.protocol;

import io.synod.annotation.Internal;

/** Kinds of entries. The numbers are stored in journals and sent in messages, so their meaning never changes. */
@Internal
public final class EntryKind
{
    /** Only in a promise: the slot holds an entry, but its body is damaged. */
    public static final byte FAULTY = 0;

    /** A batch of commands. */
    public static final byte BATCH = 1;

    /** No commands. Each leader begins with one, so that an entry of its own ballot is soon decided. */
    public static final byte NO_OP = 2;

    /** Opens a session. Its id is the slot of the entry. */
    public static final byte SESSION_OPEN = 3;

    /** Closes a session, by its owner or because it expired. */
    public static final byte SESSION_CLOSE = 4;

    /** Replaces the membership. */
    public static final byte MEMBERSHIP = 5;

    /** Moves or removes the position of a named subscription. */
    public static final byte SUBSCRIPTION = 6;

    /**
     * The first entry that a cluster decides behind the backup it was restored from. State machines then go on with
     * numbers that nobody has had. Members of the first release refuse it.
     */
    public static final byte RESTORED = 7;

    private EntryKind()
    {
    }

    /**
     * Whether a number from a message or a file is the kind of an entry that a slot can hold, unlike {@link #FAULTY}.
     */
    public static boolean isStorable(final int kind)
    {
        return kind >= BATCH && kind <= RESTORED;
    }
}
