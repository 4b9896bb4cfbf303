// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

/**
 * The reader that saves the position of a named subscription.
 *
 * @param filterId identifies its filter, or is {@link SavedPositions#ANY_FILTER}.
 * @param id       a random number, or {@link #NO_ID}.
 * @param holderId the name's reader, as far as this one knows. That is its own id once it has taken the name.
 */
public record NameReader(long filterId, long id, long holderId)
{
    /** The id of a reader that neither takes a name nor loses it, and of a name's reader while that is unknown. */
    public static final long NO_ID = 0;

    /** For a request that comes from no reader. */
    public static final NameReader NONE = new NameReader(SavedPositions.ANY_FILTER, NO_ID, NO_ID);

    /** Whether this reader has yet to learn that it has taken the name. */
    public boolean isNew()
    {
        return holderId != id;
    }

    /** Returns this reader, asking to take the name from another one. */
    public NameReader after(final long otherId)
    {
        return new NameReader(filterId, id, otherId);
    }

    /** Returns this reader once it has the name. */
    public NameReader established()
    {
        return after(id);
    }

    public NameReader withoutId()
    {
        return new NameReader(filterId, NO_ID, NO_ID);
    }
}
