// SPDX-License-Identifier: Apache-2.0
package io.synod.session;

/**
 * The reader that saves the position of a named subscription.
 *
 * @param filterId identifies its filter, or is {@link SavedPositions#ANY_FILTER}.
 * @param id       a random number, or {@link #NO_ID}.
 * @param isNew    whether it has yet to learn its position. It then takes the name from any earlier reader.
 */
public record NameReader(long filterId, long id, boolean isNew)
{
    /** The id of a reader that neither takes a name nor loses it, and of a name's reader while that is unknown. */
    public static final long NO_ID = 0;

    /** For a request that comes from no reader. */
    public static final NameReader NONE = new NameReader(SavedPositions.ANY_FILTER, NO_ID, false);

    /** Returns this reader once it has the name. */
    public NameReader established()
    {
        return new NameReader(filterId, id, false);
    }

    public NameReader withoutId()
    {
        return new NameReader(filterId, NO_ID, false);
    }
}
