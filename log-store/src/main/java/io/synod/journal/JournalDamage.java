// SPDX-License-Identifier: Apache-2.0
package io.synod.journal;

import io.synod.annotation.Internal;

/**
 * A damaged range of a journal.
 *
 * @param file  name of the file in the journal's directory.
 * @param limit where the range ends, exclusive.
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag")
@Internal
public record JournalDamage(String file, Kind kind, long position, long limit, String meaning)
{
    /**
     * The consequence of the damage.
     *
     * @hidden
     */
    public enum Kind
    {
        /** Records that a crash left unfinished. The member has not acknowledged them, and startup removes them. */
        TORN_TAIL,

        /** One entry cannot be read. The member fetches it from its peers. */
        ENTRY_LOST,

        /** An entry or some headers cannot be read, but later records replace them. */
        ENTRY_REPLACED,

        /** Records that the member has acknowledged are lost, so the member must be replaced. */
        MEMBER_LOST
    }

    /** Returns whether the member starts despite this damage, and keeps the records after it. */
    public boolean isOfOneEntry()
    {
        return kind == Kind.ENTRY_LOST || kind == Kind.ENTRY_REPLACED;
    }
}
