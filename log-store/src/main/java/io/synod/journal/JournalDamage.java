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
     * What follows from the damage.
     *
     * @hidden
     */
    public enum Kind
    {
        /** Unfinished records after a crash. The member has not vouched for them, and the next start cuts them off. */
        TORN_TAIL,

        /** One entry cannot be read. The member fetches it from its peers. */
        ENTRY_LOST,

        /** One entry cannot be read here, but was fetched from a peer: a later record contains it. */
        ENTRY_REPLACED,

        /** Records that the member vouched for are lost: the member must be replaced. */
        MEMBER_LOST
    }

    /**
     * Whether only the body of one entry is damaged.
     *
     * @return true if the member can go on.
     */
    public boolean isOfOneEntry()
    {
        return kind == Kind.ENTRY_LOST || kind == Kind.ENTRY_REPLACED;
    }
}
